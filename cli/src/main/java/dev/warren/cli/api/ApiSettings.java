package dev.warren.cli.api;

import dev.warren.cli.exit.CliException;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where the producer is, and the API key or token that it accepts.
 *
 * <p>The URL comes from {@code --url}, {@code WARREN_URL}, the profile, or the stack that runs from
 * this checkout, in this order. The token comes from {@code WARREN_TOKEN} or the profile's {@code
 * token-file}, and for a server of this user also from {@link LocalKey}; never from the command
 * line, which other users can read.
 *
 * @param url the producer's address, without a path of the API
 * @param token the API key or token that the user has given; null if there is none
 * @param localKey the file of the local key; null unless the address is of this machine
 */
public record ApiSettings(URI url, @Nullable String token, @Nullable Path localKey) {

  private static final String DEFAULT_URL = "http://127.0.0.1:8080";
  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)localhost|127(\\.[0-9]{1,3}){3}|\\[::1]");

  /**
   * Finds the settings.
   *
   * @param url the value of {@code --url}, or null
   * @param profile the value of {@code --profile}, or null
   * @param checkout the folder with the data of the stack, or null
   * @param warnings gets a line for each setting that has no effect
   */
  public static ApiSettings find(
      @Nullable String url,
      @Nullable String profile,
      @Nullable Path checkout,
      Map<String, String> environment,
      Consumer<String> warnings) {
    String name = first(profile, environment.get("WARREN_PROFILE"), "default");
    Properties profiles = profiles(environment);
    List<String> keys =
        profiles.stringPropertyNames().stream()
            .filter(key -> key.equals(name + key.replaceFirst(".*[.]", ".")))
            .toList();
    for (String key : keys) {
      if (!key.endsWith(".url") && !key.endsWith(".token-file")) {
        warnings.accept(
            "%s has the unknown setting %s; a profile has url and token-file"
                .formatted(file(environment), key));
      }
    }
    if (keys.isEmpty() && !name.equals("default")) {
      throw CliException.usage("there is no profile '" + name + "' in " + file(environment));
    }
    String found =
        first(
            url,
            environment.get("WARREN_URL"),
            profiles.getProperty(name + ".url"),
            checkout == null ? null : firstLine(checkout.resolve("api.url")),
            DEFAULT_URL);
    // The token of a profile is for the profile's producer only.
    boolean isOfProfile = found.equals(profiles.getProperty(name + ".url", found));
    if (profile != null && url == null && !isOfProfile) {
      warnings.accept("WARREN_URL goes before --profile " + name + ": the producer is " + found);
    }
    String tokenFile = isOfProfile ? profiles.getProperty(name + ".token-file") : null;
    URI uri = parse(found);
    String token = token(tokenFile, environment);
    boolean isLocal = LOOPBACK.matcher(uri.getHost()).matches();
    return new ApiSettings(uri, token, isLocal ? LocalKey.file(environment) : null);
  }

  /** Returns the key or token for a request. A port may change its owner between two requests. */
  @Nullable String credential() {
    return token != null || localKey == null ? token : LocalKey.forServer(localKey, url);
  }

  private static URI parse(String url) {
    try {
      URI uri = URI.create(url.strip().replaceFirst("/+$", ""));
      if (uri.getHost() != null
          && uri.getRawQuery() == null
          && uri.getRawFragment() == null
          && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
        return uri;
      }
    } catch (IllegalArgumentException e) {
      // reported below
    }
    throw CliException.usage("'" + url + "' is not a URL such as " + DEFAULT_URL);
  }

  private static @Nullable String token(
      @Nullable String tokenFile, Map<String, String> environment) {
    String token = environment.get("WARREN_TOKEN");
    if (token != null && !token.isBlank()) {
      return token.strip();
    }
    if (tokenFile == null) {
      return null;
    }
    String home = first(environment.get("HOME"), System.getProperty("user.home"));
    Path file =
        file(environment)
            .resolveSibling(
                tokenFile.strip().replaceFirst("^~(?=/)", Matcher.quoteReplacement(home)));
    requirePrivate(file);
    return text(file)
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .findFirst()
        .orElseThrow(() -> CliException.usage("there is no token in " + file));
  }

  private static Properties profiles(Map<String, String> environment) {
    Properties profiles = new Properties();
    Path file = file(environment);
    if (Files.exists(file)) {
      requirePrivate(file);
      try (Reader reader = new StringReader(text(file))) {
        profiles.load(reader);
      } catch (IOException | IllegalArgumentException e) {
        throw CliException.usage("cannot read " + file + ": " + e.getMessage());
      }
    }
    return profiles;
  }

  private static Path file(Map<String, String> environment) {
    String home = first(environment.get("HOME"), System.getProperty("user.home"));
    String folder = first(environment.get("XDG_CONFIG_HOME"), home + "/.config");
    return Path.of(folder, "warren", "config.properties");
  }

  /** A file that holds or names a token must not be readable by others. */
  private static void requirePrivate(Path file) {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    try {
      if (view != null
          && view.readAttributes().permissions().stream()
              .anyMatch(p ->
                  p == PosixFilePermission.OTHERS_READ || p == PosixFilePermission.GROUP_READ)) {
        throw CliException.usage("others can read " + file + "; run: chmod 600 '" + file + "'");
      }
    } catch (IOException e) {
      throw CliException.usage("cannot read " + file + ": " + e.getMessage());
    }
  }

  private static @Nullable String firstLine(Path file) {
    try {
      return Files.readString(file).lines().findFirst().map(String::strip).orElse(null);
    } catch (IOException e) {
      return null;
    }
  }

  private static String first(@Nullable String... values) {
    for (String value : values) {
      if (value != null && !value.isBlank()) {
        return value;
      }
    }
    throw new IllegalStateException(Objects.toString(values));
  }

  /** Reads a file in UTF-8, or in UTF-16 with its byte order mark, as PowerShell writes it. */
  private static String text(Path file) {
    try (InputStream in = new FileInputStream(file.toFile())) { // a channel refuses pipes
      ByteArrayOutputStream read = new ByteArrayOutputStream();
      in.transferTo(read);
      boolean isUtf16 = read.size() > 0 && (read.toByteArray()[0] & 0xFE) == 0xFE;
      return read.toString(isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
          .replace("\uFEFF", "");
    } catch (IOException e) {
      throw CliException.usage("cannot read " + e.getMessage());
    }
  }
}
