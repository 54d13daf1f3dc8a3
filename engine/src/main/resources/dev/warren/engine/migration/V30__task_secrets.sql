-- Where the arguments of a task have secrets, as its workers have announced it. Views hide these places.
create table task_secret (
  task   varchar(255) primary key,
  places text not null
);
