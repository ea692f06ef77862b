-- A template for a membership rule. It removes a member that misses many items in several reviews in a row.
--
--     synod run new/members --set membership=mine.lua
--
-- `synod new study --like new/members` writes a copy of this scenario that you can edit.
-- synod runs this whole file again for each call, so only `context.memory` keeps its values between reviews.

-- A scenario can set or sweep a parameter, as in `--set membership.strikes=1`.
-- Every membership rule also has the parameters `members`, `every` and `minimum`.
local share = parameter("share", 0.5, "a member gets a strike if it misses more than this share of the items")
local strikes = parameter("strikes", 2, "a member leaves after so many strikes in a row")

-- `validators[node + 1]` describes a validator in the items of this review: `node`, `member`, `stake`, `reports`,
-- `counted`, `rejected`, `score` (nil without a counted report), `far`, `stray` and `absent`.
-- `context` has `review` (from 1), `items`, `members` and `memory`.
-- Return the list of the next members, in the order of their seats, or false to keep the current members.
-- A list with fewer than `minimum` members changes nothing.
function review(validators, context)
  local memory, members = context.memory, {}
  for _, node in ipairs(context.members) do
    local facts = validators[node + 1]
    if facts.far + facts.absent > share * context.items then
      memory[node] = (memory[node] or 0) + 1
    else
      memory[node] = 0
    end
    if memory[node] < strikes then
      members[#members + 1] = node
    end
  end
  return members
end
