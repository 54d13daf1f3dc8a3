-- Browsers that have signed in to the console.
create table console_session (
  -- the SHA-256 of the cookie's value, in hex
  id         varchar(64)  primary key,
  -- the name of the API key or of the token's subject
  caller     varchar(500) not null,
  -- the SHA-256 of the API key, whose scopes are in the settings; null for a token
  key_hash   varchar(64),
  -- of a token, separated by commas; empty for an API key
  scopes     varchar(200) not null,
  expires_at timestamp(6) with time zone not null
);

create index console_session_expires on console_session (expires_at);
