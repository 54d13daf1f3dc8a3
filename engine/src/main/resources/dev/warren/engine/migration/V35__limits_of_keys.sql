-- The numbers that one key has in place of its limit's part for each key.
create table key_limit (
  limit_name varchar(100) not null references flow_limit (name) on delete cascade,
  limit_key  varchar(400) not null,
  definition text         not null,
  primary key (limit_name, limit_key)
);
