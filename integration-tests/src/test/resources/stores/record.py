#!/usr/bin/env python3
"""Records a store as a release of Warren leaves it, for ReleasedStoresTest.

    record.py RELEASE CHECKOUT AMQP_URI [DATABASE_URL]

RELEASE         names the files, for instance 90ec123
CHECKOUT        a checkout of that commit after `mvn package -DskipTests`
AMQP_URI        an empty virtual host, for instance amqp://guest:guest@127.0.0.1:5672
DATABASE_URL    an empty database, as postgresql://user@127.0.0.1:5432/name, which needs pg_dump. The
                schemes mysql and mariadb need MySQL's mysqldump, and ?sslMode=disable for a server without
                TLS. Without a URL, the store is H2

Runs the release's producer and demo worker, fills the store over REST and kills both. Writes two
files beside this script: the database's own dump, and what the producer has answered.
"""
import glob
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.parse
import urllib.request
import zipfile

RELEASE, CHECKOUT, BROKER = sys.argv[1:4]
DATABASE = urllib.parse.urlparse(sys.argv[4] if len(sys.argv) > 4 else "h2:")
NAME = os.path.join(os.path.dirname(__file__), f"{RELEASE}-{DATABASE.scheme}")
PRODUCER = f"{CHECKOUT}/producer/target/warren-producer-app.jar"
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
H2 = ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE"
# The worker serves the first queue only. The last one is full, so its tasks stay in the outbox.
BUSY, IDLE, FULL = "released-busy", "released-idle", "released-full"
SHARED = [f"--spring.rabbitmq.addresses={BROKER}", f"--warren.default-queue={BUSY}"] + [
    f"--warren.queues.{queue}.max-length={most}" for queue, most in ((BUSY, 100), (IDLE, 100), (FULL, 1))]

with socket.socket() as free:
    free.bind(("127.0.0.1", 0))
    PORT = free.getsockname()[1]
reads, requests = [], []


def call(method, path, body=None, key=None):
    headers = {"Content-Type": "application/json", **({"Idempotency-Key": key} if key else {})}
    data = None if body is None else body.encode()
    request = urllib.request.Request(f"http://127.0.0.1:{PORT}/api/v1{path}", data, headers, method=method)
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as answer:
        return json.load(answer)


def until(what, action):
    end = time.time() + 180
    while time.time() < end:
        try:
            if found := action():
                return found
        except OSError as error:
            if isinstance(error, urllib.error.HTTPError) and error.code != 503:
                sys.exit(f"{what}: {error.read().decode()}")
        time.sleep(0.3)
    sys.exit(f"waited in vain for: {what}")


def submit(where, state, **fields):
    body, key = json.dumps(fields), f"key-{len(requests)}"
    path = f"{where}/{until(body, lambda: call('POST', where, body, key))['id']}"
    if state:
        until(f"{body} is {state}", lambda: call("GET", path)["state"] == state)
    requests.append({"path": where, "key": key, "body": body, "id": path.split("/")[2]})
    reads.extend([path, path + ("/attempts" if where == "/tasks" else "/results")])
    return path


def task(state, name, *args, queue=BUSY, **options):
    return submit("/tasks", state, task=name, args=args, queue=queue, options=options)


def group(state, name, items, queue=BUSY):
    return submit("/groups", state, task=name, queue=queue, chunkSize=2, items=items)


def fill():
    routes = until("the producer", lambda: call("GET", "/openapi"))["paths"]
    task("SUCCEEDED", "text.word_count", "caf\u00e9 \u0451\u0436 \U0001f407 it's", timeLimit=50, softTimeLimit=40)
    failed = task("FAILED", "demo.fail", "order 17 is missing", maxRetries=1)
    task("FAILED", "demo.fail", "order 18 is missing")
    task("EXPIRED", "text.word_count", "too late", countdown=1, expires=1.001, queue=BUSY)
    task("SCHEDULED", "text.word_count", "tomorrow", countdown=86400)
    task("QUEUED", "text.word_count", "on the broker", queue=IDLE, priority=3)
    call("DELETE", task("QUEUED", "text.word_count", "cancelled", queue=IDLE))
    group("SUCCEEDED", "text.word_count", ["a", "a b", "a b c"])
    group("FAILED", "demo.sleep", [0, -1, 0])
    call("DELETE", group("RUNNING", "text.word_count", ["never", "ever"], IDLE))
    waiting = group("RUNNING", "text.word_count", ["waits", "in the", "outbox", "of the store", "too"], FULL)
    again = "/tasks/" + call("POST", failed + "/retry")["id"]
    until("the retry fails", lambda: call("GET", again)["state"] == "FAILED")
    reads.extend([again, "/groups", "/tasks?group=" + waiting.split("/")[2], "/tasks?state=SUCCEEDED,REVOKED"])
    if "/api/v1/schedules/{id}" in routes:
        fill_operations(failed)
    task("STARTED", "demo.sleep", 15)
    task("RETRYING", "demo.fail", "tries again", maxRetries=3)


def fill_operations(failed):
    labelled = task("SUCCEEDED", "text.word_count", "labelled", labels={"customer": "4711"})
    schedule = {"when": [{"cron": "0 2 29 2 *"}], "zone": "Europe/Berlin", "task": "text.word_count", "args": ["${tick}"]}
    call("PUT", "/schedules/leap-day", json.dumps(schedule))
    run = "/tasks/" + call("POST", "/schedules/leap-day/run")["id"]
    until("the schedule's task", lambda: call("GET", run)["state"] == "SUCCEEDED")
    call("POST", f"/queues/{IDLE}/pause", json.dumps({"reason": "upgrade"}))
    error = call("GET", "/errors")["errors"][0]["fingerprint"]
    call("POST", f"/errors/{error}/ignore", "{}")
    order = {"action": "cancel", "filter": "state:scheduled task:nothing"}
    call("POST", "/bulk", json.dumps({**order, "token": call("POST", "/bulk", json.dumps({**order, "dryRun": True}))["token"]}))
    until("the bulk operation", lambda: call("GET", "/bulk")["operations"][0]["state"].upper() == "DONE")
    until("the audit", lambda: any(one["action"].startswith("bulk") for one in call("GET", "/audit")["changes"]))
    time.sleep(6)  # the counts for charts are written every 5 s
    reads.extend(["/audit", "/bulk", "/errors?task=demo.fail", labelled + "/arguments", "/tasks?q=label.customer:4711",
                  failed + "/log", "/schedules/leap-day", "/schedules/leap-day/runs", run])


def dump(folder):
    if DATABASE.scheme == "postgresql":
        text = subprocess.check_output(["pg_dump", "--inserts", "--no-owner", "--no-privileges", DATABASE.geturl()],
                                       text=True, env={**os.environ, "PGTZ": "UTC"})
    elif DATABASE.scheme != "h2":
        text = subprocess.check_output(
            ["mysqldump", "--hex-blob", "--skip-extended-insert", "--column-statistics=0", "--default-character-set=utf8mb4",
             f"--host={DATABASE.hostname}", f"--port={DATABASE.port}", f"--user={DATABASE.username}", DATABASE.path[1:]], text=True)
    else:
        with zipfile.ZipFile(PRODUCER) as jar:
            h2 = jar.extract(next(name for name in jar.namelist() if "/h2-" in name), folder)
        subprocess.check_call(JAVA + ["-cp", h2, "org.h2.tools.Script", "-url", f"jdbc:h2:file:{folder}/producer{H2}",
                                      "-user", "", "-script", f"{folder}/dump.sql", "-options", "NOPASSWORDS", "NOSETTINGS"])
        with open(f"{folder}/dump.sql", encoding="utf-8") as file:
            text = file.read()
    # Without comments, empty lines, the user, and commands that only psql knows.
    return re.sub(r"(?m)^(--.*|\\(un)?restrict .*|CREATE USER .*|)\n", "", text)


def main(folder):
    worker = glob.glob(f"{CHECKOUT}/examples/demo-worker/target/warren-demo-worker.jar") or [
        f"{CHECKOUT}/worker/target/warren-worker-app.jar"]
    database = []
    if DATABASE.scheme != "h2":
        database = [f"--spring.datasource.url=jdbc:{DATABASE.scheme}://{DATABASE.hostname}:{DATABASE.port}{DATABASE.path}?{DATABASE.query}",
                    f"--spring.datasource.username={DATABASE.username}"]
    commands = [["-jar", PRODUCER, "--server.address=127.0.0.1", f"--server.port={PORT}", "--management.server.port=0",
                 f"--warren.producer.data={folder}", "--warren.producer.trust-localhost=true"] + database,
                ["-jar", worker[0], "--warren.worker.name=released", f"--warren.worker.queues={BUSY}",
                 "--warren.worker.concurrency=2"]]
    processes = [subprocess.Popen(JAVA + command + SHARED, cwd=folder, stdout=subprocess.DEVNULL,
                                  env={**os.environ, "TZ": "UTC", "HOSTNAME": "released"}) for command in commands]
    try:
        fill()
        processes[1].kill()  # with a task that runs
        time.sleep(3)  # the last retry is published by then
        answers = {path: call("GET", path) for path in reads}
    finally:
        for process in processes:
            process.kill()
            process.wait()
    at = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    with open(NAME + ".sql", "w", encoding="utf-8") as file:
        file.write(dump(folder))
    with open(NAME + ".json", "w", encoding="utf-8") as file:
        lines = ",\n".join(f"{json.dumps(path)}: {json.dumps(answer)}" for path, answer in answers.items())
        file.write(f'{{"at": "{at}",\n"requests": {json.dumps(requests)},\n"answers": {{\n{lines}\n}}}}\n')


with tempfile.TemporaryDirectory() as temporary:
    main(temporary)
