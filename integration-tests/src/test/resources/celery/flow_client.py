"""A Celery client whose tasks take turns. Prints a line for each case."""

import sys
from pathlib import Path

import kombu
from celery import Celery

BROKER, FOLDER = sys.argv[1:]

app = Celery("client", broker=BROKER, backend="rpc://")
INTAKE = kombu.Queue("warren.intake", exchange="", routing_key="warren.intake", no_declare=True)


def store(name, journal, *args, **options):
    headers = {"warren_queue": "python", "warren_options": options}
    return app.send_task(name, [str(Path(FOLDER, journal)), *args], queue=INTAKE, headers=headers)


def outcome(result):
    try:
        return result.get(timeout=60)
    except Exception as error:
        return error


def report(case, results):
    print(case, *[outcome(result) for result in results])


report("order", [store("p.turn", "order", i, 1, key="a", inOrder=True) for i in range(8)])
report("limit", [store("p.turn", "limit", i, 2, key=f"k{i}", limits=["two"]) for i in range(6)])
# The first task ends when the third has begun, so the second call finds its key held.
report("unique", [store("p.turn", "unique", i, 2, unique=key) for i, key in enumerate("aab")])
report("unknown", [store("p.turn", "unknown", 0, 1, limits=["nowhere"])])
report("burst", [store("p.turn_tracked", "burst", i, 3, limits=["slow"]) for i in range(3)])
report("untracked", [store("p.turn", "untracked", i, 1, limits=["slow"]) for i in range(4)])
report("slots", [store("p.turn", "slots", i, 6, key="a") for i in range(6)])
revoked = store("p.turn", "revoked", 0, 1, countdown=3600)
revoked.revoke()
print("revoked", type(outcome(revoked)).__name__)
report("retry", [store("p.turn_again", "retry", 0, limits="one"), store("p.turn", "retry", 1, 1, limits="one")])
report("budget", [store("p.turn_fails", "budget", 0, limits="one", maxRetries=1), store("p.turn", "budget", 1, 1, limits="one")])
