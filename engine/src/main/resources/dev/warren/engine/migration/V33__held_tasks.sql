-- What a durable task keeps from run to run, as JSON; or null.
alter table task add column durable_state text;

-- Of the code that ran a durable task last, and of each earlier attempt.
alter table task add column application varchar(400);
alter table task add column app_version varchar(400);
alter table task_attempt add column application varchar(400);
alter table task_attempt add column app_version varchar(400);

-- Since when a held task, or an undo that is late or has failed, needs an operator.
alter table task add column repair_since timestamp(6) with time zone;

-- True if a run need not ask for the step, or not in its order.
alter table task_step add column loose boolean;

-- A signal that did not fit its wait, and why.
alter table task_signal add column declined_value text;
alter table task_signal add column reason text;
