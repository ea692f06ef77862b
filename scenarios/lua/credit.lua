-- Credit points, as in many variants of PBFT and Raft: a membership rule that adds points for each recorded vote, takes
-- points for each missed one, and halves the credit of a leader whose turn has failed.
--
--     membership: {kind: credit.lua, every: 40, votes: on, order: rank, floor: 0.2}

local gain = parameter("gain", 0.02, "credit for each recorded vote")
local loss = parameter("loss", 0.1, "credit that each missed vote costs")
local most = parameter("most", 2, "largest credit")

function review(validators)
  for _, v in ipairs(validators) do
    local credit = math.max(0, math.min(most, v.stake + gain * v.voted - loss * v.missed))
    v.stake = credit * 0.5 ^ (v.failed or 0) -- some protocols do not tell whose turn has failed
  end
  return false -- `order`, `seats` and `floor` choose the members
end
