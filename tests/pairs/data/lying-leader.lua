-- A protocol with a lie of its own, which no shipped script has. Validator 0 orders the requests, and all believe it.
tolerates = "f = 0"
clients = "first"

local last, ordered = 0, {}

function start()
  enter(0, 0)
end

function request(transaction)
  if ordered[transaction] then return end
  last, ordered[transaction] = last + 1, true
  propose(last, transaction)
  multicast("order", last, transaction)
  commit(last, transaction)
end

function message.order(_, instance, transaction)
  commit(instance, transaction)
end

-- A liar tells validator 1 nothing.
lie(function(to)
  return to ~= 1
end)
