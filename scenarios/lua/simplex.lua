-- Simplex (Chan and Pass, "Simplex Consensus", TCC 2023). The paper's iterations are views here, and a vote for its
-- dummy block is a `skip`. The last comment lists the departures from the paper.

tolerates = "n > 3f"
declare("promises totality", "adds retransmission")
local blocks = require "blocks"
local timeout = parameter("timeout", "20 delays", "time until validators vote to skip a view: the paper's 3 Delta")
local echo = parameter("echo", false, "validators send their notarized chain to all in each view, as in the paper")
local quorum = (stake.n + stake.f) // 2 + 1

count_votes{"vote", "skip", "finalize", at = quorum}
recovery("chain", "status")
traits{batch = blocks.batch, window = 1, patience = timeout, quorum = quorum, signed = true}
theory{source = "Chan and Pass 2023", messages = (2 * n + 1) * (n - 1), steps = {"proposal", "to-all", "to-all-skips"},
       all_reply = true, in_views = true}

-- The notarized chain is `tip`, the notarization of its last block, and `skips`, those of the dummy blocks after it.
local disk = stored{view = 1, tip = nil, skips = {}, proposed = 0, voted = 0, skipped = 0}
-- A validator that has executed a block must be able to prove it, even if it crashes before its next message.
local kept = stored({finalization = nil}, "in background")
local later_skips = {} -- by view: notarized dummy blocks that do not yet join the chain

local function digest_of(notarization) return notarization and notarization.digest or blocks.genesis end
local function view_of(notarization) return notarization and notarization.view or 0 end

-- Leader proposal: the leader extends its notarized chain by a block. After a skip, even an empty block is useful,
-- since it finalizes its ancestors.
local function lead()
  local view, parent = disk.view, digest_of(disk.tip)
  if leader_of(view) ~= self or disk.proposed >= view or not blocks.waiting() then return end
  blocks.when(parent, function()
    if view ~= disk.view or disk.proposed >= view or parent ~= digest_of(disk.tip) then return end
    local transactions = blocks.fill(parent)
    if #transactions == 0 and #disk.skips == 0 then return end
    disk.proposed = view
    broadcast("proposal", view, disk.tip, transactions, disk.skips)
  end)
end

-- Next iteration: a validator that sees a notarized chain of length h enters iteration h + 1.
local function advance(view)
  while later_skips[view] do
    table.insert(disk.skips, later_skips[view])
    later_skips[view], view = nil, view + 1
  end
  if view == disk.view then return end
  disk.view = view
  enter(view, leader_of(view), #disk.skips > 0)
  if echo then multicast("chain", disk.tip, disk.skips, nil) end
  blocks.set_timer("view", timeout)
  lead()
end

-- If its timer for h has not fired, the validator also sends <finalize, h>.
local function notarized(notarization)
  if notarization.view < disk.view then return end
  if disk.skipped < notarization.view then
    log("notarized before the timer fired -> finalize")
    broadcast("finalize", notarization.view, notarization.digest)
  end
  disk.tip, disk.skips = notarization, {}
  advance(notarization.view + 1)
end

local function skipped(notarization)
  if notarization.view < disk.view then return end
  later_skips[notarization.view] = notarization
  advance(disk.view)
end

-- Finalized outputs: a quorum of <finalize, h> commits the block of h and its ancestors.
local function finalized(finalization)
  if finalization.view > view_of(kept.finalization) then kept.finalization = finalization end
  blocks.commit(finalization.digest)
end

-- Adopts what is valid in another validator's chain. Returns the view that follows this chain, if all of it is valid.
local function adopt(tip, skips)
  if tip and not verify(tip, quorum, "vote") then return end
  if tip then notarized(tip) end
  for i, skip in ipairs(skips) do
    if not verify(skip, quorum, "skip", view_of(tip) + i) then return end
    skipped(skip)
  end
  return view_of(tip) + #skips + 1
end

function start()
  enter(disk.view, leader_of(disk.view))
  blocks.set_timer("view", timeout)
end

function request(transaction)
  blocks.request(transaction)
  lead()
end

-- Notarizing block proposals: a validator votes for the leader's first proposal, if it extends a notarized chain.
function message.proposal(from, view, tip, transactions, skips)
  if from ~= leader_of(view) or adopt(tip, skips) ~= view then return end
  local digest = blocks.add(view, digest_of(tip), transactions)
  if view == disk.view and disk.voted < view then
    log("the leader's first proposal extends a notarized chain -> vote")
    disk.voted = view
    broadcast("vote", view, digest)
  end
end

function message.vote(from, view, digest)
  local notarization = collect(from, quorum, "vote", view, digest)
  if notarization then notarized(notarization) end
end

function message.skip(from, view)
  local notarization = collect(from, quorum, "skip", view)
  if notarization then skipped(notarization) end
end

function message.finalize(from, view, digest)
  local finalization = collect(from, quorum, "finalize", view, digest)
  if finalization then finalized(finalization) end
end

-- Dummy blocks: a validator whose timer fires votes for the dummy block. The paper's network loses nothing. Here the
-- validator repeats this vote, and asks what the others know.
function timer.view()
  if disk.skipped == disk.view then multicast("status", disk.view, view_of(kept.finalization)) end
  log("the timer fired -> vote to skip the view")
  disk.skipped = disk.view
  broadcast("skip", disk.view)
  blocks.set_timer("view", math.max(timeout, blocks.fetch_after))
end

function message.status(from, view, finalized_in)
  if view < disk.view or finalized_in < view_of(kept.finalization) then
    send(from, "chain", disk.tip, disk.skips, kept.finalization)
  end
end

function message.chain(from, tip, skips, finalization)
  adopt(tip, skips)
  if verify(finalization, quorum, "finalize") then finalized(finalization) end
end

function restart()
  start()
  if kept.finalization then finalized(kept.finalization) end
  multicast("status", disk.view, view_of(kept.finalization))
end

-- docs/topics/protocols/simplex.md lists the departures that Simplex, Minimmit, Votor and Kudzu share. This script
-- also differs as follows. A second-round vote identifies the block that it confirms, and not only the view.
