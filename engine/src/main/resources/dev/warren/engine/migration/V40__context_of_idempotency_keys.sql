-- A hash of what a repeat must share beside its fingerprint: its caller's context, and a map's arguments. Null matches any.
alter table idempotency add column context varchar(64);
