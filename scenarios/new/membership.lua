-- A template for a membership rule. It halves the stake of a member that has a strike in several reviews in a row, and
-- lets the other stakes recover.
--
--     synod run new/members --set 'membership={kind: mine.lua, every: 20, votes: on, order: rank, floor: 0.5}'
--
-- `synod new study --like new/members` writes a copy of this scenario that you can edit. For the same rule in Python
-- or C, give `synod new` a name with the ending of that language.
-- synod runs this whole file again for each call, so only the stakes and `context.memory` keep their values.

-- A scenario can set or sweep a parameter, as in `--set membership.strikes=1`.
-- The rule also has the parameters `members`, `every`, `minimum`, `votes`, `order`, `seats` and `floor`.
local share = parameter("share", 0.5, "a member gets a strike if it misses more than this share of its duties")
local strikes = parameter("strikes", 2, "a member loses stake after so many strikes in a row")

-- `validators[node + 1]` describes a validator since the last review. It has `node`, `member`, `stake` and these:
--
--     its turns as leader    led, failed, wait (nil without a block)
--     its recorded votes     voted, missed, equivocated, lag (nil without a vote); these need `votes: on`
--     its predictions        reports, absent, far, stray, counted, rejected, score (nil without a counted report)
--
-- `context` has `review` (from 1), `items`, `members` and `memory`.
--
-- Change `stake`, and return false. The keys `order`, `seats` and `floor` then choose the members. If you also set
-- `power`, it replaces the stake in `order`. To choose the members yourself, return their list in the order of seats.
function review(validators, context)
  local in_a_row = context.memory
  for _, v in ipairs(validators) do
    local misses_votes = v.missed > share * (v.voted + v.missed)
    local misses_items = v.far + v.absent > share * context.items
    if misses_votes or misses_items or (v.failed or 0) > 0 then
      in_a_row[v.node] = (in_a_row[v.node] or 0) + 1
    else
      in_a_row[v.node] = 0
    end
    if in_a_row[v.node] >= strikes then
      v.stake = v.stake / 2
    else
      v.stake = math.min(1, v.stake + 0.05)
    end
  end
  return false
end
