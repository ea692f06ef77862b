-- A template for a protocol. Validator 0 orders the requests of the clients, and a majority stores each of them:
--
--     request -> proposal -> vote -> commit -> reply
--
--     synod run textbook-pbft --set protocol=mine.lua
--
-- synod calls a function of this file when something happens at a validator. Each validator has its own variables. Three are
-- predefined: `self` is this validator's index (from 0), `n` is the number of validators, and `f` is how many may fail.

tolerates = "n > 2f" -- determines f; write "n > 3f" for Byzantine faults, or "f = 0" for no fault tolerance
traits{signed = true} -- messages have room for a signature if validators may be Byzantine, or if signatures take time

-- A scenario can set or sweep a parameter, as in `--set protocol.needed=3`.
local needed = parameter("needed", 0, "validators that must have a request; 0: a majority")
if needed == 0 then needed = n // 2 + 1 end

local last = 0       -- the latest instance; instances 1, 2, 3, ... are the positions in the log
local known = {}     -- the requests that already have a position
local proposals = {} -- at validator 0, by instance: the request
local votes = {}     -- at validator 0, by instance: the validators that have received it, and their number `n`

function start()
  enter(0, 0) -- view 0, led by validator 0
end

-- A client sends its request to all validators, and retransmits it if it gets no reply.
function request(transaction)
  if self ~= 0 or known[transaction] then return end
  last = last + 1
  known[transaction], proposals[last], votes[last] = true, transaction, {n = 0}
  propose(last, transaction)
  multicast("proposal", last, transaction) -- to all others
  message.vote(self, last)
end

-- A message handler receives the sender, followed by the fields that were passed to `send` or `multicast`.
function message.proposal(from, instance, transaction)
  send(from, "vote", instance)
end

function message.vote(from, instance)
  local voters = votes[instance]
  if voters[from] then return end -- a message may arrive twice
  voters[from], voters.n = true, voters.n + 1
  if voters.n == needed then
    log("enough validators have the request -> commit") -- `synod trace` prints it
    multicast("commit", instance, proposals[instance])
    commit(instance, proposals[instance]) -- executes it, and answers the client
  end
end

-- A commit message may overtake the proposal, so it contains the request as well.
function message.commit(from, instance, transaction)
  commit(instance, transaction)
end

-- This protocol stalls if validator 0 fails, and it does not resend lost messages. To fix this, you need timers:
-- `set_timer("retry", 0.5)` calls `function timer.retry()` after half a second.
