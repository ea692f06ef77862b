-- Minimmit (Chou, Lewis-Pye and O'Grady, arXiv 2508.10862). The numbers are sections of Commonware's specification,
-- whose `notarize` is `vote` here. The last comment lists the departures from the paper.

tolerates = "n > 5f"
declare("promises totality", "adds retransmission")
local blocks = require "blocks"
local timeout = parameter("timeout", "20 delays", "time after which a validator nullifies a view: the paper's 2 Delta")
local echo = parameter("echo", false, "validators send their certificates to all in each view, as in the paper")
local M, L = 2 * stake.f + 1, stake.n - stake.f -- 3: M votes end a view, and L votes finalize a block

local shares = count_votes{"vote", "nullify", at = {M, L}, dissent = M}
recovery("chain", "status")
traits{batch = blocks.batch, window = 1, patience = timeout, quorum = L, signed = true}
theory{source = "Chou, Lewis-Pye and O'Grady 2025", messages = n * n - 1, steps = {"proposal", "to-all-skips"},
       all_reply = true, in_views = true}

-- `tip` is the notarization of the next block's parent, and `nulls` are the nullifications of all later views.
-- `digest` is the block of the last vote.
local disk = stored{view = 1, tip = nil, nulls = {}, proposed = 0, voted = 0, digest = nil, nullified = 0}
-- A validator that has executed a block must be able to prove it, even if it crashes before its next message.
local kept = stored({finalization = nil}, "in background")
local later_nulls = {} -- by view: nullifications that do not yet join the chain

local function digest_of(notarization) return notarization and notarization.digest or blocks.genesis end
local function view_of(notarization) return notarization and notarization.view or 0 end

-- 8.1 Propose. After a nullification, even an empty block is useful, since it finalizes its ancestors.
local function lead()
  local view, parent = disk.view, digest_of(disk.tip)
  if leader_of(view) ~= self or disk.proposed >= view or not blocks.waiting() then return end
  blocks.when(parent, function()
    if view ~= disk.view or disk.proposed >= view then return end
    local transactions = blocks.fill(parent)
    if #transactions == 0 and #disk.nulls == 0 then return end
    disk.proposed = view
    broadcast("proposal", view, disk.tip, transactions, disk.nulls)
  end)
end

local function nullify(reason)
  log(reason)
  disk.nullified = disk.view
  broadcast("nullify", disk.view)
end

-- 8.6 Nullify by contradiction: if M others have nullified or voted otherwise, the own block cannot get L votes.
local function check_contradiction()
  if disk.voted < disk.view or disk.nullified == disk.view then return end
  local only_for, voters = shares(disk.view)
  if voters - (only_for[disk.digest] or 0) >= M then nullify("2f + 1 contradict the own vote -> nullify") end
end

-- 8.2 Notarize: a validator votes once in a view, and never after it has nullified.
local function vote(view, digest, reason)
  if view < disk.view or disk.voted >= view or disk.nullified >= view then return end
  log(reason)
  disk.voted, disk.digest = view, digest
  broadcast("vote", view, digest)
  if view == disk.view then check_contradiction() end
end

local function advance(view)
  while later_nulls[view] do
    table.insert(disk.nulls, later_nulls[view])
    later_nulls[view], view = nil, view + 1
  end
  if view == disk.view then return end
  disk.view = view
  enter(view, leader_of(view), #disk.nulls > 0)
  if echo then multicast("chain", disk.tip, disk.nulls, nil) end
  blocks.set_timer("view", timeout)
  lead()
end

-- 8.4 Notarization: M votes end the view. A validator that has missed the proposal still votes, since L votes need it.
local function notarized(notarization)
  if notarization.view < disk.view then return end
  vote(notarization.view, notarization.digest, "notarized before the proposal arrived -> vote")
  disk.tip, disk.nulls = notarization, {}
  advance(notarization.view + 1)
end

-- 8.4 Finalization: L votes commit the block and its ancestors.
local function finalized(finalization)
  if finalization.view > view_of(kept.finalization) then kept.finalization = finalization end
  blocks.commit(finalization.digest)
end

-- 8.5 Nullification: M `nullify` end the view without a block.
local function nullified(nullification)
  if nullification.view < disk.view then return end
  later_nulls[nullification.view] = nullification
  advance(disk.view)
end

-- 7 valid_parent: a notarization, and a nullification of each later view. Returns the view that follows them.
local function adopt(tip, nulls)
  if tip and not verify(tip, M, "vote") then return end
  if tip then notarized(tip) end
  for i, nullification in ipairs(nulls) do
    if not verify(nullification, M, "nullify", view_of(tip) + i) then return end
    nullified(nullification)
  end
  return view_of(tip) + #nulls + 1
end

function start()
  enter(disk.view, leader_of(disk.view))
  blocks.set_timer("view", timeout)
end

function request(transaction)
  blocks.request(transaction)
  lead()
end

function message.proposal(from, view, tip, transactions, nulls)
  if from ~= leader_of(view) or adopt(tip, nulls) ~= view then return end
  vote(view, blocks.add(view, digest_of(tip), transactions), "the leader's first proposal has a valid parent -> vote")
end

function message.vote(from, view, digest)
  local finalization, votes = collect(from, L, "vote", view, digest)
  if view >= disk.view and votes >= M then notarized(finalization or collect(from, M, "vote", view, digest)) end
  if view == disk.view then check_contradiction() end
  if finalization then finalized(finalization) end
end

function message.nullify(from, view)
  local nullification = collect(from, M, "nullify", view)
  if nullification then nullified(nullification) end
  if view == disk.view then check_contradiction() end
end

-- 8.3 Nullify by timeout. 10: a validator that stays in a view repeats its messages, and asks what the others know.
function timer.view()
  blocks.set_timer("view", math.max(timeout, blocks.fetch_after))
  if math.max(disk.voted, disk.nullified) < disk.view then return nullify("no proposal in time -> nullify") end
  if disk.voted == disk.view then broadcast("vote", disk.view, disk.digest) end
  if disk.nullified == disk.view then broadcast("nullify", disk.view) end
  multicast("status", disk.view, view_of(kept.finalization))
end

function message.status(from, view, finalized_in)
  if view < disk.view or finalized_in < view_of(kept.finalization) then
    send(from, "chain", disk.tip, disk.nulls, kept.finalization)
  end
end

function message.chain(from, tip, nulls, finalization)
  adopt(tip, nulls)
  if verify(finalization, L, "vote") then finalized(finalization) end
end

function restart()
  start()
  if kept.finalization then finalized(kept.finalization) end
  multicast("status", disk.view, view_of(kept.finalization))
end

-- docs/topics/protocols/simplex.md lists the departures that Simplex, Minimmit, Votor and Kudzu share. This script
-- also differs as follows. The leader sends a separate vote along with its proposal, whereas the specification
-- treats the proposal itself as the leader's vote.
