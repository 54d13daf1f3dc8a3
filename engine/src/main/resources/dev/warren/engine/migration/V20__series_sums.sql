-- true once a row of the next longer step has these counts, too. Steps are 5, 30, 300 and 3600 seconds.
alter table task_series add column summed boolean default false not null;

drop index task_series_bucket;
create index task_series_bucket on task_series (step, summed, bucket);
