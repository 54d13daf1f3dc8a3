alter table purchase add column delivery varchar(100);
alter table purchase add column status varchar(20);
