-- A template for a DAG protocol. Until you change it, it implements Bullshark.
--
--     synod run graph-leaders --set protocol=mine.lua --set 'sweep={}'
--
-- The library `graph` creates, sends, fetches and orders blocks. This file defines the leaders, the waits and the
-- commit rule. To add fields, reject blocks or delay a round, define `graph.fields`, `.valid` or `.may_advance`.
-- `synod new study --like rivals` writes a scenario that compares the protocol with others.

local graph = require "graph"
traits{signed = true} -- messages have room for a signature of `node.signature_size`
graph.certified = true -- a block joins the graph when a quorum has voted for it; false: at once, as in Mysticeti

-- A scenario can set or sweep a parameter, as in `--set protocol.votes=1`.
local enough = parameter("votes", 0, "stake of the blocks that commit a leader's block; 0: f + 1", 0)
if enough == 0 then enough = stake.n - graph.quorum + 1 end

local committed = 0 -- the round of the last committed leader

-- Rounds are numbered from 1 on. Even rounds have a leader, whose block validators await until `leader_timeout`.
function graph.leader(round)
  if round % 2 == 0 then return graph.turn(round // 2) end
end

local function leader_block(round) return graph.block(round, graph.leader(round)) end

-- In an odd round, validators also wait until the leader's block has enough votes, or cannot get them. A block votes
-- for a block of the previous round by referring to it.
function graph.ready(round)
  local leader = round - 1 > committed and leader_block(round - 1)
  if not leader then return true end
  local votes, against = graph.votes(leader)
  return votes >= enough or against >= graph.quorum
end

-- Called when a block is added to this validator's DAG, which happens only after all its ancestors were added.
function graph.added(block)
  local last = block.round - 1
  local leader = last > committed and leader_block(last)
  if not leader or graph.votes(leader) < enough then return end
  log("enough blocks refer to the leader's -> commit it") -- `synod trace` prints it

  -- Other validators may have committed earlier leaders. If so, this leader links to them, and they commit first.
  local chain = {leader}
  for round = last - 2, committed + 2, -2 do
    local earlier = leader_block(round)
    if earlier and graph.reaches(chain[#chain], earlier) then chain[#chain + 1] = earlier
    else graph.skip(round, graph.leader(round)) end
  end
  committed = last
  for i = #chain, 1, -1 do graph.commit(chain[i]) end -- executes the block's ancestors, and then the block
end
