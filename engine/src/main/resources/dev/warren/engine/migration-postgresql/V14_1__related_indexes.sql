create index task_retry_of on task (retry_of) where retry_of is not null;
create index task_trace on task (trace_parent) where trace_parent is not null;
