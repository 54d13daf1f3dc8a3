package dev.warren.it.payload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.TestBroker;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Searches PostgreSQL's tables and a virtual host's messages for a text. */
final class ClearText {
  private ClearText() {}

  static Set<String> tablesWith(String text, Connection connection) {
    Set<String> places = new TreeSet<>();
    JdbcTemplate sql = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    String bytes = HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    List<String> tables =
        sql.queryForList(
            "select tablename from pg_tables where schemaname = 'public'", String.class);
    assertThat(tables).contains("task_content");
    for (String table : tables) {
      String search = "select 1 from %s t where t::text ~ ?".formatted(table);
      if (!sql.queryForList(search, text + "|" + bytes).isEmpty()) {
        places.add(table);
      }
    }
    return places;
  }

  /** The broker reads its files itself, because it may run in a container. */
  static boolean isInTheBrokersFiles(String text, String uri) {
    String search =
        """
        filelib:fold_files(rabbit_vhost:msg_store_dir_path(<<"%s">>), ".*", true,
          fun(File, Found) ->
            case file:read_file(File) of
              {ok, Bytes} -> Found orelse binary:match(Bytes, <<"%s">>) =/= nomatch;
              _ -> Found
            end
          end, false).
        """
            .formatted(URI.create(uri).getPath().substring(1), text);
    String found = TestBroker.shared().ctl("eval", search.replace('\n', ' ')).strip();
    assertThat(found).isIn("true", "false");
    return found.equals("true");
  }
}
