"""CPython's Pool(2) and Queue(100) under the loads of LocalLoads.java. Prints `load<TAB>rate` for each."""

import statistics
import time
from collections import namedtuple
from multiprocessing import Pool, Process, Queue

Order = namedtuple("Order", "id customer price")


def square(x):
    return x * x


def echo(data):
    return data


def shout(text):
    return text.upper()


def discount(order):
    return Order(order.id, order.customer, order.price * 0.9)


def rest(micros):
    if micros:
        time.sleep(micros / 1e6)
    return micros


def fill(queue, n):
    for i in range(n):
        queue.put(i)


def through_queue(n):
    queue = Queue(100)
    child = Process(target=fill, args=(queue, n))
    child.start()
    for _ in range(n):
        queue.get()
    child.join()


def report(load, n, work):
    rates = []
    for _ in range(6):
        began = time.perf_counter()
        work(n)
        rates.append(n / (time.perf_counter() - began))
    print(f"{load}\t{statistics.median(rates[3:])}", flush=True)


def main():
    block = bytes(512_000)
    with Pool(2) as pool:
        report("`apply`", 3_000, lambda n: [pool.apply(square, (i,)) for i in range(n)])
        report("`applyAsync`", 20_000, lambda n: [r.get() for r in [pool.apply_async(square, (i,)) for i in range(n)]])
        report("`imap`", 20_000, lambda n: list(pool.imap(square, range(n))))
        report("`map` of numbers", 1_000_000, lambda n: pool.map(square, range(n)))
        report("`map` of strings", 200_000, lambda n: pool.map(shout, [f"customer {i}" for i in range(n)]))
        report("`map` of records", 100_000, lambda n: pool.map(discount, [Order(i, f"customer {i}", i / 4) for i in range(n)]))
        report("`map` of 512 kB blocks", 200, lambda n: pool.map(echo, [block[:-1] + b"x" for _ in range(n)], 1))
        report("`map` of uneven durations", 400, lambda n: pool.map(rest, [10_000 if i >= n - n // 10 else 0 for i in range(n)]))
    report("a queue of 100", 20_000, through_queue)


if __name__ == "__main__":
    main()
