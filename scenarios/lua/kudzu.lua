-- Kudzu (Shoup, Sliwinski and Vonlanthen, DISC 2025, arXiv 2505.08771). The paper's slots are views here, and a vote
-- without a block is a vote for its timeout block. The last comment lists the departures from the paper.

tolerates = "n > 3f"
declare("promises totality", "adds retransmission")
local blocks = require "blocks"
local timeout = parameter("timeout", "20 delays", "time until a validator without a proposal votes to skip the view")
local p = parameter("p", (n - 3 * f - 1) // 2, "number of silent validators that the fast path tolerates", 0)
local k, quorum, fast = f + p + 1, n - f - p, n - p
assert(p == 0 or n > 3 * f + 2 * p, "Kudzu needs n > 3f + 2p: lower `p` or `faulty`")

count_votes{"final", at = quorum}
recovery("chain", "status")
traits{batch = blocks.batch, window = 1, patience = timeout, quorum = quorum, signed = true}
theory{source = "Shoup, Sliwinski and Vonlanthen 2025", messages = (2 * n + 1) * (n - 1), delays = 2,
       steps = {"proposal", "to-all-skips"}, all_reply = true, in_views = true}

-- `tip` notarizes the next block's parent, `skips` end the views after it, and `votes` are the own ones of this view.
local disk = stored{view = 1, tip = nil, skips = {}, proposed = 0, votes = {}}
local kept = stored({finalization = nil}, "in background") -- it proves what the validator has executed
local slots, later_skips = {}, {} -- by view: the votes that have arrived; skips that do not yet join the chain

-- A block consists of its view, its parent and the root of its fragments (`digest`). Each certificate has these three.
local function id_of(block) return block and hash(block.view, block.parent, block.digest) or blocks.genesis end
local function view_of(block) return block and block.view or 0 end
local function is_valid(transactions) return type(transactions) == "table" and submitted(transactions) end
blocks.name_by(function(block)
  return hash(block.view, block.parent, is_valid(block.transactions) and select(2, encode(block.transactions, k)))
end)

-- A validator's first vote in a view is also a vote to notarize. Each vote for a block carries the own fragment.
local function vote(reason, parent, digest, fragment)
  local id, name = hash(disk.view, parent, digest), next(disk.votes) and "notarize" or "first"
  if disk.votes[id] then return end
  log(reason)
  disk.votes[id] = {name = name, parent = parent, digest = digest, fragment = fragment}
  broadcast(name, disk.view, parent, digest, fragment)
end

-- The leader sends each validator one fragment. After a skip, even an empty block is useful: it finalizes its parent.
local function lead()
  if leader_of(disk.view) ~= self or disk.proposed >= disk.view or not blocks.waiting() then return end
  if not blocks.get(id_of(disk.tip)) then return blocks.when(id_of(disk.tip), lead) end
  local transactions = blocks.fill(id_of(disk.tip))
  if #transactions == 0 and #disk.skips == 0 then return end
  disk.proposed = disk.view
  local fragments = encode(transactions, k)
  for to = 0, n - 1 do send(to, "proposal", disk.view, disk.tip, fragments[to], disk.skips) end
end

-- Any k fragments restore the block. It is invalid if they are inconsistent, which every validator then finds.
local function restore(block)
  local transactions, fragments = decode(block.digest, block.fragments)
  block.valid, block.fragment = is_valid(transactions), fragments and fragments[self]
  if block.valid then blocks.add(block.view, block.parent, transactions, nil, id_of(block)) end
end

-- Second votes. A block with k first votes may have n - p elsewhere, so the validator supports it. If k first votes
-- lie outside the most popular block, no block can have n - p, and the view can be skipped.
local function look_again(slot)
  for _, block in pairs(slot.blocks) do
    if block.n_first >= k and block.valid then
      vote("k first votes for a valid block -> vote for it", block.parent, block.digest, block.fragment)
    elseif block.n_first >= k and block.valid == false then
      vote("k first votes for an invalid block -> vote to skip")
    end
  end
  if slot.n_first - slot.most >= k then vote("k first votes outside the most popular block -> vote to skip") end
end

local function advance(view)
  while later_skips[view] do
    table.insert(disk.skips, later_skips[view])
    later_skips[view], view = nil, view + 1
  end
  if view == disk.view then return end
  disk.view, disk.votes = view, {}
  enter(view, leader_of(view), #disk.skips > 0)
  blocks.set_timer("view", timeout)
  lead()
end

-- n - f - p votes end a view, but a block must first be restored, and so must its ancestors. A validator that has voted
-- for nothing else then sends a final vote.
local function notarized(notarization)
  local view, id = notarization.view, id_of(notarization)
  if view < disk.view then return end
  if not notarization.digest then
    later_skips[view] = notarization
    return advance(disk.view)
  end
  blocks.when(id, function()
    if view < disk.view then return end
    local has_others = false
    for voted in pairs(disk.votes) do has_others = has_others or voted ~= id end
    if view > disk.view or not has_others then broadcast("final", view, notarization.parent, notarization.digest) end
    disk.tip, disk.skips = notarization, {}
    advance(view + 1)
  end)
end

-- n - p first votes finalize a valid block, and so do n - f - p final votes.
local function finalized(finalization)
  for old = view_of(kept.finalization), math.min(finalization.view, disk.view) - 1 do slots[old] = nil end
  if finalization.view > view_of(kept.finalization) then kept.finalization = finalization end
  blocks.commit(id_of(finalization))
end

local function count(from, view, parent, digest, fragment, is_first)
  if view < math.min(view_of(kept.finalization), disk.view) then return end
  if digest and not is_fragment(fragment, digest, from) then return end
  local slot, id = slots[view] or {voters = {}, n_first = 0, most = 0, blocks = {}}, hash(view, parent, digest)
  local block = slot.blocks[id] or {view = view, parent = parent, digest = digest, fragments = {}, n_first = 0}
  slots[view], slot.blocks[id], block.fragments[from] = slot, block, fragment
  local notarization, finalization = collect(from, quorum, "notarize", view, parent, digest), nil
  if is_first and not slot.voters[from] then
    slot.voters[from], slot.n_first = true, slot.n_first + 1
    finalization, block.n_first = collect(from, fast, "first", view, parent, digest)
    if digest then slot.most = math.max(slot.most, block.n_first) end
  end
  if digest and block.valid == nil and (notarization or block.n_first >= k) then restore(block) end
  if notarization and block.valid ~= false then notarized(notarization) end
  if finalization and block.valid then finalized(finalization) end
  if view == disk.view and next(disk.votes) then look_again(slot) end
end

-- Adopts what is valid in another validator's chain. Returns the view that follows this chain, if all of it is valid.
local function adopt(tip, skips)
  if tip and not (verify(tip, quorum, "notarize") and tip.digest) then return end
  if tip then notarized(tip) end
  for i, skip in ipairs(skips) do
    if not verify(skip, quorum, "notarize", view_of(tip) + i) or skip.digest then return end
    notarized(skip)
  end
  return view_of(tip) + #skips + 1
end

function start()
  enter(disk.view, leader_of(disk.view))
  blocks.set_timer("view", timeout)
end

function request(transaction) blocks.request(transaction) lead() end

function message.proposal(from, view, tip, fragment, skips)
  local is_own = is_fragment(fragment) and fragment.index == self and fragment.k == k and fragment.n == n
  if from ~= leader_of(view) or not is_own or adopt(tip, skips) ~= view then return end
  blocks.when(id_of(tip), function()
    if view ~= disk.view or next(disk.votes) then return end
    vote("the leader's first proposal has a valid parent -> first vote", id_of(tip), fragment.root, fragment)
  end)
end

function message.first(from, view, parent, digest, fragment) count(from, view, parent, digest, fragment, true) end
function message.notarize(from, view, parent, digest, fragment) count(from, view, parent, digest, fragment) end

function message.final(from, view, parent, digest)
  local finalization = collect(from, quorum, "final", view, parent, digest)
  if finalization then finalized(finalization) end
end

-- The paper's network loses nothing. Here a validator that stays in a view repeats its votes, and asks the others.
function timer.view()
  blocks.set_timer("view", math.max(timeout, blocks.fetch_after))
  if not next(disk.votes) then return vote("no proposal in time -> first vote to skip") end
  for _, own in pairs(disk.votes) do broadcast(own.name, disk.view, own.parent, own.digest, own.fragment) end
  multicast("status", disk.view, view_of(kept.finalization))
end

function message.status(from, view, finalized_in)
  if view >= disk.view and finalized_in >= view_of(kept.finalization) then return end
  send(from, "chain", disk.tip, disk.skips, kept.finalization)
end

function message.chain(from, tip, skips, finalization)
  adopt(tip, skips)
  if verify(finalization, quorum, "final") then return finalized(finalization) end
  if not verify(finalization, fast, "first") then return end
  blocks.when(id_of(finalization), function() finalized(finalization) end) -- only a valid block can be fetched
end

function restart()
  start()
  if kept.finalization then finalized(kept.finalization) end
  multicast("status", disk.view, view_of(kept.finalization))
end

-- docs/topics/protocols/simplex.md lists the departures that Simplex, Minimmit, Votor and Kudzu share. This script
-- also differs as follows. A validator's first-round vote also serves as its vote to notarize the block. If a
-- different block receives k first-round votes, the validator votes for that block too. It casts this extra vote
-- without waiting for the block's parent, because at least one of the k voters is honest and has checked the parent.
-- The script does not limit the number of votes that an attacker can cast. A validator that has too few fragments
-- fetches the whole block, and checks it by encoding it again and comparing the Merkle roots.
