-- A membership rule like the slashing module of the Cosmos SDK. A validator that signs too few blocks loses a little
-- stake and is jailed for a while. One that signs twice loses more, and never returns.
--
--     membership: {kind: jail.lua, every: 100, votes: on}
--
-- Departs from Cosmos: the window of signed blocks is the period of a review and does not slide, the jail's time is
-- counted in reviews, and a validator returns without asking for it.

local min_signed = parameter("min_signed", 0.5, "fraction of the recorded ballots in which a member must have voted")
local downtime = parameter("downtime", 0.01, "fraction of the stake that a member loses if it has voted less often")
local double_sign = parameter("double_sign", 0.05, "fraction of the stake that a member loses for conflicting votes")
local sentence = parameter("sentence", 5, "number of reviews for which downtime is jailed")
local kept = parameter("kept", 4, "number of members below which nobody is jailed; keep it at `minimum` or above")

function review(validators, context)
  local free_at, n_members = context.memory, #context.members
  for _, node in ipairs(context.members) do
    local v = validators[node + 1]
    local until_review
    if v.equivocated > 0 then
      v.stake, until_review = v.stake * (1 - double_sign), math.maxinteger
    elseif v.voted < min_signed * (v.voted + v.missed) then
      v.stake, until_review = v.stake * (1 - downtime), context.review + sentence
    end
    if until_review and n_members > kept then
      free_at[node], n_members = until_review, n_members - 1
    end
  end
  local members = {}
  for _, v in ipairs(validators) do
    if context.review >= (free_at[v.node] or 0) then
      members[#members + 1] = v.node
    end
  end
  return members
end
