-- The first version of IBFT (Saltini and Hyland-Wood, "Correctness Analysis of IBFT", arXiv 1901.07160).
--
-- The flaw: validators can lock on different blocks, and never unlock.

local views = require "views"
local corrected = parameter("corrected", false, "a certificate of a later view replaces a validator's lock")
local quorum = views.quorum
views.enough = {commit = quorum}
roles = {prepare = "vote", commit = "vote"}

local lock, proposed, prepared_in -- the lock is a quorum of prepares

local function relock(prepares)
  if corrected and verify(prepares, quorum, "prepare", views.instance) and (not lock or prepares.view > lock.view) then
    lock = prepares
  end
end

function views.requested()
  local transactions = lock and lock.transactions or views.waiting()
  if proposed or views.leader(views.view) ~= self or (views.view == 0 and #transactions == 0) then return end
  proposed = true
  propose(views.instance, transactions)
  broadcast("proposal", views.instance, views.view, transactions, lock)
end

function views.entered(view)
  if view == 0 then lock, prepared_in = nil, -1 end
  proposed = false
  if corrected and lock then multicast("locked", lock) end
  views.requested()
end

function message.locked(from, prepares)
  relock(prepares)
end

function message.proposal(from, instance, view, transactions, prepares)
  if instance ~= views.instance or view ~= views.view or from ~= views.leader(view) then return end
  if prepared_in >= view then return end
  relock(prepares)
  if lock and digest(lock.transactions) ~= digest(transactions) then return log("locked on another block -> ignore") end
  prepared_in = view
  broadcast("prepare", instance, view, transactions)
end

function message.prepare(from, instance, view, transactions)
  local prepares = collect(from, quorum, "prepare", instance, view, transactions)
  if not prepares or instance ~= views.instance or view ~= views.view then return end
  if lock and not corrected and digest(lock.transactions) ~= digest(transactions) then return end
  lock = prepares
  broadcast("commit", instance, view, transactions)
end

function message.commit(from, instance, view, transactions)
  local commits = collect(from, quorum, "commit", instance, view, transactions)
  if commits then views.decide(commits) end
end
