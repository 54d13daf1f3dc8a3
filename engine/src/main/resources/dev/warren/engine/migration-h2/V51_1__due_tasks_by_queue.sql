-- As on MySQL: a claim reads the due tasks of one priority and one queue, in their order.
drop index task_due_rank;
create index task_due_rank on task (due_rank desc, queue, publish_at);
