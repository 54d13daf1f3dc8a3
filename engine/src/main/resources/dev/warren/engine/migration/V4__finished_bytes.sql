-- What a finished task keeps for its caller, in bytes: arguments; result and trace. Both are 0 once that is removed.
-- Of tasks that are older than these columns the size is not known; they count as small.
alter table task add column content_bytes bigint default 4 not null;
alter table task add column result_bytes bigint default 0 not null;
