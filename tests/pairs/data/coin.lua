-- Validator 0 orders the transactions, and draws a common coin for each. Faults that need a coin are tried with it.
local ordered, n_ordered = {}, 0

function request(transaction)
  if self == 0 and not ordered[transaction] then
    ordered[transaction], n_ordered = true, n_ordered + 1
    multicast("entry", n_ordered, transaction, math.floor(2 * coin(n_ordered)))
    commit(n_ordered, transaction)
  end
end

function message.entry(from, instance, transaction, value)
  if from == 0 and value == math.floor(2 * coin(instance)) then commit(instance, transaction) end
end
