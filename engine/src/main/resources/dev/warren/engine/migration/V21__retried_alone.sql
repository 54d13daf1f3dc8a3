-- Until now, only bulk operations marked the tasks that they retried.
update task set retried_as = (select later.id from task later where later.retry_of = task.id limit 1)
where retried_as is null and id in (select retry_of from task where retry_of is not null);
