-- Phocas: the mean of the n - f predictions nearest to the trimmed mean. Vectors are aggregated number by number.
-- Xie, Koyejo, Gupta: Phocas: dimensional Byzantine-resilient stochastic gradient descent, arXiv:1805.09682, 2018.

declare("breaks ties by value")
local fast = parameter("fast", false, "aggregate all numbers of vectors at once; this may break ties otherwise")

local function phocas(values, f)
	table.sort(values)
	local center, n = 0, #values
	for i = f + 1, n - f do center = center + values[i] / (n - 2 * f) end
	table.sort(values, function(a, b) return math.abs(a - center) < math.abs(b - center) end)
	local mean = 0
	for i = 1, n - f do mean = mean + values[i] / (n - f) end
	return mean
end

function aggregate(predictions, faulty)
	if type(predictions[1]) == "number" then return phocas(predictions, faulty) end
	if fast then -- at least one value stays untrimmed
		local center = builtin("trimmed-mean", predictions, {faulty = math.min(faulty, (#predictions - 1) // 2)})
		return nearest_mean(predictions, center, #predictions - faulty)
	end
	local result = {}
	for k = 1, #predictions[1] do
		local column = {}
		for i, row in ipairs(predictions) do column[i] = row[k] end
		result[k] = phocas(column, faulty)
	end
	return result
end
