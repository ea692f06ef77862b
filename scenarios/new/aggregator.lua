-- A template for an aggregator. It returns the mean of the predictions, after dropping the smallest and the largest ones.
--
--     synod run questions/11-drift --set aggregator=mine.lua
--
-- Every validator calls the function with the same predictions. It must return a finite number.
-- synod runs this whole file again for each call, so variables do not keep their values between calls.
-- To keep state, or to see each report's sender and stake, add a parameter `context` (docs/topics/rules-in-lua.md).

-- A scenario can set or sweep a parameter, as in `--set aggregator.cut=2`.
local cut = parameter("cut", 1, "number of predictions to leave out at each end")

-- A KPI of your own: `spread(x)` records a value, and the table of a run shows the mean over the items as `own_spread`.
local spread = kpi("spread", "range of the predictions")

-- `predictions` is a list of numbers, and `faulty` the number of attackers that the scenario assumes. For vectors and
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
