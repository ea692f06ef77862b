"""Measures the CPU time of a call and of all the processes that it starts, within a limit."""
import ctypes
import json
import math
import os
import resource
import signal
import subprocess
import sys
import time
import traceback
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

REPEATS = 3  # the fastest one counts
REPEAT_WITHIN_S = 0.5  # a call is not repeated once it has used this time in total
PR_SET_CHILD_SUBREAPER = 36  # from <linux/prctl.h>

Scenario = dict[str, Any]


def cpu_seconds() -> float:
    """synod does not wait for the Python that serves a user's function, so this process adopts it and waits."""
    try:
        while True:
            os.wait()
    except ChildProcessError:
        children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + children.ru_utime + children.ru_stime


def least_seconds(call: Callable[[], object]) -> float:
    times: list[float] = []
    while len(times) < REPEATS and sum(times) < REPEAT_WITHIN_S:
        before = cpu_seconds()
        call()
        times.append(cpu_seconds() - before)
    return min(times)


@dataclass
class Timer:
    """Times are in seconds. Infinity means that the call has exceeded the limit, and NaN that it has failed."""

    synod: Path
    limit_s: int
    n_failures: int = 0

    def limited(self, measure: Callable[[], float]) -> float:
        """Measures in a copy of this process, in which the kernel ends each program that exceeds the limit."""
        reader, writer = os.pipe()
        sys.stdout.flush()
        child = os.fork()
        if child == 0:
            try:
                os.write(writer, str(self.in_child(measure)).encode())
            finally:
                os._exit(0)
        os.close(writer)
        with open(reader) as answer:
            text = answer.read()
        is_killed = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) == -signal.SIGKILL
        seconds = math.inf if is_killed else float(text or "nan")
        self.n_failures += math.isnan(seconds)
        return seconds

    def in_child(self, measure: Callable[[], float]) -> float:
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
        resource.setrlimit(resource.RLIMIT_CPU, (self.limit_s, self.limit_s))
        try:
            return measure()
        except subprocess.CalledProcessError as error:
            if error.returncode == -signal.SIGKILL:
                return math.inf
            print(error.stderr or error, file=sys.stderr, flush=True)
        except Exception:
            traceback.print_exc()
        return math.nan

    def call(self, call: Callable[[], object]) -> float:
        return self.limited(lambda: least_seconds(call))

    def command(self, name: str, scenario: Scenario | str) -> list[str]:
        """A text is the name of a shipped scenario."""
        if not isinstance(scenario, str):
            Path("timed.yaml").write_text(json.dumps({"replications": 1, **scenario}))
            scenario = "timed.yaml"
        return [str(self.synod), name, scenario, "--quiet"]

    def accepts(self, scenario: Scenario) -> bool:
        return subprocess.run(self.command("check", scenario), capture_output=True, check=False).returncode == 0

    def run(self, scenario: Scenario | str) -> float:
        """Times the whole command `synod run` on one thread."""
        command = [*self.command("run", scenario), "--jobs", "1"]
        return self.call(lambda: subprocess.run(command, capture_output=True, text=True, check=True))

    def listed(self, sort: str) -> list[dict[str, Any]]:
        return list(json.loads(subprocess.check_output([self.synod, "list", sort, "--json"]))[sort])
