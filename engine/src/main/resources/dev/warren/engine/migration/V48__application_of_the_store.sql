-- The application whose engine has used the store first: its name, its package, and the schema of its own tables.
-- Each is empty if it is unknown, and all are null before that.
alter table store_identity add column application_name text;
alter table store_identity add column application_package text;
alter table store_identity add column application_schema text;
