-- What run_state waits for: sleep, signal, children or repair; or null.
alter table task add column wait_reason varchar(10);

update task set wait_reason = case
    when run_state like '%,"signal":"%' or run_state like '%,"signals":{"%' then 'signal'
    when run_state like '%,"open":-1%' then 'repair'
    when run_state like '%{"step":null%' or run_state like '%,"children":"%' then 'children'
    else 'sleep' end
where state = 'SCHEDULED' and run_state like '%"waits":{%';

-- How often repairs have started a child; null for the first time.
alter table task_step add column try_number integer;

-- The step in whose code an undo call was made; null outside steps, or if it is unknown.
alter table task_step add column undo_of varchar(400);

-- The choice of a resume: the first step that runs again, or empty to keep later steps; or null.
alter table bulk_operation add column resume_from varchar(400);
