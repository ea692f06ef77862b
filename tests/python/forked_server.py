"""Stands in for the Python of a run, so that the tests import scikit-learn once and not for each run.

The program starts `sh`, which passes its input and output through two named pipes to a fork of the test's own process.
That fork runs synod.serve as it is.
"""
import contextlib
import os
import shutil
import sys
import tempfile
import traceback
from pathlib import Path
from unittest import mock

import synod.serve

SCRIPT = """#!/bin/sh
model=$(realpath "$2")
cd "$(dirname "$0")" && rm -f $$.in $$.out && mkfifo $$.in $$.out || exit 1
echo "$$ $SYNOD_REPORTS $model $OLDPWD" >requests
cat $$.out &
exec cat >$$.in
"""


def serve(folder, number, reports, path, place):
    os.chdir(place)
    os.environ["SYNOD_REPORTS"] = reports
    sys.stdin = open(f"{folder}/{number}.in")
    os.dup2(os.open(f"{folder}/{number}.out", os.O_WRONLY), 1)
    os.dup2(os.open(os.devnull, os.O_WRONLY), 2)
    synod.serve.main(path)


def in_fork(function, *arguments):
    process = os.fork()
    if process == 0:
        try:
            function(*arguments)
        except BaseException:
            traceback.print_exc()
        finally:
            os._exit(0)
    return process


def dispatch(folder):
    with open(f"{folder}/requests") as requests:
        for line in requests:
            in_fork(serve, folder, *line.split())


@contextlib.contextmanager
def forked_server():
    folder = tempfile.mkdtemp(prefix="synod-test-")
    os.mkfifo(f"{folder}/requests")
    Path(folder, "python").write_text(SCRIPT)
    Path(folder, "python").chmod(0o700)
    process = in_fork(dispatch, folder)
    with open(f"{folder}/requests", "w"), mock.patch("sys.executable", f"{folder}/python"):
        yield
    os.waitpid(process, 0)
    shutil.rmtree(folder)
