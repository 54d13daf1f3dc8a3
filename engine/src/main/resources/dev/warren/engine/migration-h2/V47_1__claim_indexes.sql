-- H2 has no partial index. An ordinary task keeps null here, so only its insert writes the index.
-- It has no "in", which H2 would bind to the session that runs this migration.
alter table task add column due_rank integer generated always as (case
  when publish_at is null then null
  when task = 'warren.workflow' then -1
  when task = 'warren.undo' then -1
  when task = 'warren.signal' then -1
  when priority > 0 then priority end);
create index task_due_rank on task (due_rank);
