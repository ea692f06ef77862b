"""Reads and alters result files without synod."""
import ctypes
import ctypes.util
import re
import sys
from pathlib import Path

try:
    import h5py
except ImportError:
    print("NOT TRIED, for want of h5py")
    sys.exit(77)

SEAL_BYTES = 512


class Digest(ctypes.Structure):
    _fields_ = [("low", ctypes.c_uint64), ("high", ctypes.c_uint64)]


XXH3 = ctypes.CDLL(ctypes.util.find_library("xxhash")).XXH3_128bits
XXH3.restype, XXH3.argtypes = Digest, [ctypes.c_char_p, ctypes.c_size_t]


def tables_of(path):
    with h5py.File(path, "r") as file:
        return {name: file[name][:] for name in file if name != "scenario"}


def altered(source, target, change):
    """Copies a result, lets `change` alter the open copy, and gives this a valid seal."""
    Path(target).write_bytes(Path(source).read_bytes())
    with h5py.File(target, "r+") as file:
        change(file)
    content = Path(target).read_bytes()
    body = content[SEAL_BYTES:]
    digest = XXH3(body, len(body))
    lines = b"bytes %d\nxxh3-128 %016x%016x" % (len(body), digest.high, digest.low)
    seal = re.sub(rb"bytes \d+\nxxh3-128 \w+", lines, content[:SEAL_BYTES].rstrip(b"\0"))
    Path(target).write_bytes(seal.ljust(SEAL_BYTES, b"\0") + body)


def with_cell(source, target, table, row, column, value):
    def change(file):
        file[table][row, column] = value
    altered(source, target, change)
