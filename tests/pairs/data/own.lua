-- The simplest lie, reward rule and tariff. Each kind of plugin calls only its own function.
declare("depends on the order of classes")

function lie(_, own)
	local lies = {}
	for i, value in ipairs(own) do
		lies[i] = 2 * value
	end
	return lies
end

function weights(participants)
	local shares = {}
	for i, participant in ipairs(participants) do
		shares[i] = participant.score + 1
	end
	return shares
end

function billed(weight, volume)
	return {weight, volume}
end
