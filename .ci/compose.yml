x-in-ci: &in-ci
  # The engine's builds have no network of their own: Maven fetches through the host's.
  build: { network: host }
  # The containers live too briefly for the optimising compiler to pay.
  environment: { JAVA_TOOL_OPTIONS: "-XX:TieredStopAtLevel=1" }

services:
  producer: *in-ci
  worker: *in-ci
