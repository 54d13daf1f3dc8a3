/**
 * Authentication and authorization: API keys, OAuth2 tokens, the console's sessions, scopes, and
 * the refusal of strangers. Of the rest of the producer, it knows only the store of sessions and
 * the problem documents of {@code web}.
 */
@NullMarked
package dev.warren.producer.security;

import org.jspecify.annotations.NullMarked;
