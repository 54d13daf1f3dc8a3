-- The producers that use this database. Each one reports itself.
create table producer_instance (
  id         uuid         primary key,
  version    varchar(100) not null,
  host       varchar(300) not null,
  started_at timestamp(6) with time zone not null,
  seen_at    timestamp(6) with time zone not null
);
