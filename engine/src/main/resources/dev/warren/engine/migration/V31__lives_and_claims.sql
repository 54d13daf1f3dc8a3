-- Random. It tells this task from an earlier one with its id, and only its messages carry it.
-- Null for a task that an engine without this column has stored.
alter table task add column life bigint;

-- True if runs claim the task although it has no steps.
alter table task add column stepless boolean;

-- The options that have no column of their own, as JSON; or null.
alter table task add column more_options text;

-- Marks that have passed through the intake, until the engine that sent them has seen them.
create table intake_mark (
  id        uuid primary key,
  passed_at timestamp(6) with time zone not null
);
