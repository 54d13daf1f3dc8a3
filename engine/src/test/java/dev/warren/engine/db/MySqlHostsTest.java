package dev.warren.engine.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;
import org.h2.tools.SimpleResultSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MySqlHostsTest {
  /** The value of {@code read_only}, by host. Other hosts are down. */
  private final Map<String, String> readOnly = new HashMap<>();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jdbc:mariadb://a:1/d?x=1,2 | jdbc:mariadb://a:1/d?x=1,2
          jdbc:mariadb:sequential://a,[::1]:2/d | jdbc:mariadb://a/d jdbc:mariadb://[::1]:2/d
          jdbc:p6spy:mariadb:load-balance-read://a/d | jdbc:p6spy:mariadb://a/d
          jdbc:mariadb:replication://a,b/d | jdbc:mariadb://a/d
          jdbc:mariadb:sequential://address=(host=a)(type=replica),address=(localSocket=/s)/d | jdbc:mariadb://address=(localSocket=/s)/d
          jdbc:mysql://a,b/d | jdbc:mysql://a/d
          jdbc:mysql://a,b/d?failOverReadOnly=false | jdbc:mysql://a/d?failOverReadOnly=false jdbc:mysql://b/d?failOverReadOnly=false
          jdbc:mysql:loadbalance://u:p@[a,b]/d | jdbc:mysql://u:p@a/d jdbc:mysql://u:p@b/d
          jdbc:mysql:replication://(host=a,type=replica),(host=b,type=source)/d | jdbc:mysql://(host=b,type=source)/d
          jdbc:mysql://(host=a,autoReconnect=true)/d | jdbc:mysql://(host=a,autoReconnect=false)/d
          jdbc:mysql+srv:loadbalance://a/d | jdbc:mysql+srv://a/d
          jdbc:tc:mysql:8.4:///d | jdbc:tc:mysql:8.4:///d
          """)
  void aDriverGetsOneHostAtATimeAndNoReplica(String given, String expected) {
    MySqlUrl url = MySqlUrl.parse(given, new Properties());

    assertThat(url.hosts()).map(url::withHost).containsExactly(expected.split(" ", -1));
  }

  @Test
  void connectionsFollowThePrimary() throws SQLException {
    DataSource source = source("a,b,c");
    assertThatThrownBy(source::getConnection).hasMessage("down");

    readOnly.put("b", "ON");
    assertThat(source.getConnection().getCatalog()).isEqualTo("b");

    readOnly.put("c", "OFF");
    assertThat(source.getConnection().getCatalog()).isEqualTo("c");

    readOnly.putAll(Map.of("b", "OFF", "c", "ON"));
    assertThat(source.getConnection().getCatalog()).isEqualTo("b");
  }

  @Test
  void severalPrimariesAreRefused() {
    readOnly.putAll(Map.of("a", "OFF", "b", "OFF"));

    assertThatThrownBy(source("a,b")::getConnection).hasMessageContaining("read_only=ON");
  }

  private DataSource source(String hosts) {
    return MySqlHosts.of(
        MySqlUrl.parse("jdbc:mariadb:loadbalance://" + hosts, new Properties()),
        url -> mock(DataSource.class, _ -> connect(url.replaceFirst(".*/", ""))),
        true);
  }

  private Connection connect(String host) throws SQLException {
    if (!readOnly.containsKey(host)) {
      throw new SQLException("down", "08000");
    }
    Statement statement = mock();
    when(statement.executeQuery(any()))
        .thenAnswer(_ -> {
          SimpleResultSet variables = new SimpleResultSet();
          variables.addColumn("name", Types.VARCHAR, 0, 0);
          variables.addColumn("value", Types.VARCHAR, 0, 0);
          variables.addRow("hostname", host);
          variables.addRow("read_only", readOnly.get(host));
          return variables;
        });
    Connection connection = mock();
    when(connection.createStatement()).thenReturn(statement);
    when(connection.getCatalog()).thenReturn(host);
    return connection;
  }
}
