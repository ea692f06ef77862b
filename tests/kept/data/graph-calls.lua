-- A graph with a leader in every third round. It asks all questions that the library answers, and shows a digest of the
-- answers in the KPI `leaders_skipped`.
local graph = require "graph"
local committed, digest = 0, 0

local function note(...)
	for _, value in ipairs {...} do
		digest = (digest * 31 + (value == true and 1 or value or 0)) % 1009
	end
end

function graph.leader(round)
	if round % 3 == 1 then return graph.turn(round // 3 + 1) end
end

function graph.fields(round) return {mark = round * 7 % 5} end
function graph.valid(block) return block.mark == block.round * 7 % 5 end
function graph.ready(round) return round % 2 == 0 end

local function certified(round, needed, anchor)
	for _, block in ipairs(graph.blocks_of(round, graph.leader(round))) do
		if graph.certificates(block, round + 2, anchor) >= needed then return block end
	end
end

local function ask(block)
	note(graph.round(), graph.stake(block.round), graph.has(block), graph.has(-1), graph.turn(block.round, 1))
	note(#graph.parents(block), graph.parent(block, 0) ~= nil, graph.block(block.round, 1) ~= nil)
	for round = math.max(committed + 1, block.round - 3), block.round - 1 do
		for _, old in ipairs(graph.blocks(round)) do
			note(old.author, graph.reaches(block, old), graph.reaches(old, block), graph.votes(old))
			note(graph.votes(old, block.round, block))
			if round + 2 <= block.round then note(graph.certificates(old, block.round, nil, 2)) end
		end
	end
	for _ = 1, digest % 7 do graph.skip() end
end

function graph.added(block)
	if block.round > committed then ask(block) end
	local last = block.round - 2
	local chain = {last > committed and last % 3 == 1 and certified(last, graph.quorum) or nil}
	if not chain[1] then return end
	for round = last - 3, committed + 1, -3 do chain[#chain + 1] = certified(round, 1, chain[#chain]) end
	committed = last
	for i = #chain, 1, -1 do graph.commit(chain[i]) end
end
