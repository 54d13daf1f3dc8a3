-- Housekeeping finds the buckets that are full again, without reading those of all keys.
create index gate_full_at on gate (full_at);
