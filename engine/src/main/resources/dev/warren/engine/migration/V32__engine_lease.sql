-- One row: whose broker may have the store's tasks.
create table engine_lease (
  id          int primary key,
  -- 'rabbitmq' for all engines on RabbitMQ together, or else one broker in a process.
  holder      varchar(100) not null,
  -- The holder's machine, for people.
  host        varchar(255),
  -- Null once the holder has stopped in good order.
  held_until  timestamp(6) with time zone,
  -- 'stopped' or 'lost' while tasks remain that an earlier holder had handed out; else null.
  left_behind varchar(10),
  -- Raised by an engine that stands by, after it has cancelled a task.
  cancels     bigint not null
);

insert into engine_lease (id, holder, cancels) values (1, 'rabbitmq', 0);
