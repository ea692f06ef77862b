-- A template for a reward formula. Payouts grow with the square root of the score, which favours small contributors.
--
--     synod run questions/14-rewards --set rewards=mine.lua
--
-- synod divides the pool in proportion to the weights, in whole units of money.
-- synod runs this whole file again for each call, so variables do not keep their values between calls.
-- To keep state, or to see each report's sender and stake, add a parameter `context` (docs/topics/rules-in-lua.md).

-- A scenario can set or sweep a parameter, as in `--set rewards.power=2`.
local power = parameter("power", 0.5, "exponent of the score; 1: shares in proportion to scores")

-- Each participant has a `score`, and a `quality` and a `reliability` from 0 to 10000. Return a weight of at least 0
-- for each participant, in the same order.
function weights(participants)
  local result = {}
  for i, participant in ipairs(participants) do
    result[i] = participant.score ^ power
  end
  return result
end
