-- What callers have changed, and did not submit. Ids begin with the time of the change.
create table audit (
  id         uuid         primary key,
  changed_at timestamp(6) with time zone not null,
  caller     varchar(500) not null,
  action     varchar(50)  not null,
  subject    varchar(500) not null,
  parameters varchar(500) not null,
  -- how many tasks, groups or messages
  changed    bigint       not null,
  -- the HTTP status of the answer
  status     integer      not null
);

create index audit_caller on audit (caller, id);
create index audit_action on audit (action, id);
