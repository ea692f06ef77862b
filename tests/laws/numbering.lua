-- A scorer for the law of membership. It accepts the reports within 5 % of their median. Its scores also count
-- the items, since no table has the order of the closings within a batch.
function score(predictions, _, context)
  context.memory.n = (context.memory.n or 0) + 1
  local sorted, scores = {table.unpack(predictions)}, {}
  table.sort(sorted)
  local middle = sorted[(#sorted + 1) // 2]
  for i, value in ipairs(predictions) do
    scores[i] = context.memory.n / 4096 + (math.abs(value - middle) <= 0.05 * math.abs(middle) and 0.75 or 0)
  end
  return scores
end
