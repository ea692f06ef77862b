-- A scorer: the more predictions equal a prediction, the higher its score.
function score(predictions)
	local counts, scores = {}, {}
	for _, value in ipairs(predictions) do
		counts[value] = (counts[value] or 0) + 1
	end
	for i, value in ipairs(predictions) do
		scores[i] = 0.25 + 0.75 * counts[value] / #predictions
	end
	return scores
end
