package dev.warren.engine.schema;

import dev.warren.engine.db.DatabaseSettings;
import dev.warren.engine.db.Dialect;
import dev.warren.wire.codec.Causes;
import java.io.EOFException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the failures of a start that come from a setting, so that waiting cannot help. Drivers
 * give many of them the SQL state of a server that is down, so causes and messages count as well.
 */
@NullMarked
final class WrongSettings {
  private static final int H2_IN_USE = 90020;

  private static final Set<Integer> MYSQL_NOT_PERMITTED = Set.of(1044, 1142, 1143);
  private static final int MYSQL_UNKNOWN_DATABASE = 1049;
  private static final int MYSQL_INSECURE_TRANSPORT = 3159;

  /** The client's host is not allowed, the password has expired, or the account is locked. */
  private static final Set<Integer> MYSQL_REFUSED_USER = Set.of(1130, 1820, 1862, 3118, 4151);

  /** PgBouncer gives all its errors one state. */
  private static final String POSTGRESQL_PROTOCOL = "08P01";

  /** PostgreSQL's driver and the server cannot agree on encryption or on authentication. */
  private static final String POSTGRESQL_REJECTED = "08004";

  private static final Pattern POOLER_REFUSED_USER =
      Pattern.compile("authentication failed|no such user|login rejected");
  private static final Pattern PUBLIC_KEY = Pattern.compile("(?i)public key");
  private static final Pattern TLS =
      Pattern.compile("(?i)\\b(ssl|tls)(mode)?\\b|certificate|hostnameverifier|(key|trust)store");

  private final String prefix;
  private final @Nullable Dialect dialect;

  /**
   * Prepares the remedies for one database.
   *
   * @param prefix of the settings that name the database
   */
  WrongSettings(String prefix, @Nullable Dialect dialect) {
    this.prefix = prefix;
    this.dialect = dialect;
  }

  /**
   * Returns the cause and the remedy of a failure; null if no setting is known to cause it.
   *
   * @param cause the innermost of the SQL exceptions behind the failure
   */
  @Nullable String remedy(SQLException cause) {
    String state = String.valueOf(cause.getSQLState());
    String message = String.valueOf(cause.getMessage());
    int code = cause.getErrorCode();
    if (state.equals(DatabaseSettings.UNFIT)) {
      return message;
    }
    if (code == H2_IN_USE) {
      return "Another process has the file open. Only one producer at a time can use an H2 file: stop the other one, or set %s%s.url to a database server, which several can share."
          .formatted(
              prefix.startsWith("spring.") ? "warren.producer.data to another folder, or " : "",
              prefix);
    }
    if (dialect == Dialect.MYSQL && MYSQL_NOT_PERMITTED.contains(code)) {
      return "The user may not create or use the store's tables (%s). Check that the URL's database exists. Grant the user SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, INDEX and REFERENCES on this database, or set %s.username to another user."
          .formatted(message, prefix);
    }
    if (state.equals("42501")) {
      return "The user may not create the store's schema or tables (%s). Create the schema with this user as its owner, or set %s.username to another user."
          .formatted(message, prefix);
    }
    if (state.equals("3D000")
        || code == MYSQL_UNKNOWN_DATABASE
        || (state.equals(POSTGRESQL_PROTOCOL) && message.contains("no such database"))) {
      return "The producer creates its tables, but not the database (%s). Create it first, or correct its name in %s.url."
          .formatted(message, prefix);
    }
    return dialect == Dialect.H2 ? loginRemedy(cause) : connectionRemedy(cause);
  }

  private @Nullable String connectionRemedy(SQLException cause) {
    List<Throwable> chain = Causes.of(cause);
    String message = String.valueOf(cause.getMessage());
    if (chain.stream().anyMatch(WrongSettings::isNetworkFailure)) {
      return null; // also in the middle of a TLS handshake
    }
    String login = loginRemedy(cause);
    if (login != null) {
      return login;
    }
    String state = String.valueOf(cause.getSQLState());
    boolean isFromServer =
        dialect == Dialect.MYSQL ? cause.getErrorCode() > 0 : !state.startsWith("08");
    if (isFromServer) {
      return cause.getErrorCode() == MYSQL_INSECURE_TRANSPORT ? tlsRemedy(message) : null;
    }
    if (dialect == Dialect.MYSQL && PUBLIC_KEY.matcher(message).find()) {
      return "Without TLS, the driver needs the server's public key to send the password (%s). In %s.url, set sslMode=REQUIRED, or on a network that you trust allowPublicKeyRetrieval=true."
          .formatted(message, prefix);
    }
    if (chain.stream().anyMatch(WrongSettings::isTlsFailure)) {
      return tlsRemedy(String.valueOf(chain.getLast().getMessage()));
    }
    if (dialect == Dialect.POSTGRESQL && state.equals(POSTGRESQL_REJECTED)) {
      return "The driver cannot log in as the server demands (%s). Check %2$s.password, and sslmode in %2$s.url."
          .formatted(message, prefix);
    }
    return null;
  }

  private @Nullable String loginRemedy(SQLException cause) {
    String state = String.valueOf(cause.getSQLState());
    String message = String.valueOf(cause.getMessage());
    if (!state.startsWith("28")
        && !MYSQL_REFUSED_USER.contains(cause.getErrorCode())
        && !(state.equals(POSTGRESQL_PROTOCOL) && POOLER_REFUSED_USER.matcher(message).find())) {
      return null;
    }
    // A server that demands TLS of a user refuses that user without it.
    String tls =
        dialect == Dialect.H2
            ? ""
            : " If the server demands TLS, also check %s in %s.url."
                .formatted(dialect == Dialect.MYSQL ? "sslMode" : "sslmode", prefix);
    return "The database refuses the user (%s). Check %2$s.username and %2$s.password.%3$s"
        .formatted(message, prefix, tls);
  }

  private String tlsRemedy(String message) {
    return "The driver and the server do not agree on TLS (%s). In %s.url, set %s"
        .formatted(
            message,
            prefix,
            dialect == Dialect.MYSQL
                ? "sslMode=DISABLED for a server without TLS, sslMode=REQUIRED to encrypt without checking its certificate, or sslMode=VERIFY_IDENTITY with its CA as serverSslCert (MariaDB's driver) or in trustCertificateKeyStoreUrl (MySQL's)."
                : "sslmode=disable for a server without TLS, sslmode=require to encrypt without checking its certificate, or sslmode=verify-full with its CA as sslrootcert.");
  }

  private static boolean isNetworkFailure(Throwable cause) {
    return cause instanceof SocketException
        || cause instanceof InterruptedIOException
        || cause instanceof UnknownHostException
        || cause instanceof EOFException
        || String.valueOf(cause.getMessage()).contains("Remote host terminated the handshake");
  }

  private static boolean isTlsFailure(Throwable cause) {
    return cause instanceof GeneralSecurityException
        || cause instanceof SSLHandshakeException
        || TLS.matcher(String.valueOf(cause.getMessage())).find();
  }
}
