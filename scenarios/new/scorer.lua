-- A template for a scorer. The further a prediction is from the median, the lower its score.
--
--     synod run gradient-attack --set scorer=mine.lua
--
-- Validators reject predictions with a score below `scorer.threshold`, and aggregate the others.
-- synod runs this whole file again for each call, so variables do not keep their values between calls.
-- To keep state, or to see each report's sender and stake, add a parameter `context` (docs/topics/rules-in-lua.md).

-- A scenario can set or sweep a parameter, as in `--set scorer.width=0.2`.
local width = parameter("width", 0.1, "distance from the median, as a share of it, at which the score is 0.5")

-- A KPI of your own: `farthest(x)` records a value, and the table of a run shows the largest one as `own_farthest`.
local farthest = kpi("farthest", "distance of a prediction from the median", "max")

-- `predictions` is a list of numbers. `claimed` has the standard deviations that the validators claim, or is nil.
-- Return a score from 0 (falsified) to 1 (honest) for each prediction, in the same order.
function score(predictions, claimed)
  local sorted = table.move(predictions, 1, #predictions, 1, {})
  table.sort(sorted)
  local median = (sorted[(#sorted + 1) // 2] + sorted[#sorted // 2 + 1]) / 2
  local scores = {}
  for i, prediction in ipairs(predictions) do
    local distance = math.abs(prediction - median)
    farthest(distance)
    scores[i] = distance == 0 and 1 or 1 / (1 + (distance / (width * median)) ^ 2)
  end
  return scores
end
