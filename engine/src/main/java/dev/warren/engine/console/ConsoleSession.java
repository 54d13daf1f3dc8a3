package dev.warren.engine.console;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A browser that has signed in to the console.
 *
 * @param id the SHA-256 of the cookie's value, in hex
 * @param caller the name of the API key, or of the token's subject
 * @param keyHash the SHA-256 of the API key in hex; null if the browser showed a token
 * @param scopes the scopes of the token; empty for an API key, whose scopes are in the settings
 */
public record ConsoleSession(
    String id, String caller, @Nullable String keyHash, List<String> scopes, Instant expiresAt) {}
