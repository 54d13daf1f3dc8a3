-- The order in which instances claim the tasks of a queue.
create index task_due on task (queue, coalesce(priority, 0), publish_at) where publish_at is not null;
-- The tasks that an engine runs itself. Other tasks have no entry.
create index task_due_plan on task (publish_at)
  where publish_at is not null and task in ('warren.workflow', 'warren.undo', 'warren.signal');
