-- Truth discovery (CRH): sources that are near the estimates get more weight, and the weights give new estimates. The
-- numbers of a vector are the paper's items. With single numbers, a source's loss includes its losses on earlier items.
-- A gap (NaN) adds nothing to a source's loss, and has no part in an estimate.
-- Source: Li and others, SIGMOD 2014, as implemented by Zheng and others, VLDB 2017, without their constant 1e-7.

local passes = parameter("passes", 10, "number of times that weights and estimates are computed")
local divisor = parameter("divisor", "largest", "largest or sum: a weight is -ln(loss / this of all losses)")
local classes = parameter("classes", false, "on: the values are classes, also if the workload does not say so")
declare("takes gaps in vectors", "remembers items")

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

-- Returns the first estimate of an item, and the loss of a report. The mean of equal reports may differ from them by
-- rounding, which is no loss.
local function begin(column, reports, votes)
  if votes then return vote(column, reports), function(x, estimate) return x == estimate and 0 or 1 end end
  local mean, squares = builtin("mean", column), 0
  for _, x in ipairs(column) do squares = squares + (x - mean) ^ 2 end
  local s = math.sqrt(squares / #column)
  return builtin("median", column), function(x, estimate)
    return s > 0 and math.abs(x - estimate) > 1e-14 * math.abs(x) and (x - estimate) ^ 2 / s or 0
  end
end

-- The weights of the sources at these places, and whether any is above 0. A source without any loss has an infinite
-- weight, so that only such sources count. Losses that differ only by rounding are equal, as those of two reports are.
local function weights_of(d, scale, places)
  local least, weights = math.huge, {}
  for _, i in ipairs(places) do least = math.min(least, d[i]) end
  for at, i in ipairs(places) do
    weights[at] = least == 0 and (d[i] == 0 and 1 or 0) or math.log(scale) - math.log(d[i])
  end
  return weights, least < scale * (1 - 1e-9) or least == 0
end

-- Returns the values of one of the paper's items, their reports, and the places of these among all reports.
local function column_of(predictions, k, reports)
  local values, own, places = {}, {}, {}
  for i, row in ipairs(predictions) do
    local x = type(row) == "number" and row or row[k]
    if x == x then values[#values + 1], own[#own + 1], places[#places + 1] = x, reports[i], i end
  end
  return {values = values, reports = own, places = places, k = k}
end

function aggregate(predictions, faulty, scores, context)
  local single, votes = type(predictions[1]) == "number", classes or context.classes
  local columns, estimates, d, all = {}, {}, {}, {}
  for k = 1, single and 1 or #predictions[1] do
    local column = column_of(predictions, k, context.reports)
    estimates[k] = 0
    if #column.values > 0 then
      columns[#columns + 1] = column
      estimates[k], column.loss = begin(column.values, column.reports, votes)
    end
  end
  for pass = 1, passes + 1 do -- the last one only finds the losses to remember
    for i, report in ipairs(context.reports) do d[i], all[i] = context.memory[report.sender] or 0, i end
    for _, column in ipairs(columns) do
      for at, i in ipairs(column.places) do d[i] = d[i] + column.loss(column.values[at], estimates[column.k]) end
    end
    local scale = 0
    for _, x in ipairs(d) do scale = divisor == "sum" and scale + x or math.max(scale, x) end
    local weights, any = weights_of(d, scale, all)
    if pass > passes or not any then break end
    context.weights = weights
    for _, column in ipairs(columns) do
      local own, counts = weights, true
      if #column.places < #d then own, counts = weights_of(d, scale, column.places) end
      if counts then
        estimates[column.k] = votes and vote(column.values, column.reports, own)
          or builtin("weighted-mean", column.values, {weights = own})
      end
    end
  end
  for i, report in ipairs(single and context.reports or {}) do context.memory[report.sender] = d[i] end
  return estimates
end
