-- Up to 6e656701, an undo call or a retry's call waited behind the key that its relative had stopped.
-- The admission judges these children anew.
insert into turn_request (task_id, kind, due_at)
select waiting.task_id, 'REVIEW', timestamp with time zone '1970-01-01 00:00:00+00'
from lane
  join task failed on failed.id = lane.holder and failed.state = 'FAILED'
  join turn holding on holding.task_id = failed.id and holding.ordering = 'STRICT'
  join turn waiting on waiting.waits_in = lane.id
  join task child on child.id = waiting.task_id
where child.parent_id is not null and child.group_id is null
order by waiting.seq;
