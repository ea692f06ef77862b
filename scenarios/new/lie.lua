-- A template for an attack. The attackers report a little more than the largest honest prediction.
--
--     synod run questions/14-rewards --set 'attacks=[{kind: lua, count: 2, file: mine.lua}]'
--
-- For vectors and gradients, synod calls the function once for each coordinate. It may use `math.random`.
-- To work on whole vectors, define a function `lie_vectors` instead.
-- synod runs this whole file again for each call, so variables do not keep their values between calls.

-- A scenario can set or sweep a parameter, as in `{kind: lua, count: 2, file: mine.lua, margin: 2}`.
local margin = parameter("margin", 0.5, "distance above the largest honest prediction, in ranges of the honest ones")

-- `honest` has the predictions of the other validators, and `own` those that the attackers would send if they were honest.
-- Return a list with one prediction for each attacker.
function lie(honest, own)
  if #honest == 0 then return own end
  local low, high = math.min(table.unpack(honest)), math.max(table.unpack(honest))
  local lies = {}
  for i = 1, #own do
    lies[i] = high + margin * (high - low)
  end
  return lies
end
