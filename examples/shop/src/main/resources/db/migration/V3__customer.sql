alter table purchase add column customer varchar(200);
