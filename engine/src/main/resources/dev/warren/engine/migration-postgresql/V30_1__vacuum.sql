-- Retention deletes these rows with their tasks. By default a table would grow by a fifth before their room is used again.
alter table task_content set (autovacuum_vacuum_scale_factor = 0.05);
alter table task_label set (autovacuum_vacuum_scale_factor = 0.05);
alter table task_step set (autovacuum_vacuum_scale_factor = 0.05);
alter table idempotency set (autovacuum_vacuum_scale_factor = 0.05);
