-- The call that follows a final failure, as JSON; or null.
alter table task add column on_failure text;
