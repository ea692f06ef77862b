-- An aggregator for you to change: the mean of the predictions, without the smallest and the largest ones.
--
--     synod run questions/11-drift --set aggregator=mine.lua
--
-- All validators compute it from the same predictions. It must return a finite number.
-- Each call runs this file anew: variables do not keep their values from one call to the next.
-- A further parameter `context` has a memory, and each report's sender and stake: see docs/topics/rules-in-lua.md.

-- Scenarios set and sweep parameters: `--set aggregator.cut=2`.
local cut = parameter("cut", 1, "number of predictions to leave out at each end")

-- A KPI of your own: `spread(x)` records a value, and the table of a run shows the mean over the items as `own_spread`.
local spread = kpi("spread", "range of the predictions")

-- `predictions` is a list of numbers, and `faulty` the number of liars that the scenario assumes. For vectors and
-- gradients, each prediction is a list, and the result must be a list too; this example is for numbers only.
function aggregate(predictions, faulty)
  table.sort(predictions)
  spread(predictions[#predictions] - predictions[1])
  local sum, count = 0, 0
  for i = 1 + cut, #predictions - cut do
    sum = sum + predictions[i]
    count = count + 1
  end
  if count == 0 then return predictions[(#predictions + 1) // 2] end -- too few predictions
  return sum / count
end
