-- A tree of blocks, and the transactions that wait for one: `local blocks = require "blocks"`.
--
-- A block is a table {view, parent, transactions, extra}, and its digest is the hash of this table. A block is complete
-- if all its ancestors are known, and then also has a `digest` and a `height`. Missing blocks are fetched.
-- Old blocks stay for validators that lag behind, but their transactions are packed into a string.

local batch = parameter("batch", 400, "maximum transactions in a block; synod fits the default to the load", 1)
local fetch_after = parameter("fetch_after", "2 delays", "time after which a validator asks for a missing block")
recovery("fetch", "fetched")

local ANSWER_MAX = 32 -- blocks in one answer
local TRIES_MAX = 8   -- requests for a block, unless it is to be committed
local PACKED_MIN = 8  -- transactions in a block that is worth packing

local blocks = {genesis = 0, batch = batch, fetch_after = fetch_after}
local known = stored({}, "in background") -- by digest: the blocks as they were hashed, or packed
local complete = {[0] = {view = 0, transactions = {}, digest = 0, height = 0}}
local final = complete[0]                 -- the last committed block
local wanted = {}                         -- by missing digest: the functions that wait for it
local queue, queued = {}, {}              -- transactions in the order of their arrival, and as a set
local name                                -- the function from `blocks.name_by`
local view_timer, timing                  -- the arguments of `blocks.set_timer`, and whether this timer runs

local function watch()
  if not view_timer or timing == (#queue > 0) then return end
  timing = #queue > 0
  if timing then set_timer(table.unpack(view_timer)) else cancel_timer(view_timer[1]) end
end

-- Like `set_timer`, but the timer stops when no transaction waits, and starts again with the next one.
function blocks.set_timer(...)
  view_timer, timing = {...}, nil
  watch()
end

-- Replaces a committed block, since the script may still use its table.
local function pack(digest)
  local it = complete[digest]
  if type(it.transactions) ~= "table" or #it.transactions < PACKED_MIN then return end
  local packed = string.pack(string.rep("I4", #it.transactions), table.unpack(it.transactions))
  known[digest] = {view = it.view, parent = it.parent, extra = it.extra, packed = packed}
  complete[digest] = {parent = it.parent, digest = digest, height = it.height, committed = true}
end

-- A known block as it was hashed.
local function content(digest)
  local it = known[digest]
  if not it.packed then return it end
  local transactions = {string.unpack(string.rep("I4", #it.packed // 4), it.packed)}
  transactions[#transactions] = nil -- the position after the last one
  return {view = it.view, parent = it.parent, transactions = transactions, extra = it.extra}
end

-- Like `blocks.get`, but a packed block stays packed.
local function find(digest)
  local block = complete[digest]
  if block then return block end
  local path = {}
  while not block do
    if not known[digest] then return nil, digest end
    path[#path + 1], digest = digest, known[digest].parent
    block = complete[digest]
  end
  for i = #path, 1, -1 do
    local it = known[path[i]]
    block = {view = it.view, parent = it.parent, transactions = it.transactions, extra = it.extra, digest = path[i],
             height = block.height + 1}
    complete[path[i]] = block
  end
  return block
end

-- Returns the complete block, or nil and the digest of its latest missing ancestor.
function blocks.get(digest)
  local block, missing = find(digest)
  if not block or block.transactions then return block, missing end
  local whole = content(digest)
  whole.digest, whole.height = digest, block.height
  return whole
end

-- Without `stored`, a crash erases the timer but not `wanted`. A timer that is long overdue is therefore set again.
local function ask_in(seconds, digest)
  wanted[digest].lost_at = now() + 2 * seconds
  set_timer("fetch", seconds, digest)
end

local function wait(digest, action, insists)
  local block, missing = blocks.get(digest)
  if block then return action(block) end
  if missing == nil then return end
  wanted[missing] = wanted[missing] or {tries = 0}
  if not wanted[missing].lost_at or now() > wanted[missing].lost_at then ask_in(fetch_after, missing) end
  table.insert(wanted[missing], {digest, action, insists})
  wanted[missing].insists = wanted[missing].insists or insists
end

-- Calls `action(block)` as soon as the block is complete, which may be at once.
function blocks.when(digest, action)
  wait(digest, action, false)
end

-- `digest_of(block)` takes the place of the hash, as for a block that is named by the root of its fragments.
function blocks.name_by(digest_of)
  name = digest_of
end

local function keep(view, parent, transactions, extra, digest)
  local block = {view = view, parent = parent, transactions = transactions or {}, extra = extra}
  digest = digest or name and name(block) or hash(block)
  known[digest] = known[digest] or block
  return digest
end

local function resume(digest)
  local waiters = wanted[digest]
  if not waiters then return end
  wanted[digest] = nil
  cancel_timer("fetch", digest)
  for _, waiter in ipairs(waiters) do wait(table.unpack(waiter)) end
end

-- Adds a block, and returns its digest. `extra` is any further content. A known `digest` is not computed again.
function blocks.add(view, parent, transactions, extra, digest)
  digest = keep(view, parent, transactions, extra, digest)
  resume(digest)
  return digest
end

-- Is the block `digest` complete, and is `ancestor` this block or one before it?
function blocks.extends(digest, ancestor)
  local block, earlier = find(digest), find(ancestor)
  while block and earlier and block.height > earlier.height do block = complete[block.parent] end
  return block ~= nil and block == earlier
end

-- A block beside the committed chain is committed too, so that the invariant `agreement` sees it.
local function commit_chain(block, after)
  local path, first = {}, complete[block.digest]
  while first.height > 0 and not first.committed do path[#path + 1], first = first, complete[first.parent] end
  for i = #path, 1, -1 do
    path[i].committed = true
    commit(path[i].height, content(path[i].digest).transactions)
    pack(path[i].parent)
  end
  if block.height > final.height then final = block end
  local rest = {}
  for _, transaction in ipairs(queue) do
    if executed(transaction) then queued[transaction] = nil else rest[#rest + 1] = transaction end
  end
  queue = rest
  watch()
  if after then after(block) end
end

-- Commits a block and its ancestors as soon as it is complete, and then calls `after(block)` if given.
function blocks.commit(digest, after)
  wait(digest, function(block) commit_chain(block, after) end, true)
end

function blocks.request(transaction)
  if not queued[transaction] then queue[#queue + 1], queued[transaction] = transaction, true end
  watch()
end

-- Does a transaction wait to be committed?
function blocks.waiting()
  return #queue > 0
end

-- The waiting transactions for a child of the complete block `parent`, without those that its chain has. Unless there
-- are none, they are reported as a proposal.
function blocks.fill(parent)
  local block = assert(find(parent), "`blocks.fill` needs a complete parent: call it within `blocks.when`")
  local height, taken, transactions = block.height + 1, {}, {}
  while block.height > final.height do
    for _, transaction in ipairs(content(block.digest).transactions) do taken[transaction] = true end
    block = complete[block.parent]
  end
  for _, transaction in ipairs(queue) do
    if #transactions >= batch then break end
    if not taken[transaction] then transactions[#transactions + 1] = transaction end
  end
  for i = #transactions, fitting(transactions) + 1, -1 do transactions[i] = nil end
  if #transactions > 0 then propose(height, transactions) end
  return transactions
end

-- Asks 1, 2, 4, ... validators, with growing pauses.
function timer.fetch(digest)
  local want = wanted[digest]
  if want.tries >= TRIES_MAX and not want.insists then
    wanted[digest] = nil
    return
  end
  log("a block is missing -> ask for it")
  local count, asked = 1 << math.min(want.tries, 12), {}
  for i = count, count + math.min(count, n - 1) - 1 do
    asked[#asked + 1] = (self + 1 + (i - 1) % (n - 1)) % n
  end
  send(asked, "fetch", digest, final.digest)
  want.tries = want.tries + 1
  ask_in(fetch_after * math.min(want.tries, TRIES_MAX), digest)
end

function message.fetch(from, missing, last)
  local chain = {}
  while known[missing] and missing ~= last and #chain < ANSWER_MAX do
    chain[#chain + 1], missing = content(missing), known[missing].parent
  end
  if #chain > 0 then send(from, "fetched", chain) end
end

-- Blocks are found by their hashes, so that a false answer does no harm.
function message.fetched(from, chain)
  local digests = {}
  for i, block in ipairs(chain) do digests[i] = keep(block.view, block.parent, block.transactions, block.extra) end
  for _, digest in ipairs(digests) do resume(digest) end
end

return blocks
