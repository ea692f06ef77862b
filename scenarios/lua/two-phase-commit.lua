-- Two-phase commit (Gray, "Notes on Data Base Operating Systems", 1978). Validator 0 coordinates.
--
-- 1. The coordinator asks all validators to prepare a transaction, and they vote.
-- 2. With the votes of all, it decides to commit. If a vote is missing for too long, it decides to abort.
--
-- A validator that has voted must wait for the decision, and asks the coordinator for it again and again.

tolerates = "f = 0"
traits{signed = true} -- messages have room for a signature of `node.signature_size`
clients = "first" -- clients send their requests to validator 0 only

local timeout = parameter("timeout", "1 s", "how long to wait for a vote or a decision")
local impatient = parameter("impatient", false, "validators abort if the decision is late, which is unsafe")

local last = 0       -- the latest instance that this validator knows
local since = {}     -- by instance without a decision: when this validator began to wait
local prepared = {}  -- by instance: its transaction
local outcomes = {}  -- by instance: true if it was committed, false if it was aborted
local votes = {}     -- at the coordinator, by instance without a decision: who has voted, and how many
local busy = {}      -- at the coordinator: transactions without a decision

local function wait_for(instance)
  if not next(since) then set_timer("late", timeout) end -- a later call must not postpone a running timer
  for i = last + 1, instance do since[i] = now() end
  last = math.max(last, instance)
end

-- An aborted instance stays empty, and the client sends its transaction again.
local function decide(instance, commits)
  if outcomes[instance] == nil then
    outcomes[instance], since[instance] = commits, nil
    commit(instance, commits and prepared[instance] or nil)
  end
end

local function announce(instance, commits)
  busy[prepared[instance]], votes[instance] = nil, nil
  multicast("decision", instance, commits, prepared[instance])
  decide(instance, commits)
end

function start()
  enter(0, 0) -- view 0, led by validator 0
end

function request(transaction)
  if self ~= 0 or busy[transaction] then return end -- a mempool offers its batches to all validators
  local instance = last + 1
  busy[transaction], prepared[instance], votes[instance] = true, transaction, {count = 0}
  propose(instance, transaction)
  multicast("prepare", instance, transaction)
  wait_for(instance)
  message.vote(self, instance)
end

function message.prepare(from, instance, transaction)
  prepared[instance] = transaction
  wait_for(instance)
  send(from, "vote", instance)
end

function message.vote(from, instance)
  local voted = votes[instance]
  if not voted or voted[from] then return end
  voted[from], voted.count = true, voted.count + 1
  if voted.count == n then
    log("all validators are prepared -> commit")
    announce(instance, true)
  end
end

function message.decision(from, instance, commits, transaction)
  prepared[instance] = transaction
  wait_for(instance)
  decide(instance, commits)
end

function message.ask(from, instance)
  if outcomes[instance] ~= nil then send(from, "decision", instance, outcomes[instance], prepared[instance]) end
end

function timer.late()
  for instance, began in pairs(since) do
    if now() < began + timeout then
      -- not late yet
    elseif self == 0 then
      log("a vote is missing -> abort")
      announce(instance, false)
    elseif impatient then
      log("the decision is late -> abort alone")
      decide(instance, false)
    else
      send(0, "ask", instance)
    end
  end
  if next(since) then set_timer("late", timeout) end
end

function restart()
  set_timer("late", timeout)
end

-- This protocol may never recover from an outage. As long as votes wait in the coordinator's queue for longer than
-- the parameter `timeout`, the coordinator keeps aborting transactions. To avoid this, raise that parameter, for
-- example to 5 s.
