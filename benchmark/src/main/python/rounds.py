"""The answer of a Python client to the benchmark: see RemoteClient."""


def result_line(count, seconds, latencies):
    ordered = sorted(latencies)
    p50, p99 = (round(1e6 * ordered[int(share * len(ordered))]) for share in (0.5, 0.99))
    return f"result {count} {seconds:.6f} {p50} {p99} 0"
