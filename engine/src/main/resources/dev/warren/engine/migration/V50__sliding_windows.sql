-- The recent starts under a rate without a burst, as JSON. They keep each window within the rate.
alter table gate add column starts text;
