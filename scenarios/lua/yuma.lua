-- Bittensor's original Yuma consensus. An item is an epoch, and a prediction has a validator's weights for the
-- servers. As an aggregator it decides the servers' incentives, and as a reward rule it pays the validators' dividends.
-- Source: github.com/opentensor/subtensor, docs/consensus.md and run_epoch.rs, June 2026.

local kappa = parameter("kappa", 0.5, "share of the stake that must support a weight")
local penalty = parameter("penalty", 1, "beta: how far bonds follow the clipped weights instead of the reported ones")
local alpha = parameter("alpha", 0.1, "share of the new bond in the moving average")
declare("needs vectors", "weighs by stake", "waits for all reports", "takes gaps in vectors")

-- Scales a table's numbers to the sum 1. Negative numbers and gaps (NaN) count as 0, and zeros stay zeros.
local function scaled(numbers)
  local sum, result = 0, {}
  for _, x in pairs(numbers) do sum = sum + (x > 0 and x or 0) end
  for key, x in pairs(numbers) do result[key] = x > 0 and x / sum or 0 end
  return result
end

local function epoch(predictions, reports)
  assert(type(predictions[1]) == "table", "Yuma needs vectors, with a weight for each server: see `workload.vector`")
  local S, W, C, I, order = {}, {}, {}, {}, {}
  for i, report in ipairs(reports) do S[i], W[i], order[i] = report.stake, scaled(predictions[i]), i end
  S = scaled(S)
  for j = 1, #W[1] do
    table.sort(order, function(a, b) return W[a][j] > W[b][j] end)
    local support = 0
    C[j], I[j] = 0, 0
    for _, i in ipairs(order) do
      support = support + S[i]
      if support >= kappa - 1e-12 then C[j] = W[i][j] break end
    end
    for i = 1, #W do I[j] = I[j] + S[i] * math.min(W[i][j], C[j]) end
  end
  return scaled(I), S, W, C
end

function aggregate(predictions, faulty, scores, context)
  return (epoch(predictions, context.reports))
end

function credit(predictions, context)
  local I, S, W, C = epoch(predictions, context.reports)
  local bonds, dividends = context.memory, {} -- bonds[server][sender]
  for j = 1, #I do
    local new, bond = {}, {}
    for i, report in ipairs(context.reports) do
      new[report.sender] = S[i] * ((1 - penalty) * W[i][j] + penalty * math.min(W[i][j], C[j]))
    end
    for sender, old in pairs(bonds[j] or {}) do bond[sender] = (1 - alpha) * old end
    for sender, share in pairs(scaled(new)) do bond[sender] = (bond[sender] or 0) + alpha * share end
    bonds[j] = scaled(bond)
    for i, report in ipairs(context.reports) do dividends[i] = (dividends[i] or 0) + bonds[j][report.sender] * I[j] end
  end
  return scaled(dividends)
end
