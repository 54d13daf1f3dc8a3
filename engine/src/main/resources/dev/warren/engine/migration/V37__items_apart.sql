-- Whether a part of a group sends its remaining items one by one, because a chunk has ended
-- abnormally. Null counts as false.
alter table task add column items_apart boolean;
