"""A Celery client that stores its tasks. Prints a line for each case."""

import sys

import kombu
from celery import Celery

BROKER, TAG = sys.argv[1:]

app = Celery("client", broker=BROKER, backend="rpc://")
INTAKE = kombu.Queue("warren.intake", exchange="", routing_key="warren.intake", no_declare=True)


def store(name, args, queue, more=None, **options):
    headers = {"warren_queue": queue, **(more or {})}
    return app.send_task(name, args, queue=INTAKE, headers=headers, **options)


def failure(result):
    try:
        result.get(timeout=60)
    except Exception as error:
        return error
    return None


print("java", store("s.count", [TAG], "tasks").get(timeout=60))
print("python", store("p.add", [1, 2], "python").get(timeout=60))
print("error", "ValueError" if isinstance(failure(store("p.odd", [2], "python")), ValueError) else "other")
print("named", store("s.count", [TAG], "tasks", task_id="order-" + TAG).get(timeout=60))
OPTIONS = {"warren_options": {"maxRetries": 2, "labels": {"from": TAG}}}
print("retried", store("s.fail", ["fail" + TAG, 2], "tasks", OPTIONS).get(timeout=60))
print("unknown", str(failure(store("s.count", [TAG], "nowhere")))[:14])
print("chain", str(failure(store("s.count", [TAG], "tasks", link=app.signature("p.add"))))[:20])
