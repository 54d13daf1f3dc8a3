package dev.warren.engine.embed;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of the store beside an application's file of H2. A store that exists opens where and as
 * it is.
 */
@NullMarked
final class H2StoreFile {
  /** H2's file systems that only change how a file is accessed. */
  private static final Pattern ACCESS =
      Pattern.compile("^((async|retry|nio|nioMapped|file|split(:\\d+)?):)+");

  private static final Pattern CIPHER = Pattern.compile("(?i);CIPHER=\\w+");
  private static final String ENCRYPTED = "H2encrypt";
  private static final Logger log = LoggerFactory.getLogger(H2StoreFile.class);

  private H2StoreFile() {}

  /**
   * Returns the store's URL.
   *
   * @param application the name in the application's URL, which the options follow
   * @param password the store's; H2 takes its first word as the key of the file
   */
  static String url(String application, String options, @Nullable String password) {
    String literal = application + "-warren";
    String name = fileOf(literal).exists() ? literal : ACCESS.matcher(literal).replaceFirst("");
    String url = "jdbc:h2:file:" + name + ";DB_CLOSE_ON_EXIT=FALSE";
    Matcher cipher = CIPHER.matcher(options);
    if (!cipher.find()) {
      return url;
    }
    String header = header(name);
    if (header.equals(ENCRYPTED)
        || (header.isEmpty() && password != null && password.contains(" "))) {
      return url + cipher.group();
    }
    log.warn(
        "Your H2 has a CIPHER, but the store {}.mv.db beside it is not encrypted. To get one that is, give both passwords in spring.datasource.password, let all tasks finish, and delete that file",
        name);
    return url;
  }

  /** Empty if there is no such database yet. */
  private static String header(String name) {
    try (InputStream file = new FileInputStream(fileOf(name))) {
      return new String(file.readNBytes(ENCRYPTED.length()), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return ""; // opening the store says why, if it is more than a missing file
    }
  }

  private static File fileOf(String name) {
    return new File(
        (name.startsWith("~/") ? System.getProperty("user.home") + name.substring(1) : name)
            + ".mv.db");
  }
}
