-- Tukey's biweight: a mean in which predictions far from the median have little weight or none.
-- Beers, Flynn, Gebhardt: Measures of location and scale for velocities in clusters of galaxies, Astronomical Journal 100, 1990.

local width = parameter("width", 6, "distance from which a prediction has no weight, in median absolute deviations")

declare("needs single values")

local function median(values)
	table.sort(values)
	local half = #values // 2
	return #values % 2 == 1 and values[half + 1] or (values[half] + values[half + 1]) / 2
end

function aggregate(predictions)
	local center, distances = median(predictions), {}
	for i, value in ipairs(predictions) do distances[i] = math.abs(value - center) end
	local spread, sum, total = median(distances), 0, 0
	for _, value in ipairs(predictions) do
		local u = (value - center) / (width * spread)
		local weight = math.abs(u) < 1 and (1 - u ^ 2) ^ 2 or 0
		sum, total = sum + weight * (value - center), total + weight
	end
	return spread == 0 and center or center + sum / total
end
