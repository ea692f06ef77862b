-- A chain in the style of Simplex, whose proposal names its parent by the number of its view.
--
-- The flaw: a validator checks that the parent is notarized and not older than its last final block. It should check
-- that all views after the parent were skipped, since others may have finalized one of them.

tolerates = "n > 3f"
local blocks = require "blocks"
local corrected = parameter("corrected", false, "the script runs without the flaw")
local timeout = parameter("timeout", "20 delays", "time until validators vote to skip a view")
local pause = parameter("pause", "2 delays", "time that a leader waits for further requests")
local quorum = (n + f) // 2 + 1

local current, voted, gave_up, final, proposed = 1, 0, 0, 0, 0
local notarized, skipped = {[0] = blocks.genesis}, {} -- by view

function timer.lead()
  local view, parent = current, current - 1
  if leader_of(view) ~= self or proposed >= view or not blocks.waiting() then return end
  while skipped[parent] and not notarized[parent] do parent = parent - 1 end
  if not notarized[parent] then return end
  proposed = view
  blocks.when(notarized[parent], function() broadcast("proposal", view, parent, blocks.fill(notarized[parent])) end)
end

function start()
  enter(current, leader_of(current))
  blocks.set_timer("view", timeout)
  set_timer("lead", pause)
end

local function leave(view)
  if view < current then return end
  current = view + 1
  start()
end

function request(transaction)
  blocks.request(transaction)
  set_timer("lead", pause)
end

function message.proposal(from, view, parent, transactions)
  if from ~= leader_of(view) or view ~= current or voted >= view then return end
  if not notarized[parent] or parent < final then return end
  for between = parent + 1, view - 1 do
    if corrected and not skipped[between] then return end
  end
  voted = view
  broadcast("vote", view, blocks.add(view, notarized[parent], transactions))
end

function message.vote(from, view, digest)
  if not collect(from, quorum, "vote", view, digest) then return end
  notarized[view] = digest
  if gave_up < view then broadcast("finalize", view, digest) end
  leave(view)
end

function message.skip(from, view)
  if not collect(from, quorum, "skip", view) then return end
  skipped[view] = true
  leave(view)
end

function message.finalize(from, view, digest)
  if not collect(from, quorum, "finalize", view, digest) then return end
  final = math.max(final, view)
  blocks.commit(digest)
end

function timer.view()
  gave_up = current
  broadcast("skip", current)
end
