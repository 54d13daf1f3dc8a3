# For an engine whose builds have no network of their own: Maven fetches through the host's.
services:
  producer:
    build: { network: host }
  worker:
    build: { network: host }
