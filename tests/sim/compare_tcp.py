#!/usr/bin/env python3
"""Compares the model of connections with Linux's TCP: compare_tcp.py TCP_REPLAY [steady|slow-start], as root.

Two network namespaces of this process have a TUN device each, and a relay delays the packets between them. Neither has
another interface, and both end with the process. Each case sends messages over real sockets. The program TCP_REPLAY
(tcp_replay.c) then sends messages of the same sizes at the same times in the model, or in the same turns. Prints the
mean delays as a table, or the medians in slow start. Fails if a pair differs by more than 15 %, or 20 % in slow start.

The model's TCP window is the one that the real receiver announces, and large messages are measured after the slow
start. `slow-start` sends blocks of 50 kB, 250 kB and 1 MB on new connections, after idle times of 1 s and 4 s, and
after pauses in which only votes are sent.
"""
import collections
import contextlib
import ctypes
import fcntl
import os
import random
import select
import signal
import socket
import statistics
import struct
import subprocess
import sys
import threading
import time

ADDRESSES = ("10.0.0.1", "10.0.0.2")
CLONE_NEWNET, TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x40000000, 0x400454CA, 0x1, 0x1000
SND_WND_OFFSET = 228  # of tcpi_snd_wnd in struct tcp_info
UNLIMITED = 2**63 - 1
TOLERANCE, SLOW_START_TOLERANCE = 0.15, 0.2
VOTE_BYTES = 100
libc = ctypes.CDLL(None, use_errno=True)


def checked(result):
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def make_namespace(address):
    """Returns the descriptors of a new namespace and of its device."""
    checked(libc.unshare(CLONE_NEWNET))
    device = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", b"tun0", IFF_TUN | IFF_NO_PI))
    subprocess.run(["ip", "address", "add", address + "/24", "dev", "tun0"], check=True)
    subprocess.run(["ip", "link", "set", "tun0", "txqueuelen", "20000", "up"], check=True)
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY), device


def relay(devices, one_way_s, loss):
    """Passes packets on after the delay. Loses only those of the first device."""
    under_way, draws, parent = collections.deque(), random.Random(1), os.getppid()
    while os.getppid() == parent:
        wait_s = max(under_way[0][0] - time.monotonic(), 0) if under_way else 1
        for device in select.select(devices, [], [], wait_s)[0]:
            packet = os.read(device, 2048)
            if device != devices[0] or draws.random() >= loss:
                under_way.append((time.monotonic() + one_way_s, devices[device == devices[0]], packet))
        while under_way and under_way[0][0] <= time.monotonic():
            os.write(*under_way.popleft()[1:])


class Network:
    def __init__(self):
        self.namespaces, self.devices = zip(*map(make_namespace, ADDRESSES))

    @contextlib.contextmanager
    def delayed(self, round_trip_s, loss):
        child = os.fork()
        if child == 0:
            try:
                relay(self.devices, round_trip_s / 2, loss)
            finally:
                os._exit(0)
        try:
            yield
        finally:
            os.kill(child, signal.SIGKILL)
            os.waitpid(child, 0)

    def socket(self, side, nagle):
        checked(libc.setns(self.namespaces[side], CLONE_NEWNET))
        made = socket.socket()
        made.setsockopt(socket.IPPROTO_TCP, socket.TCP_CONGESTION, b"reno")  # every kernel has it
        made.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, not nagle)
        made.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))  # no packets in later cases
        return made

    def connect(self, side, nagle, buffer_bytes=None):
        """Returns a sender at this side, and its receiver at the other."""
        sender = self.socket(side, nagle)
        with self.socket(1 - side, nagle) as listener:
            if buffer_bytes is not None:
                listener.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, buffer_bytes)
                sender.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4_000_000)
            listener.bind((ADDRESSES[1 - side], 0))
            listener.listen()
            sender.connect(listener.getsockname())
            return sender, listener.accept()[0]


def receive(receiver, size):
    """Returns the time at which a whole message has arrived."""
    while size > 0:
        part = receiver.recv(min(size, 1 << 18))
        if not part:
            raise ConnectionError("the connection has ended")
        size -= len(part)
    return time.monotonic()


def in_background(function, *arguments):
    thread = threading.Thread(target=function, args=arguments, daemon=True)
    thread.start()
    return thread


# The cases return the times of sending, the times of arrival and the window.

def stream(network, round_trip_s, nagle, size, per_round_trip, n):
    """A Poisson process."""
    sender, receiver = network.connect(0, nagle)
    sent, arrived, draws = [], [], random.Random(2)
    thread = in_background(lambda: arrived.extend(receive(receiver, size) for _ in range(n)))
    for _ in range(n):
        time.sleep(draws.expovariate(per_round_trip / round_trip_s))
        sent.append(time.monotonic())
        sender.sendall(bytes(size))
    thread.join()
    return sent, arrived, UNLIMITED


def rounds(network, round_trip_s, nagle, size, n):
    """Two primaries of Narwhal. Each sends a header, a vote and a certificate in turn, when the other's previous
    message has arrived. Each direction has a connection, on which the receiver answers each message with "Ack"."""
    pairs = [network.connect(side, nagle) for side in (0, 1)]
    sent, arrived = ([], []), ([], [])

    def primary(side):
        sender, receiver = pairs[side][0], pairs[1 - side][1]
        for _ in range(n):
            sent[side].append(time.monotonic())
            sender.sendall(bytes(size))
            arrived[side].append(receive(receiver, size))
            receiver.sendall(b"Ack")

    for thread in [in_background(primary, side) for side in (0, 1)]:
        thread.join()
    return sent[0], arrived[1], UNLIMITED


def large(network, round_trip_s, nagle, size, buffer_bytes, n):
    """One message at a time, after two that end the slow start. The window is the one that the receiver announces."""
    sender, receiver = network.connect(0, nagle, buffer_bytes)
    sent, arrived = [], []
    for _ in range(2 + n):
        sent.append(time.monotonic())
        thread = in_background(sender.sendall, bytes(size))
        arrived.append(receive(receiver, size))
        thread.join()
        time.sleep(round_trip_s)
    info = sender.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 256)
    return sent[2:], arrived[2:], struct.unpack_from("I", info, SND_WND_OFFSET)[0]


def cases(round_trip_s):
    """Yields the name, the function, Nagle, the size, the loss and further arguments."""
    scale = 1 if round_trip_s > 0.1 else 4
    for nagle in (False, True):
        mode = "Nagle" if nagle else "TCP_NODELAY"
        yield f"100 B, {mode}", stream, nagle, 100, 0, (3, 100 * scale)
        yield f"Narwhal's rounds, {mode}", rounds, nagle, 200, 0, (30 * scale,)
    yield "500 B, 10 a round trip, Nagle", stream, True, 500, 0, (10, 400 * scale)
    for buffer_bytes in (64_000, 256_000):
        yield f"2 MB, buffer of {buffer_bytes // 1000} kB", large, False, 2_000_000, 0, (buffer_bytes, 2 * scale)
    yield "100 B, TCP_NODELAY, 2 % loss", stream, False, 100, 0.02, (3, 400 * scale)


def model_delays_s(replay, round_trip_s, messages, nagle=False, slow_start=False, window=UNLIMITED, loss=0, n_turns=0):
    """`messages` has the time and the size of each."""
    lines = [f"{round(round_trip_s / 2 * 1e9)} {int(nagle)} {int(slow_start)} {window} {loss} {n_turns}"]
    lines += [f"{round((at - messages[0][0]) * 1e9)} {size}" for at, size in messages]
    done = subprocess.run([replay], input="\n".join(lines), capture_output=True, text=True, check=True)
    return [int(line) / 1e9 for line in done.stdout.split()]


def model_s(replay, round_trip_s, nagle, window, loss, size, sent, in_turns):
    """With loss, the messages are repeated a hundred times, so that the model's mean has little noise."""
    period_s = sent[-1] - sent[0] + round_trip_s
    times = sent[:1] if in_turns else sent
    messages = [(at + i * period_s, size) for i in range(100 if loss > 0 else 1) for at in times]
    return statistics.mean(model_delays_s(replay, round_trip_s, messages, nagle, False, window, loss,
                                          len(sent) * in_turns))


# The two comparisons yield a round trip, a name, and the real and the simulated delay.

def steady(network, replay):
    for round_trip_s in (0.02, 0.2):
        for name, case, nagle, size, loss, arguments in cases(round_trip_s):
            with network.delayed(round_trip_s, loss):
                sent, arrived, window = case(network, round_trip_s, nagle, size, *arguments)
            name += "" if window == UNLIMITED else f" (window {window // 1000} kB)"
            yield (round_trip_s, name, (sum(arrived) - sum(sent)) / len(sent),
                   model_s(replay, round_trip_s, nagle, window, loss, size, sent, case is rounds))


def blocks(network, size, pause_s, vote_every_s):
    """A leader sends a block on a new connection, and three more, each after a pause. It may send votes in the pauses.
    Returns all messages, and the delays of the blocks."""
    sender, receiver = network.connect(0, False)
    messages, delays_s = [], []
    for turn in range(4):
        end = time.monotonic() + (pause_s if turn > 0 else 0)
        while vote_every_s is not None and time.monotonic() + 2 * vote_every_s < end:
            messages.append((time.monotonic(), VOTE_BYTES))
            sender.sendall(bytes(VOTE_BYTES))
            receive(receiver, VOTE_BYTES)
            time.sleep(max(messages[-1][0] + vote_every_s - time.monotonic(), 0))
        time.sleep(max(end - time.monotonic(), 0))
        messages.append((time.monotonic(), size))
        thread = in_background(sender.sendall, bytes(size))
        delays_s.append(receive(receiver, size) - messages[-1][0])
        thread.join()
    return messages, delays_s


def slow_start(network, replay):
    for round_trip_s in (0.08, 0.2):
        for size in (50_000, 250_000, 1_000_000):
            for pause_s, vote_every_s in ((1, None), (4, None), (2, 0.15)):
                with network.delayed(round_trip_s, 0):
                    messages, real_s = blocks(network, size, pause_s, vote_every_s)
                delays_s = model_delays_s(replay, round_trip_s, messages, slow_start=True)
                simulated_s = [delay_s for delay_s, message in zip(delays_s, messages) if message[1] == size]
                if pause_s == 1:
                    yield round_trip_s, f"{size // 1000} kB on a new connection", real_s[0], simulated_s[0]
                name = f"{size // 1000} kB after {pause_s} s" + (" idle" if vote_every_s is None else " with votes")
                yield round_trip_s, name, statistics.median(real_s[1:]), statistics.median(simulated_s[1:])


COMPARISONS = {"steady": (steady, TOLERANCE), "slow-start": (slow_start, SLOW_START_TOLERANCE)}


def main(replay, *names):
    if not set(names) <= set(COMPARISONS):
        sys.exit(f"compare_tcp.py compares {' and '.join(COMPARISONS)}, got {' '.join(names)}")
    try:
        os.nice(-15)  # other processes would delay the packets
        with contextlib.suppress(PermissionError):
            os.sched_setscheduler(0, os.SCHED_RR, os.sched_param(1))
        network = Network()
    except OSError as error:
        sys.exit(f"compare_tcp.py needs root, network namespaces, /dev/net/tun and the program `ip`: {error}")
    print("| round trip | messages | Linux, ms | model, ms | error |\n|---|---|---|---|---|")
    n_missed = 0
    for compare, tolerance in (COMPARISONS[name] for name in names or COMPARISONS):
        for round_trip_s, name, real_s, simulated_s in compare(network, replay):
            error = simulated_s / real_s - 1
            n_missed += abs(error) > tolerance
            print(f"| {round_trip_s * 1e3:.0f} ms | {name} | {real_s * 1e3:.1f} | {simulated_s * 1e3:.1f} | "
                  f"{error * 100:+.0f} % |", flush=True)
    if n_missed > 0:
        sys.exit(f"the model differs from Linux by more than the tolerance in {n_missed} of these rows")


if __name__ == "__main__":
    main(*sys.argv[1:])
