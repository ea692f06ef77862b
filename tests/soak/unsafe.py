#!/usr/bin/env python3
"""Searches unsafe changes to PBFT and Raft with the command that `synod new --like` prints.

    unsafe.py [SEEDS [BUG ...]]   prints a table of the searches, for seeds such as 1,2,3; the bug 0 changes nothing
    unsafe.py --check             tests quickly that new messages are attacked, that undescribed ones are named, and
                                  that each scenario in unsafe/ breaks its variant but not the original protocol. It
                                  also reads the summaries of three findings

$SYNOD is the program, and unsafe.diff has the changes. The bugs 13 to 19 need at least two changes of leader, and
the bugs from 20 on need at least six replicas. unsafe/BUG.yaml shows how. A search uses one thread and ends at its
first finding. Its CPU time includes the shrinking.
"""
import itertools
import json
import os
import re
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

CHANGES = {
    "pbft": {1: "backups trust the primary's certificate of commits", 2: "a new view's view changes are not checked",
             3: "a commit states its own weight", 4: "any replica's pre-prepare is accepted",
             5: "the quorum is 2f + 1 for every n", 6: "votes are weighted by local reputation",
             7: "votes count whatever their digest", 8: "there is no commit phase",
             13: "view changes omit null requests",
             14: "the certificate with fewer signers that were once silent for 16 instances wins",
             16: "the batch that most view changes report wins",
             17: "a new view skips the prepares of batches that have a certificate",
             19: "a replica that prepares a batch again keeps its old certificate",
             20: "from six replicas on, only the 3f + 1 that begin with the primary vote",
             21: "a quorum never has more than four replicas",
             0: "nothing has changed"},
    "raft": {9: "a restart forgets the vote", 10: "a priority overrides the check of logs",
             11: "old terms are committed by counting", 12: "the leader answers reads locally",
             15: "a leader that returns uses its own last entry as the no-op",
             18: "a candidate does not count servers that were silent for 24 entries while it led",
             0: "nothing has changed"}}
DIFF = Path(__file__).resolve().with_name("unsafe.diff")
SCHEDULES = DIFF.with_name("unsafe")


def synod(*words):
    done = subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    return done.stdout


def make_copies():
    """Returns the printed commands that build and search each copy."""
    printed = {name: synod("new", f"my-{name}", "--kind", "protocol", "--like", name).split("`") for name in CHANGES}
    subprocess.run(["git", "apply", DIFF], check=True)
    return {name: (words[1].split(" && ")[0], words[3].split()[1:]) for name, words in printed.items()}


def children_cpu_s():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure(seeds, bugs):
    print("bug\tprotocol\tseed\tresult\tinvariant\truns\tcpu_s\tchange", flush=True)
    for name, (build, search) in make_copies().items():
        chosen = [bug for bug in CHANGES[name] if not bugs or bug in bugs]
        if chosen:
            subprocess.run(build, shell=True, check=True)
        for bug, seed in itertools.product(chosen, seeds):
            began_s = children_cpu_s()
            result = json.loads(
                synod(*search, f"--set=protocol.bug={bug}", f"--seed={seed}", "--jobs=1", "--json", "--force"))
            broken = ",".join(one["invariant"] for one in result["findings"] if not one["is_note"])
            print(bug, name, seed, "found" if broken else "missed", broken or "-", result["runs"],
                  f"{children_cpu_s() - began_s:.1f}", CHANGES[name][bug], sep="\t", flush=True)


def verdict(schedule, *options):
    Path("schedule.h5").unlink(missing_ok=True)
    synod("run", schedule, "-o", "schedule.h5", *options)
    (run,) = json.loads(synod("show", "schedule.h5", "--json"))["rows"]
    return run["verdict"]


def check_schedules():
    for name, changes in CHANGES.items():
        for bug in (bug for bug in changes if bug >= 13):
            schedule = SCHEDULES / f"{bug}.yaml"
            variant = [f"--module=my-{name}.so", f"--set=protocol.kind=my-{name}", f"--set=protocol.bug={bug}"]
            assert verdict(schedule) == "completed", f"{name} does not survive {schedule}"
            assert verdict(schedule, *variant) == "unsafe", f"{schedule} does not break its variant"


def finding(commands, name, bug, *options):
    """The text of the first finding, which includes its summary."""
    folder = Path(tempfile.mkdtemp(dir="."), "found")
    synod(*commands[name][1], f"--set=protocol.bug={bug}", "--runs=2000", "--jobs=1", f"--output={folder}", *options)
    (path,) = folder.glob("*.yaml")
    return path.read_text()


def check_findings(commands):
    findings = (finding(commands, "pbft", 21, f"--seed={seed}") for seed in range(1, 9))
    split = next(text for text in findings if "kind: twins" in text)
    assert re.search(r"v\d'.* sent ", split), split
    stall = finding(commands, "pbft", 98, "--set=sweep.protocol.tentative=[on]")
    assert "Last commit: instance 1." in stall, stall
    leaders = finding(commands, "raft", 97)
    (term,) = re.findall(r"election-safety, with v\d, at term (\d+)", leaders)
    votes = re.findall(rf"(v\S*) +\d+ +sent +vote-answer to (\S*).*: term {term}, vote_granted yes", leaders)
    assert any(a != b and set(x.split(",")) & set(y.split(",")) for x, a in votes for y, b in votes), leaders


def add_bugs():
    """With the bug 99, votes travel under two new kinds, and nothing else changes. With 98, no view but the first gets
    beyond one instance. With 97, Raft's servers vote for every candidate."""
    for path, old, new in [
            ("my-pbft/normal.c", "\twhile (pbft->requests.n > 0) {",
             "while (pbft->requests.n > 0 && !(BUG(98) && pbft->view > 0 && pbft->next_instance > 1)) {"),
            ("my-raft/election.c", "if (raft->voted_for != NODE_NONE", "if (!BUG(97) && raft->voted_for != NODE_NONE"),
            ("my-pbft/normal.c", "\tif (BUG(3) && kind == PBFT_COMMIT)",
             "if (BUG(99)) message->kind += 20;\nif (BUG(3) && kind == PBFT_COMMIT)"),
            ("my-pbft/pbft.c", "\tcase PBFT_DECIDE:", "case PBFT_PREPARE + 20: case PBFT_COMMIT + 20: {"
             "struct message vote = *message; vote.kind -= 20; receive(node, &vote); break; }\ncase PBFT_DECIDE:")]:
        assert old in Path(path).read_text()
        Path(path).write_text(Path(path).read_text().replace(old, new))


def check():
    commands = make_copies()
    add_bugs()
    for build, _ in commands.values():
        subprocess.run(f"{build} -O0 -DUNDESCRIBED", shell=True, check=True)
    for name, bug, named in [("pbft", 0, None), ("raft", 0, None), ("pbft", 1, "message kind 14"),
                             ("pbft", 3, "commit.extra")]:
        said = synod(*commands[name][1], f"--set=protocol.bug={bug}", "--runs=3")
        warning = re.search(r"warning: .*message_fields.c in a copy\): (.*?) in my-", said, re.S)
        assert "Nothing was found" in said and (warning and warning[1]) == named, said
    Path("votes.yaml").write_text(json.dumps({
        "validators": 10, "workload": "requests", "network": {"latency": {"kind": "exponential", "mean": "10 ms"}},
        "stop": {"items": 200}, "sweep": {"attacks": [[], [{"kind": "withhold", "nodes": [1, 2, 3]}]],
                                          "protocol": ["pbft", {"kind": "my-pbft", "bug": 99}]}}))
    synod("run", "votes.yaml", "--module", "my-pbft.so", "-o", "votes.h5")
    runs = synod("show", "votes.h5", "--json")
    honest, _, original, renamed = map(float, re.findall(r'"latency_mean_s": ([^,]*)', runs))
    print(f"Under `withhold`, PBFT takes {original:.4f} s, and {renamed:.4f} s with renamed votes.")
    assert renamed == original > 1.5 * honest
    check_schedules()
    check_findings(commands)
    print("[  PASSED  ] 4 test(s).")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        if sys.argv[1:] == ["--check"]:
            check()
        else:
            measure(sys.argv[1].split(",") if sys.argv[1:] else ["1"], [int(bug) for bug in sys.argv[2:]])
