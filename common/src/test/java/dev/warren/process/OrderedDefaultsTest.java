package dev.warren.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The default time zone and locale of a process that gets its system properties by orders. */
class OrderedDefaultsTest {

  /** Uses its defaults before it has its orders, as logging does. */
  static final class Child {
    private Child() {}

    public static void main(String[] args) {
      Objects.requireNonNull(TimeZone.getDefault());
      Map<String, String> system =
          Map.of(
              "user.timezone",
              "Pacific/Auckland",
              "user.language",
              "mi",
              "user.country",
              "NZ",
              "user.script",
              "Latn",
              "user.variant",
              "WIN",
              "shop",
              "ordered");
      new ProcessOrders(Map.of(), system, List.of()).setSystemProperties();
      System.out.print(
          System.getProperty("shop")
              + " "
              + TimeZone.getDefault().getID()
              + " "
              + Locale.getDefault());
    }
  }

  @Test
  void aChildHasTheTimeZoneAndLocaleOfItsOrders() throws Exception {
    assertThat(printedWith()).endsWith("ordered Pacific/Auckland mi_NZ_WIN_#Latn");
  }

  @Test
  void itsOwnOptionsStay() throws Exception {
    assertThat(printedWith("-Duser.timezone=Asia/Tokyo", "-Duser.country=AU", "-Dshop=own"))
        .endsWith("own Asia/Tokyo mi_AU_WIN_#Latn");
  }

  private static String printedWith(String... options) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = System.getProperty("java.class.path");
    List<String> command = new ArrayList<>(List.of(java, "-cp", classPath, Child.class.getName()));
    command.addAll(1, List.of(options));
    Process child = new ProcessBuilder(command).start();
    try {
      assertThat(child.waitFor(1, TimeUnit.MINUTES)).isTrue();
      return new String(child.getInputStream().readAllBytes(), UTF_8);
    } finally {
      child.destroyForcibly();
    }
  }
}
