-- Equal failures, grouped by their fingerprint.
create table error_group (
  fingerprint   varchar(16)  primary key,
  error_type    varchar(300) not null,
  -- without ids, numbers and other values that differ from failure to failure
  error_message varchar(200) not null,
  -- methods on the stack, one a line
  frames        text         not null,
  status        varchar(10)  not null,
  -- when an ignored group is open again, or null
  ignored_until timestamp(6) with time zone,
  first_seen    timestamp(6) with time zone not null,
  last_seen     timestamp(6) with time zone not null
);

create index error_group_last_seen on error_group (last_seen, fingerprint);

-- of a failed task; null for all others
alter table task add column error_fingerprint varchar(16);
