-- Rules whose results depend on all that the context and the library offer.
local rule = parameter("rule", "median", "the built-in rule that `aggregate` calls")

local function digest(context)
	local sum = context.item + 3 * (context.time or 0) + 5 * (context.age or 0)
	sum = sum + (context.classes and 7 or 0) + (context.series and 11 or 0)
	for i, report in ipairs(context.reports) do
		sum = sum + i * (report.sender + report.stake + (report.age or 0) + (report.sd or 0) + (report.credit or 0))
		sum = sum + (report.accepted and i or 0)
	end
	for i, audit in ipairs(context.audits) do sum = sum + i * (audit.item + audit.truth) end
	for i, sender in ipairs(context.rejected or {}) do sum = sum + i * sender end
	sum = sum + (context.truth(math.max(0, context.item - 3)) or 0) + (context.faulty or 0)
	context.memory.sum = ((context.memory.sum or 0) + sum) % 13
	return context.memory.sum / 13
end

function aggregate(predictions, f, scores, context)
	local shift, weights, sds = digest(context) / 100, {}, {}
	for i = 1, #predictions do weights[i], sds[i] = (scores and scores[i] or 1) + i % 3, i / 2 end
	context.weights = weights
	local center = builtin(rule, predictions, {weights = weights, sds = sds, faulty = f})
	local result = nearest_mean(predictions, center, (#predictions + 1) // 2)
	if type(result) == "number" then
		local sorted = sort(table.move(predictions, 1, #predictions, 1, {}))
		context.interval = {sorted[1], sorted[#sorted]}
		return result + shift
	end
	for k, column in sorted_columns(predictions) do result[k] = result[k] + shift * (column[#column] - column[1]) end
	return result
end

function score(predictions, _, context)
	local scores, share = builtin("mad", predictions), digest(context)
	for i = 1, #scores do scores[i] = scores[i] * (0.8 + share / 5) end
	return scores
end

function credit(predictions, context)
	local credits, share = {}, digest(context)
	local decision = type(context.decision) == "table" and context.decision[1] or context.decision or 0
	for i = 1, #predictions do credits[i] = share + math.abs(decision) % i end
	return credits
end

function weights(participants, context)
	local shares = {}
	for i, participant in ipairs(participants) do
		shares[i] = context.reports[i].credit + context.reports[i].stake + context.item + participant.score % 7
	end
	return shares
end
