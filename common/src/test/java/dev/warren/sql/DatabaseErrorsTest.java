package dev.warren.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseErrorsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          away      | 08006 | 0    | An I/O error occurred while sending to the backend
          away      | 57P03 | 0    | the database system is starting up
          away      | 08S01 | 1047 | WSREP has not yet prepared node for application use
          away      | 70100 | 1927 | Connection was killed
          away      |       | 0    | Connection is closed
          read-only | 25006 | 0    | cannot execute INSERT in a read-only transaction
          read-only | HY000 | 1290 | The MySQL server is running with the --super-read-only option
          read-only | HY000 | 1836 | Running in read-only mode
          read-only | S1009 | 0    | Connection is read-only
          other     | HY000 | 1290 | The MySQL server is running with the --secure-file-priv option
          other     | S1009 | 0    | Parameter index out of range
          other     | 08S01 | 1153 | Got a packet bigger than max_allowed_packet bytes
          other     | 57014 | 0    | canceling statement due to user request
          other     | 40001 | 1213 | Deadlock found when trying to get lock
          other     | 23505 | 0    | duplicate key value violates unique constraint
          other     |       | 0    | an exception of the application
          """)
  void onlyAnUnreachableOrReadOnlyServerIsAway(
      String kind, @Nullable String state, int code, String message) {
    Exception wrapped = new IllegalStateException(new SQLException(message, state, code));

    assertThat(DatabaseErrors.isAway(wrapped)).isEqualTo(!kind.equals("other"));
    assertThat(DatabaseErrors.isReadOnly(wrapped)).isEqualTo(kind.equals("read-only"));
  }

  @Test
  void aPoolsTimeoutIsAwayButATriggersSignalOfTheSameClassIsNot() {
    assertThat(DatabaseErrors.isAway(new SQLTransientConnectionException("timed out"))).isTrue();
    assertThat(DatabaseErrors.isAway(new SQLTransientConnectionException("no", "45000", 1644)))
        .isFalse();
  }
}
