-- Mahi-Mahi (Jovanovic, Kokoris-Kogias, Kumara, Sonnino, Tennage and Zablotchi, arXiv 2410.08670). A wave begins in
-- every round r: its leaders propose in r, the blocks of r + wave - 2 vote, and those of r + wave - 1 certify. No
-- validator waits for a leader. The last comment lists the departures from the paper.

local graph = require "graph"
traits{signed = true} -- messages have room for a signature of `node.signature_size`
local wave = parameter("wave", 5, "rounds of a wave: 5, or 4 against a weaker adversary", 3, 8)
local leaders = parameter("leaders", 1, "leaders per round, whose blocks commit after `wave` message delays", 1, 65536)
assert(wave % 1 == 0, "`wave` must be a whole number")
assert(leaders % 1 == 0 and leaders <= n, "`leaders` must be a whole number, and at most the number of validators")
graph.slots, graph.extra_delays = leaders, 2 * wave
local quorum = graph.quorum

-- The slots are numbered from 0 on, `leaders` in each round. A decision is the committed block, or false for a skip.
local decisions, elected = {}, {}
local next_slot, n_open = 0, 0 -- the first slot that is not executed; the number of slots whose leaders are known
local function round_of(slot) return slot // leaders + 1 end
local function first_slot(round) return (round - 1) * leaders end

-- The coin: a quorum of blocks in the wave's last round reveals its leaders.
local function elect(round)
  local turn = 1 + math.floor(coin(round) * 2 ^ 40)
  for k = 1, leaders do elected[first_slot(round) + k - 1] = graph.turn(turn, k) end
  n_open = first_slot(round + 1)
end

-- Direct decision: a quorum of certificates commits a block. The slot is skipped if, for each of the leader's blocks, a
-- quorum of the voting round does not vote for it. The voting round has a quorum, since the coin is open.
local function decide_directly(blocks, round)
  local skips = true
  for _, block in ipairs(blocks) do
    if graph.certificates(block, round + wave - 1) >= quorum then
      log("a quorum of certificates -> commit the slot")
      return block
    end
    local _, against = graph.votes(block, round + wave - 2)
    skips = skips and against >= quorum
  end
  if skips then
    log("a quorum does not vote for the leader -> skip the slot")
    return false
  end
end

-- The anchor is the first slot from round r + wave on that is not skipped. It decides once it is committed.
local function find_anchor(slot)
  while decisions[slot] == false do slot = slot + 1 end
  return decisions[slot]
end

-- Indirect decision: a block is committed if the anchor has a certificate for it among its ancestors.
local function decide_by(anchor, blocks, round)
  for _, block in ipairs(blocks) do
    if graph.certificates(block, round + wave - 1, anchor) > 0 then
      log("the anchor has a certificate among its ancestors -> commit the slot")
      return block
    end
  end
  log("the anchor has no certificate among its ancestors -> skip the slot")
  return false
end

local function decide(slot)
  local round = round_of(slot)
  local blocks = graph.blocks_of(round, elected[slot])
  local decision = decide_directly(blocks, round)
  if decision ~= nil then return decision end
  local anchor = find_anchor(first_slot(round + wave))
  if anchor then return decide_by(anchor, blocks, round) end
end

-- The slots are decided from the latest to the earliest, and executed in their order, up to the first undecided one.
function graph.added(block)
  local round = block.round
  if graph.stake(round) < quorum then return end
  while round_of(n_open) + wave - 1 <= round do elect(round_of(n_open)) end
  for slot = n_open - 1, next_slot, -1 do
    if decisions[slot] == nil then decisions[slot] = decide(slot) end
  end
  while decisions[next_slot] ~= nil do
    local leader = decisions[next_slot]
    if leader then graph.commit(leader) else graph.skip(round_of(next_slot), elected[next_slot]) end
    decisions[next_slot], elected[next_slot] = nil, nil
    next_slot = next_slot + 1
  end
end

-- The script differs from the paper, or from the authors' implementation, as follows:
--
-- - An idealized coin, which costs nothing, elects the leaders once the last round of the wave has a quorum of
--   blocks. In the authors' implementation, the validators take turns as leaders.
-- - A validator advances as soon as it has a quorum of blocks, as in the paper. The authors' implementation waits up
--   to 250 ms for the blocks of all connected validators.
-- - A round has one leader by default, compared with four in the authors' implementation.
-- - If a leader equivocates, it has several blocks in one round. To skip this leader directly, without waiting for a
--   later wave, the script requires that for each of these blocks, a quorum of validators did not vote for it.
--   Algorithm 2 of the paper requires this for only one of the blocks, even though another of them may have enough
--   votes.
-- - To find out which leader block a later block votes for, validators search the DAG depth first. The script visits
--   a block's parents in the order of their authors' indices, whereas the paper begins with the author's own
--   previous block.
