-- Sailfish (Shrestha, Shrothrium, Kate and Nayak, IEEE S&P 2025), with the line numbers of its figures 2 and 3. The
-- paper's vertices are blocks here, and the first message of a reliable broadcast is a header.
-- The last comment lists the departures from the paper.

local graph = require "graph"
traits{signed = true} -- messages have room for a signature of `node.signature_size`
graph.certified = true
local quorum = graph.quorum
local resend = parameter("resend", "10 delays", "time after which a validator that cannot advance repeats its timeout")
recovery("timeout", "timed_out", "no_vote")

local committed = 0                   -- the round of the last committed leader
local first_messages = {}             -- by round: the stake of the next round's headers that refer to the leader's
local timeouts, no_votes = {}, {}     -- by round: the certificates
local last_timeout, not_voted = 0, {} -- the last round with an own timeout; the rounds with an own no-vote

-- Every round has a leader.
function graph.leader(round) return graph.turn(round) end
local function leader_block(round) return graph.block(round, graph.leader(round)) end

local function time_out(round, reason)
  if round <= last_timeout then return end
  log(reason)
  last_timeout = round
  broadcast("timeout", round, false)
  set_timer("resend", resend)
end

-- Lines 36 to 39 and 66: a validator advances with a quorum of the round's blocks, and the leader's block or a quorum
-- of timeouts. Without the leader's block, the next leader also needs a quorum of no-votes, among them its own.
function graph.may_advance(round)
  if leader_block(round) then return true end
  time_out(round, "the leader's block is missing -> timeout")
  if graph.leader(round + 1) ~= self then return timeouts[round] end
  no_votes[round] = no_votes[round] or collect(self, quorum, "no_vote", round)
  return timeouts[round] and no_votes[round]
end

-- Lines 50 and 64: a block without the previous leader's carries these certificates, and its author sends a no-vote.
function graph.fields(round)
  local last = round - 1
  if last == 0 or leader_block(last) then return end
  log("a block without the leader's -> no-vote")
  not_voted[last] = true
  send(graph.leader(round), "no_vote", last)
  return {timeouts = timeouts[last], no_votes = no_votes[last]}
end

-- Line 30.
function graph.valid(block)
  local last = block.round - 1
  if last == 0 or graph.parent(block, graph.leader(last)) then return true end
  if not verify(block.timeouts, quorum, "timeout", last) then return false end
  timeouts[last] = block.timeouts
  return block.author ~= graph.leader(block.round) or verify(block.no_votes, quorum, "no_vote", last)
end

-- Lines 42 and 43: a validator forwards the certificate, since liars may have sent their timeouts to it alone.
function message.timed_out(from, certificate)
  if not verify(certificate, quorum, "timeout") or timeouts[certificate.round] then return end
  timeouts[certificate.round] = certificate
  if certificate.round >= graph.round() then multicast("timed_out", certificate) end
end

-- Lines 40 and 41: f + 1 timeouts include an honest one.
function message.timeout(from, round, again)
  if math.type(round) ~= "integer" then return end
  message.timed_out(self, collect(from, quorum, "timeout", round))
  if again and timeouts[round] then send(from, "timed_out", timeouts[round]) end
  if again and not_voted[round] and from == graph.leader(round + 1) then send(from, "no_vote", round) end
  if round < graph.round() then return end
  graph.wake() -- an idle validator would never time out
  if collected("timeout", round) > stake.f then time_out(round, "f + 1 timeouts -> join them") end
end

function message.no_vote(from, round)
  if round then no_votes[round] = no_votes[round] or collect(from, quorum, "no_vote", round) end
end

-- Lines 77 to 88: earlier leaders that are not committed come first, if a path leads to them.
local function commit_leader(block, reason)
  log(reason)
  local chain = {block}
  for round = block.round - 1, committed + 1, -1 do
    local earlier = leader_block(round)
    if earlier and graph.reaches(chain[#chain], earlier) then chain[#chain + 1] = earlier
    else graph.skip(round, graph.leader(round)) end
  end
  for round = committed + 1, block.round do first_messages[round] = nil end
  committed = block.round
  for i = #chain, 1, -1 do graph.commit(chain[i]) end
end

-- Lines 70 to 76: a leader's block is committed when a quorum of the next round's first messages refer to it.
function graph.header(block)
  local last = block.round - 1
  local leader = last > committed and graph.parent(block, graph.leader(last))
  if not leader then return end
  first_messages[last] = (first_messages[last] or 0) + stake[block.author]
  if first_messages[last] < quorum then return end
  commit_leader(leader, "a quorum of headers refers to the leader's -> commit it")
end

-- Line 59: a validator that has missed first messages counts the blocks themselves.
function graph.added(block)
  local leader = block.round - 1 > committed and leader_block(block.round - 1)
  if not leader or graph.votes(leader) < quorum then return end
  commit_leader(leader, "a quorum of blocks refers to the leader's -> commit it")
end

-- The paper's network loses nothing. Here a validator repeats its timeout, and thereby asks for lost messages.
function timer.resend()
  if graph.round() > last_timeout then return end
  multicast("timeout", last_timeout, true)
  set_timer("resend", resend)
end

function restart() last_timeout = 0 end

-- A block may omit the reference to the previous leader block only if it carries timeout messages from a quorum. If
-- the new block is itself a leader block, it also needs a quorum of no-votes, in which validators state that they
-- did not vote for the omitted block.
--
-- The script differs from the paper as follows:
--
-- - It uses Narwhal's headers, votes and certificates instead of reliable broadcast. A header counts as a vote for a
--   leader block once the header's parent blocks have arrived. Before a validator signs a header, it checks that the
--   header has the required timeout messages and no-votes.
-- - A validator starts the timeout for a round's leader block when a quorum of the round's blocks has arrived, and
--   not when it enters the round.
-- - When a leader block is committed, an earlier leader block is committed too if any path of references connects
--   the two. The paper requires a path through consecutive rounds.
-- - A validator that cannot advance to the next round retransmits its timeout message. Any validator that already
--   has a quorum of timeout messages for the round replies with these messages. If the stuck validator leads the
--   next round, the others also send it their no-votes again.
-- - A leader that has fallen behind creates the block for its round only if it has the previous leader block.
-- - Each round has only one leader.
