-- A DAG protocol in which every third round has a leader. docs/topics/graphs-in-lua.md explains it.
local graph = require "graph"
local committed = 0 -- the round of the last committed leader

function graph.leader(round)
  if round % 3 == 1 then return graph.turn(round // 3 + 1) end
end

-- The leader's block for which the anchor, or else the whole DAG, has certificates with this stake.
local function certified(round, needed, anchor)
  for _, block in ipairs(graph.blocks_of(round, graph.leader(round))) do
    if graph.certificates(block, round + 2, anchor) >= needed then return block end
  end
end

function graph.added(block)
  local last = block.round - 2
  local chain = {last > committed and certified(last, graph.quorum) or nil}
  if not chain[1] then return end
  for round = last - 3, committed + 1, -3 do chain[#chain + 1] = certified(round, 1, chain[#chain]) end
  committed = last
  for i = #chain, 1, -1 do graph.commit(chain[i]) end
end
