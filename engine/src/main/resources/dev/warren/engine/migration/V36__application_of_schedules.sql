-- The application whose code declares a schedule. A newer build of it that lacks the schedule pauses it.
alter table schedule add column application text;
