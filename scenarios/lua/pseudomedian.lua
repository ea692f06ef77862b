-- The median of the means of all pairs of predictions, each prediction with itself included.
-- Hodges, Lehmann: Estimates of location based on rank tests, Annals of Mathematical Statistics 34(2), 1963.

declare("needs single values")

function aggregate(predictions)
	local means, n = {}, #predictions
	for i = 1, n do
		for k = i, n do means[#means + 1] = (predictions[i] + predictions[k]) / 2 end
	end
	table.sort(means)
	local half = #means // 2
	return #means % 2 == 1 and means[half + 1] or (means[half] + means[half + 1]) / 2
end
