-- A scorer for you to change. It trusts a prediction the less, the further the prediction is from the median.
--
--     synod run gradient-attack --set scorer=mine.lua
--
-- Validators reject predictions with a score below `scorer.threshold`, and aggregate the others.
-- Each call runs this file anew: variables do not keep their values from one call to the next.
-- A further parameter `context` has a memory, and each report's sender and stake: see docs/topics/rules-in-lua.md.

-- Scenarios set and sweep parameters: `--set scorer.width=0.2`.
local width = parameter("width", 0.1, "distance from the median, as a share of it, at which the score is 0.5")

-- A KPI of your own: `farthest(x)` records a value, and the table of a run shows the largest one as `own_farthest`.
local farthest = kpi("farthest", "distance of a prediction from the median", "max")

-- `predictions` is a list of numbers. `claimed` has the standard deviations that the validators claim, or is nil.
-- The result has a number from 0 to 1 for each prediction, in the same order.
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
