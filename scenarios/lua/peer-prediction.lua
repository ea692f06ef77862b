-- Peer prediction: a reporter earns its rate of agreement with a peer on shared tasks, minus their rate of agreement on
-- different tasks. It needs no truth. Each item is a task, or each number of a vector. Each other reporter is a peer.
-- An item's credit is such that the mean of a reporter's credits is its pay for all tasks so far.
-- Source: Dasgupta and Ghosh, WWW 2013, in the form of Shnayder and others, arXiv:1603.03151.

local bin = parameter("bin", 1, "numbers have the same label if they round to the same multiple of it")

-- A pair's memory: its shared tasks, those with equal labels, the equal labels over all pairs of tasks, and how often
-- each of the two has given each label.
local TASKS, SAME, ANY, FIRST, SECOND = 1, 2, 3, 4, 5

local function label(value, is_class)
  return is_class and value or (value / bin + 0.5) // 1
end

-- The pay times the number of tasks.
local function earned(pair)
  return pair[TASKS] < 2 and 0 or pair[SAME] - (pair[ANY] - pair[SAME]) / (pair[TASKS] - 1)
end

local function add_task(pair, x, y)
  local first, second, same = pair[FIRST], pair[SECOND], x == y and 1 or 0
  pair[TASKS], pair[SAME] = pair[TASKS] + 1, pair[SAME] + same
  pair[ANY] = pair[ANY] + (second[x] or 0) + (first[y] or 0) + same
  first[x], second[y] = (first[x] or 0) + 1, (second[y] or 0) + 1
end

function credit(predictions, context)
  local n, rows, credits = #predictions, {}, {}
  for i, row in ipairs(predictions) do rows[i], credits[i] = type(row) == "table" and row or {row}, 0 end
  for i, one in ipairs(context.reports) do
    for k, other in ipairs(context.reports) do
      if one.sender < other.sender then
        local key = one.sender << 32 | other.sender
        local pair = context.memory[key] or {0, 0, 0, {}, {}}
        local before = earned(pair)
        for task = 1, #rows[i] do
          add_task(pair, label(rows[i][task], context.classes), label(rows[k][task], context.classes))
        end
        local gain = (earned(pair) - before) / #rows[i] / (n - 1)
        credits[i], credits[k], context.memory[key] = credits[i] + gain, credits[k] + gain, pair
      end
    end
  end
  return credits
end
