"""A Celery worker's application, which Java calls.

It ends with its standard input, and its processes with it: it does not outlive tests that are killed.
"""

import ctypes
import os
import signal
import threading
import time

import kombu
from celery import Celery, current_task, signals

JAVA_QUEUE = os.environ["JAVA_QUEUE"]

app = Celery("worker", broker=os.environ["BROKER"], backend="rpc://")
app.conf.update(
    task_default_queue=os.environ["QUEUE"],
    # The default exchange, and a queue without arguments: Warren takes it as it is.
    task_queues=[
        kombu.Queue(os.environ["QUEUE"], exchange="", routing_key=os.environ["QUEUE"]),
        # Warren's, for steps of chains that go there: known, so that it is not declared otherwise.
        kombu.Queue(JAVA_QUEUE, exchange="", routing_key=JAVA_QUEUE, no_declare=True),
    ],
    worker_prefetch_multiplier=1,
    broker_connection_retry_on_startup=True,
)


@signals.worker_init.connect
def end_with_the_tests(**_):
    def end():
        # Not sys.stdin: this thread would hold its lock, which the forked processes need to close it.
        while os.read(0, 1024):
            pass
        os.kill(os.getpid(), signal.SIGKILL)

    threading.Thread(target=end, daemon=True).start()


@signals.worker_process_init.connect
def end_with_the_worker(**_):
    pr_set_pdeathsig = 1
    ctypes.CDLL(None).prctl(pr_set_pdeathsig, signal.SIGKILL)


# The two functions do to headers what OpenTelemetry's instrumentation of Celery does: inject(headers) before a
# publish, and extract(request) before a task, by getattr.


@signals.task_prerun.connect
def extract(task, **_):
    parent = getattr(task.request, "traceparent", None)
    task.request.update(span=parent and f"{parent[:36]}{os.urandom(8).hex()}-01")


@signals.before_task_publish.connect
def inject(headers, **_):
    span = current_task and getattr(current_task.request, "span", None)
    if span:
        headers["traceparent"] = span


@app.task(name="p.trace", bind=True)
def trace(self):
    return [self.request.traceparent, self.request.span]


@app.task(name="p.tick", bind=True)
def tick(self):
    return [self.request.warren_schedule, self.request.warren_scheduled_for]


@app.task(name="p.add")
def add(a, b):
    return a + b


@app.task(name="p.echo")
def echo(value):
    return value


@app.task(name="p.who", bind=True)
def who(self, seconds):
    """Java's workers have a task of this name, too."""
    time.sleep(seconds)
    return self.request.hostname


@app.task(name="p.fail")
def fail(*args):
    raise ValueError("bad", 42)


@app.task(name="p.odd")
def odd(value):
    if value % 2 == 0:
        raise ValueError(f"{value} is even")
    return value


@app.task(name="p.note")
def note(file, key):
    with open(file, "a") as journal:
        journal.write(f"begin {key} {os.getpid()}\n")
    return key


@app.task(name="p.sleep", track_started=True)
def sleep(file, key, seconds):
    note(file, key)
    time.sleep(seconds)
    return key


@app.task(name="p.sleep_late", acks_late=True, reject_on_worker_lost=True)
def sleep_late(file, key, seconds):
    note(file, key)
    time.sleep(seconds)
    return key


@app.task(name="p.flaky", bind=True, max_retries=3)
def flaky(self):
    if self.request.retries == 0:
        raise self.retry(countdown=1, exc=RuntimeError("once more"))
    return self.request.retries


def write(file, line):
    """Adds a line to a journal, and returns all its lines."""
    with open(file, "a+") as journal:
        journal.write(line)
        journal.seek(0)
        return journal.read().splitlines()


def take_turn(file, number, together):
    """Ends when so many tasks of its journal have begun."""
    write(file, f"+{number}\n")
    end = time.monotonic() + 45
    while sum(line.startswith("+") for line in write(file, "")) < together:
        if time.monotonic() > end:
            raise TimeoutError(f"fewer than {together} tasks have begun")
        time.sleep(0.02)
    time.sleep(0.05)
    write(file, f"-{number}\n")
    return number


@app.task(name="p.turn")
def turn(*args):
    return take_turn(*args)


@app.task(name="p.turn_tracked", track_started=True)
def turn_tracked(*args):
    return take_turn(*args)


@app.task(name="p.turn_again", bind=True)
def turn_again(self, file, number):
    take_turn(file, number, 1)
    if not self.request.retries:
        raise self.retry(countdown=0.5)
    return number


@app.task(name="p.turn_fails")
def turn_fails(file, number):
    take_turn(file, number, 1)
    if write(file, "").count(f"+{number}") == 1:
        raise ValueError("the first attempt")
    return number
