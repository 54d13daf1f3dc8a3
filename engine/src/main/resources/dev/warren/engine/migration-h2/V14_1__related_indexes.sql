-- H2 has no partial indexes.
create index task_retry_of on task (retry_of);
create index task_trace on task (trace_parent);
