package dev.warren.producer.security;

import dev.warren.engine.console.ConsoleSessions;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.producer.web.ProblemException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.util.ConcurrentLruCache;

/**
 * The sessions of browsers that have signed in to the console. Thread-safe; blocks for the
 * database, and throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 *
 * <p>S1 The database has only the SHA-256 of a cookie's value, so that a copy of it admits nobody.
 * S2 A session of an API key ends when the settings no longer have the key, and has the scopes that
 * the settings give it. S3 Another producer may accept a closed session for {@link #REREAD} more.
 */
public final class Sessions {

  /** How long a session lasts. A token's session ends with the token, if that is earlier. */
  static final Duration LIFETIME = Duration.ofHours(12);

  static final Duration REREAD = Duration.ofSeconds(10);

  private static final int MOST_REMEMBERED = 10_000;

  /** Strangers with invented cookies must not take the connections of all others. */
  private static final int MOST_LOOKUPS = 2;

  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(1);

  private final Semaphore lookups = new Semaphore(MOST_LOOKUPS);
  private final ConsoleSessions store;
  private final ApiKeys keys;
  private final @Nullable Function<String, Owner> tokens;
  private final Clock clock;
  private final LongSupplier nanoTime;
  private final SecureRandom random = new SecureRandom();
  private final ConcurrentLruCache<String, SignInAttempts> byAddress =
      new ConcurrentLruCache<>(MOST_REMEMBERED, address -> new SignInAttempts());
  private final ConcurrentLruCache<String, Found> recent; // by the session's id

  /**
   * @param tokens verifies OAuth2 tokens; null if none are accepted. An application with the
   *     console may lack the classes of OAuth2
   * @param nanoTime a monotonic clock
   */
  Sessions(
      ConsoleSessions store,
      ApiKeys keys,
      @Nullable Function<String, Owner> tokens,
      Clock clock,
      LongSupplier nanoTime) {
    this.store = store;
    this.keys = keys;
    this.tokens = tokens;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.recent =
        new ConcurrentLruCache<>(MOST_REMEMBERED, id -> new Found(find(id), nanoTime.getAsLong()));
  }

  private Optional<ConsoleSessions.Entry> find(String id) {
    boolean mayQuery = false;
    try {
      mayQuery = lookups.tryAcquire(LOOKUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      if (!mayQuery) {
        throw new StoreUnavailableException("too many sessions are looked up", null, true);
      }
      return store.find(id);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException("interrupted", e, true);
    } finally {
      if (mayQuery) {
        lookups.release();
      }
    }
  }

  /**
   * A new session.
   *
   * @param value the value of its cookie
   * @param lifetime how long the cookie is valid
   */
  public record Opened(String value, Duration lifetime) {}

  /** The owner of a valid token, and the token's end. */
  record Owner(Authentication caller, @Nullable Instant until) {}

  private record Found(Optional<ConsoleSessions.Entry> session, long at) {}

  /**
   * Opens a session for the owner of an API key.
   *
   * @param address the caller's address, whose failures are counted
   * @throws AuthenticationException if the producer does not have the key
   * @throws ProblemException if too many attempts from this address have failed
   */
  public Opened openWithKey(String key, String address) {
    SignInAttempts attempts = attempt(address);
    Caller caller =
        keys.callerWith(key).orElseThrow(() -> new BadCredentialsException("no such key"));
    attempts.succeeded();
    return open(caller.getName(), hash(key), List.of(), LIFETIME);
  }

  /** As {@link #openWithKey}, for the owner of an OAuth2 token. */
  public Opened openWithToken(String token, String address) {
    SignInAttempts attempts = attempt(address);
    if (tokens == null || token.isBlank()) {
      throw new BadCredentialsException("no token that this producer accepts");
    }
    Owner owner = tokens.apply(token);
    Authentication caller = owner.caller();
    attempts.succeeded();
    List<String> scopes =
        caller.getAuthorities().stream()
            .map(GrantedAuthority::getAuthority)
            .flatMap(authority -> Scope.ofAuthority(String.valueOf(authority)).stream())
            .map(Scope::toString)
            .distinct()
            .toList();
    Instant end = owner.until();
    Duration left = end == null ? LIFETIME : Duration.between(clock.instant(), end);
    return open(caller.getName(), null, scopes, left.compareTo(LIFETIME) < 0 ? left : LIFETIME);
  }

  private Opened open(
      String caller, @Nullable String keyHash, List<String> scopes, Duration lifetime) {
    String value = ApiKey.secret(random);
    store.add(
        new ConsoleSessions.Entry(
            hash(value), caller, keyHash, scopes, clock.instant().plus(lifetime)));
    return new Opened(value, lifetime);
  }

  private SignInAttempts attempt(String address) {
    SignInAttempts attempts;
    synchronized (byAddress) { // or two first attempts would each get a count of their own
      attempts = byAddress.get(address);
    }
    attempts.begin(nanoTime.getAsLong());
    return attempts;
  }

  /** The caller whose browser sends this cookie; empty if its session has ended. */
  Optional<Caller> callerWith(String value) {
    String id = hash(value);
    Found found = recent.get(id);
    if (nanoTime.getAsLong() - found.at() >= REREAD.toNanos()) {
      recent.remove(id);
      found = recent.get(id);
    }
    return found
        .session()
        .filter(session -> clock.instant().isBefore(session.expiresAt()))
        .flatMap(this::caller);
  }

  private Optional<Caller> caller(ConsoleSessions.Entry session) {
    String keyHash = session.keyHash();
    if (keyHash != null) {
      return keys.callerWithHash(HexFormat.of().parseHex(keyHash));
    }
    return tokens == null
        ? Optional.empty()
        : Optional.of(new Caller(session.caller(), Scope.authorities(session.scopes())));
  }

  /** Ends the session of a cookie, if there is one. */
  public void close(String value) {
    String id = hash(value);
    store.delete(id);
    recent.remove(id);
  }

  private static String hash(String secret) {
    return HexFormat.of().formatHex(ApiKey.hash(secret));
  }
}
