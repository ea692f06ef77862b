-- What Zyzzyva and FaB have in common: a fast track decides with the votes of all validators. A slow track decides when
-- a quorum has a commit certificate, which is a quorum of votes. A new leader chooses its value from a quorum of
-- reports.
--
-- A script sets `tracks.choose(reports)`. It returns true and the value that must be proposed, true alone if any value
-- may be, or false. A report has `voted_in` and `transactions` of the sender's last vote, and its `certificate`.

local views = require "views"
local quorum = views.quorum
views.enough = {vote = n, commit = quorum}
roles = {commit = "vote"}

local tracks = {}
local last_view, last_vote, last_certificate, proposed, reports

-- The corrected choice (Abraham and others, arXiv 1801.10022): evidence of a later view wins, from whichever track it
-- is.
function tracks.latest(all)
  local view, value = -1, nil
  for _, report in ipairs(all) do
    if report.certificate and report.certificate.view > view then
      view, value = report.certificate.view, report.certificate.transactions
    end
  end
  for _, report in ipairs(all) do
    if report.voted_in > view and tracks.votes_for(all, report.transactions, report.voted_in) >= quorum - f then
      view, value = report.voted_in, report.transactions
    end
  end
  return true, value
end

-- The number of reports with a vote for this value, in the view `since` or later.
function tracks.votes_for(all, transactions, since)
  local count = 0
  for _, report in ipairs(all) do
    if report.voted_in >= since and digest(report.transactions) == digest(transactions) then count = count + 1 end
  end
  return count
end

-- What the signed reports allow in this view.
local function allowed(proof, view)
  if view == 0 then return true end
  local all, seen = {}, {}
  for i, report in ipairs(proof) do
    if not verify(report, 1, "report", views.instance, view) or seen[report.signers[1]] then return false end
    if report.certificate and not verify(report.certificate, quorum, "vote", views.instance) then return false end
    all[i], seen[report.signers[1]] = report, true
  end
  if #all < quorum then return false end
  return tracks.choose(all)
end

function views.requested()
  if proposed or views.leader(views.view) ~= self then return end
  local may, transactions = allowed(reports, views.view)
  if not may and #reports >= quorum then log("the reports allow no value -> no proposal") end
  if not may or (views.view == 0 and #views.waiting() == 0) then return end
  proposed, transactions = true, transactions or views.waiting()
  propose(views.instance, transactions)
  broadcast("proposal", views.instance, views.view, transactions, reports)
end

local later = {} -- by instance and view: the reports that a leader has received, and who has sent them

local function reports_of(instance, view)
  local key = hash(instance, view)
  later[key] = later[key] or {{}, {}}
  return table.unpack(later[key])
end

function views.entered(view)
  if view == 0 then last_view, last_vote, last_certificate = -1, {}, nil end
  proposed, reports = false, reports_of(views.instance, view)
  if view > 0 then send(views.leader(view), "report", views.instance, view, last_view, last_vote, last_certificate) end
  views.requested()
end

function message.report(from, instance, view, voted_in, transactions, certificate)
  local all, heard = reports_of(instance, view)
  if heard[from] or #all >= quorum then return end
  if certificate and not verify(certificate, quorum, "vote", instance) then return end
  all[#all + 1], heard[from] = signed(from, "report", instance, view, voted_in, transactions, certificate), true
  if instance == views.instance and view == views.view then views.requested() end
end

function message.proposal(from, instance, view, transactions, proof)
  if instance ~= views.instance or view ~= views.view or from ~= views.leader(view) or last_view >= view then return end
  local may, value = allowed(proof, view)
  if not may or (value and digest(value) ~= digest(transactions)) then return end
  last_view, last_vote = view, transactions
  broadcast("vote", instance, view, transactions)
end

function message.vote(from, instance, view, transactions)
  local votes = collect(from, quorum, "vote", instance, view, transactions)
  if votes and instance == views.instance and view == views.view then
    last_certificate = votes
    broadcast("commit", instance, view, transactions)
  end
  local all = collect(from, n, "vote", instance, view, transactions)
  if all then views.decide(all) end
end

function message.commit(from, instance, view, transactions)
  local commits = collect(from, quorum, "commit", instance, view, transactions)
  if commits then views.decide(commits) end
end

return tracks
