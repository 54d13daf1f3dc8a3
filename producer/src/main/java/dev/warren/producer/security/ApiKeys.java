package dev.warren.producer.security;

import dev.warren.WarrenException.ConfigurationException;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The valid keys, as hashes. Thread-safe; never blocks. */
final class ApiKeys {

  private static final String PROPERTY = "warren.producer.api-keys";
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
  private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");

  private static final Logger log = LoggerFactory.getLogger(ApiKeys.class);

  private final List<Entry> entries = new ArrayList<>();
  private final @Nullable KeyFile file;

  /** Returns the keys of the settings, or the file's key if nothing else admits a caller. */
  static ApiKeys of(SecuritySettings settings, boolean admitsOthers, KeyFile file) {
    return settings.apiKeys().isEmpty() && !admitsOthers
        ? new ApiKeys(file)
        : new ApiKeys(settings.apiKeys());
  }

  private ApiKeys(KeyFile file) {
    this.file = file;
    String key;
    try {
      key = file.readOrCreate();
      log.info("No API key is configured, so the one in {} has all scopes", file.path());
    } catch (IOException e) {
      // An application with a read-only home still starts.
      key = ApiKey.generate(new SecureRandom());
      log.warn(
          "No API key opens the REST API, because none is configured and {} cannot be used ({}). Set {}",
          file.path(),
          e.toString(),
          PROPERTY);
    }
    entries.add(
        new Entry(ApiKey.hash(key), new Caller("generated-key", Scope.authorities(Scope.names()))));
  }

  /**
   * @throws ConfigurationException if a key is malformed; names the key but not its value
   */
  ApiKeys(Map<String, SecuritySettings.Key> keys) {
    this.file = null;
    Map<String, String> names = new TreeMap<>(); // by hash
    new TreeMap<>(keys)
        .forEach((name, key) -> {
          entries.add(entry(name, key));
          String other = names.put(String.valueOf(key.hash()).toLowerCase(Locale.ROOT), name);
          require(other == null, name, "hash", "is that of '" + other + "', too");
        });
  }

  boolean areConfigured() {
    return file == null && !isEmpty();
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /**
   * The caller with this key. It compares all hashes completely, so that the time reveals nothing
   * about a key.
   */
  Optional<Caller> callerWith(String key) {
    Optional<Caller> caller = callerWithHash(ApiKey.hash(key));
    return ApiKey.hasForm(key) ? caller : Optional.empty();
  }

  /** The caller whose key has this hash. */
  Optional<Caller> callerWithHash(byte[] hash) {
    Caller caller = null;
    for (Entry entry : entries) {
      if (MessageDigest.isEqual(entry.hash, hash)) {
        caller = entry.caller;
      }
    }
    return Optional.ofNullable(caller);
  }

  private static Entry entry(String name, SecuritySettings.Key key) {
    if (!NAME.matcher(name).matches() || name.equals(Caller.LOOPBACK)) {
      throw new ConfigurationException(
          "%s: a key's name must have 1 to 64 letters, digits, '.', '_' and '-', and not be '%s'"
              .formatted(PROPERTY, Caller.LOOPBACK),
          null);
    }
    String hash = key.hash();
    require(
        hash != null && HASH.matcher(hash).matches(),
        name,
        "hash",
        "must be the SHA-256 of the key in 64 hex digits, not the key; --new-api-key prints both");
    return new Entry(HexFormat.of().parseHex(hash), new Caller(name, authorities(name, key)));
  }

  private static List<String> authorities(String name, SecuritySettings.Key key) {
    List<String> scopes = key.scopes() == null ? List.of() : key.scopes();
    List<String> authorities = Scope.authorities(scopes.stream().map(String::strip).toList());
    require(
        !scopes.isEmpty() && authorities.size() == scopes.size(),
        name,
        "scopes",
        "must be some of " + String.join(", ", Scope.names()));
    return authorities;
  }

  private static void require(boolean holds, String name, String part, String rule) {
    if (!holds) {
      throw new ConfigurationException("%s.%s.%s %s".formatted(PROPERTY, name, part, rule), null);
    }
  }

  private record Entry(byte[] hash, Caller caller) {}
}
