-- Truth discovery (CRH): sources that are near the estimates get more weight, and the weights give new estimates. The
-- numbers of a vector are the paper's items. With single numbers, a source's loss includes its losses on earlier items.
-- Source: Li and others, SIGMOD 2014, as implemented by Zheng and others, VLDB 2017, without their constant 1e-7.

local passes = parameter("passes", 10, "number of times that weights and estimates are computed")
local divisor = parameter("divisor", "largest", "largest or sum: a weight is -ln(loss / this of all losses)")
local classes = parameter("classes", false, "on: the values are classes, also if the workload does not say so")

-- The class with the most weight. In a tie, the class of the lowest sender wins, so that names have no effect.
local function vote(column, reports, weights)
  local sums, best = {}, 1
  for i, x in ipairs(column) do sums[x] = (sums[x] or 0) + ((weights and weights[i] or 1) * 1e9 + 0.5) // 1 end
  for i, x in ipairs(column) do
    local lead = sums[x] - sums[column[best]]
    if lead > 0 or (lead == 0 and reports[i].sender < reports[best].sender) then best = i end
  end
  return column[best]
end

-- Returns the first estimate of an item, and the loss of a report.
local function begin(column, reports, votes)
  if votes then return vote(column, reports), function(x, estimate) return x == estimate and 0 or 1 end end
  local mean, squares = builtin("mean", column), 0
  for _, x in ipairs(column) do squares = squares + (x - mean) ^ 2 end
  local s = math.sqrt(squares / #column)
  return builtin("median", column), function(x, estimate) return s > 0 and (x - estimate) ^ 2 / s or 0 end
end

-- A source without any loss has an infinite weight, so that only such sources count.
local function weights_of(d)
  local least, largest, sum, weights = math.huge, 0, 0, {}
  for _, x in ipairs(d) do least, largest, sum = math.min(least, x), math.max(largest, x), sum + x end
  for i, x in ipairs(d) do
    weights[i] = least == 0 and (x == 0 and 1 or 0) or math.log(divisor == "sum" and sum or largest) - math.log(x)
  end
  return weights, least < largest or least == 0 or (divisor == "sum" and #d > 1)
end

function aggregate(predictions, faulty, scores, context)
  local single, votes = type(predictions[1]) == "number", classes or context.classes
  local columns, estimates, loss, d = {}, {}, {}, {}
  for k = 1, single and 1 or #predictions[1] do
    columns[k] = {}
    for i, row in ipairs(predictions) do columns[k][i] = single and row or row[k] end
    estimates[k], loss[k] = begin(columns[k], context.reports, votes)
  end
  for pass = 1, passes + 1 do -- the last one only finds the losses to remember
    for i, report in ipairs(context.reports) do
      d[i] = context.memory[report.sender] or 0
      for k, column in ipairs(columns) do d[i] = d[i] + loss[k](column[i], estimates[k]) end
    end
    local weights, any = weights_of(d)
    if pass > passes or not any then break end
    context.weights = weights
    for k, column in ipairs(columns) do
      estimates[k] = votes and vote(column, context.reports, weights)
        or builtin("weighted-mean", column, {weights = weights})
    end
  end
  for i, report in ipairs(single and context.reports or {}) do context.memory[report.sender] = d[i] end
  return estimates
end
