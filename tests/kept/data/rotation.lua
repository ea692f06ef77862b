-- A rule of membership that passes each seat on to the next validator.
function review(validators, context)
  local members = {}
  for seat, node in ipairs(context.members) do
    members[seat] = (node + 1) % #validators
  end
  return members
end
