-- The caller's span, as the header traceparent of W3C's Trace Context; null without a trace.
alter table task add column trace_parent varchar(55);
