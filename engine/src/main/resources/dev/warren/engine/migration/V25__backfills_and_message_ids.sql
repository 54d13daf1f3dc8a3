-- Finds the past ticks that wait for their turn.
create index schedule_run_waiting on schedule_run (outcome, kind, schedule_id);

-- The id that the task's caller chose, if it is not the text of the column id.
alter table observed_task add column message_id varchar(300);
