"""Celery as a side of `benchmark/run throughput`: `worker --queue=Q --slots=N`, or `client`.

The client reads lines `queue window milliseconds` and answers each with
`result tasks seconds p50 p99 0`, latencies in microseconds. It does not wait for publisher
confirms, because Celery would wait for each message.
"""

import collections
import os
import sys
import time

from celery import Celery

from rounds import result_line

ARGUMENT = "x" * 186

app = Celery("bench", broker=os.environ["WARREN_BROKER"], backend="rpc://")
app.conf.update(
    task_acks_late=True,
    result_persistent=True,
    worker_prefetch_multiplier=250,
    worker_enable_remote_control=False,
)


@app.task(name="bench.ignore")
def ignore(text):
    return 1


def measure(queue, window, seconds):
    waiting = collections.deque()
    taken = []
    began = now = time.perf_counter()
    while waiting or now - began < seconds:
        if len(waiting) < window and now - began < seconds:
            waiting.append((now, ignore.apply_async((ARGUMENT,), queue=queue)))
        else:
            called, result = waiting.popleft()
            result.get(timeout=60)
            taken.append(time.perf_counter() - called)
        now = time.perf_counter()
    return result_line(len(taken), now - began, taken)


def work(arguments):
    options = dict(argument[2:].split("=", 1) for argument in arguments)
    quiet = ["--without-gossip", "--without-mingle", "--without-heartbeat"]
    app.worker_main(["worker", "-Q", options["queue"], "-c", options["slots"], *quiet])


def call():
    for line in sys.stdin:
        queue, window, millis = line.split()
        print(measure(queue, int(window), int(millis) / 1000), flush=True)


if __name__ == "__main__":
    if sys.argv[1] == "worker":
        work(sys.argv[2:])
    else:
        call()
