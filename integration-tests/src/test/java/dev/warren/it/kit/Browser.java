package dev.warren.it.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.By;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.springframework.core.io.ClassPathResource;

/** An installed Chromium that shows the producer's console. */
public final class Browser implements AutoCloseable {

  private static final List<String> WCAG =
      List.of("wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa");

  private static final String CHECK =
      """
      return axe.run({runOnly: arguments[0], resultTypes: ['violations']}).then(found =>
          found.violations.map(rule => rule.id + ': ' + rule.nodes[0].html).join('\\n'))
      """;

  private final ChromeDriver driver;
  private String console;

  private Browser(ChromeDriver driver, String console) {
    this.driver = driver;
    this.console = console;
  }

  /** Opens the console below an address, which may have a path. */
  public static Browser on(String address) {
    ChromeOptions options = new ChromeOptions();
    options.setBinary(program("chromium", "google-chrome"));
    options.addArguments("--headless=new", "--no-sandbox", "--disable-dev-shm-usage");
    options.addArguments("--disable-gpu"); // an emulated one takes more processor time
    options.addArguments("--force-prefers-reduced-motion"); // no colours between two themes
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(program("chromedriver"))
            .usingAnyFreePort()
            .build();
    return new Browser(new ChromeDriver(service, options), address + "/ui/");
  }

  private static File program(String... names) {
    Optional<File> found =
        Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
            .flatMap(folder -> Arrays.stream(names).map(name -> new File(folder, name)))
            .filter(File::canExecute)
            .findFirst();
    if (found.isEmpty()) {
      String message =
          "NO %s IS INSTALLED: the tests of the console did not run"
              .formatted(names[0].toUpperCase(Locale.ROOT));
      System.err.println("[kit] " + message);
      Assumptions.assumeTrue("true".equals(System.getenv("CI")), message);
      throw new IllegalStateException(message);
    }
    return found.get();
  }

  /** Opens a page by its fragment, such as {@code tasks?state=FAILED}. */
  public void open(String page) {
    driver.get(console + "#/" + page);
  }

  /** Opens a whole link to this console. */
  public void follow(String link) {
    driver.get(link);
  }

  /** Follows the redirect of another address, and uses the console that it leads to. */
  public void moveTo(String address) {
    driver.get(address + "/");
    console = String.valueOf(driver.getCurrentUrl());
  }

  /** Opens a page that is no part of the console. */
  public void visit(String address) {
    driver.get(address);
  }

  /** Loads the page anew. */
  public void reload() {
    driver.navigate().refresh();
  }

  /** Presses keys, wherever the focus is. */
  public void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /** The text of the element that has the focus. */
  public String focused() {
    return driver.switchTo().activeElement().getText();
  }

  /** Runs a script under the page's policy, and returns its value or its error. */
  public String inject(String script) {
    return String.valueOf(
        driver.executeCdpCommand(
            "Runtime.evaluate",
            Map.of("expression", script, "allowUnsafeEvalBlockedByCSP", false)));
  }

  /** The fragment of the page, as {@link #open} accepts it. */
  public String page() {
    return String.valueOf(driver.getCurrentUrl()).replaceFirst("^[^#]*#/", "");
  }

  /** Removes the cookies, as if they had expired. */
  public void forgetCookies() {
    driver.manage().deleteAllCookies();
  }

  /** What a script in the page could steal: cookies that it can read, and the tab's storage. */
  public String secretsOfScripts() {
    return String.valueOf(
        driver.executeScript("return document.cookie + Object.values(sessionStorage).join()"));
  }

  /** Clicks the first control with a text, as soon as it is there; an open dialog's first. */
  public void click(String text) {
    String named = "[normalize-space()=\"%s\"]".formatted(text);
    act(
        foremost(
            "button" + named,
            "a" + named,
            "summary/descendant-or-self::*" + named,
            "label" + named),
        WebElement::click);
  }

  /** Clicks a button in the row that has a text, or outside all rows. */
  public void clickBeside(String row, String text) {
    String button = "//button[normalize-space()=\"%s\"]".formatted(text);
    act(
        By.xpath(
            "//main//tr[contains(., \"%s\")]%s | //main%2$s[not(ancestor::tr)]"
                .formatted(row, button)),
        WebElement::click);
  }

  /** Chooses an option of the list with a name; an open dialog's first. */
  public void choose(String field, String option) {
    act(foremost("select[@name=\"%s\"]".formatted(field)), list -> list.sendKeys(option));
  }

  /** Acts in a new tab, closes it, and returns to this one. */
  public void inOtherTab(Runnable action) {
    String own = driver.getWindowHandle();
    driver.switchTo().newWindow(WindowType.TAB);
    try {
      action.run();
    } finally {
      driver.close();
      driver.switchTo().window(own);
    }
  }

  /** Double-clicks the first button with a text. */
  public void doubleClick(String text) {
    act(
        foremost("button[normalize-space()=\"%s\"]".formatted(text)),
        button -> new Actions(driver).doubleClick(button).perform());
  }

  /** Moves the pointer to the first element that matches a CSS selector. */
  public void pointAt(String selector) {
    act(By.cssSelector(selector), element -> new Actions(driver).moveToElement(element).perform());
  }

  /** Elements of the open dialog, which covers the page; of the page if there is no dialog. */
  private static By foremost(String... elements) {
    return By.xpath(
        Stream.of("//dialog", "//*[not(//dialog)]")
            .flatMap(place -> Stream.of(elements).map(element -> place + "//" + element))
            .collect(Collectors.joining(" | ")));
  }

  /** Replaces the text of the field with a name; an open dialog's first. */
  public void fill(String field, String text) {
    act(
        foremost("*[@name=\"%s\"]".formatted(field)),
        element -> {
          element.clear();
          element.sendKeys(text);
        });
  }

  private void act(By place, java.util.function.Consumer<WebElement> action) {
    Deadline.await(
        place + " can be used",
        Deadline.TASK,
        () -> {
          try {
            Optional<WebElement> shown =
                driver.findElements(place).stream().filter(WebElement::isDisplayed).findFirst();
            shown.ifPresent(action);
            return shown.isPresent();
          } catch (StaleElementReferenceException | ElementNotInteractableException e) {
            return false; // the page is drawn again with new data
          }
        });
  }

  /** Waits until the page shows a text. */
  public void awaitText(String text) {
    try {
      Deadline.awaitAsserted(
          "the page shows '" + text + "'", Deadline.TASK, () -> assertThat(text()).contains(text));
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(
          e.getMessage()
              + "\nThe browser's log: "
              + driver.manage().logs().get(LogType.BROWSER).getAll(),
          e);
    }
  }

  /** Lets the requests fail whose addresses match a pattern, and no others. */
  public void block(String... patterns) {
    driver.executeCdpCommand("Network.enable", Map.of());
    driver.executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of(patterns)));
  }

  /** What the page shows. */
  public String text() {
    return String.valueOf(driver.executeScript("return document.body?.innerText"));
  }

  /** The text of the first element that matches a CSS selector. */
  public String text(String selector) {
    return driver.findElement(By.cssSelector(selector)).getText();
  }

  /** How many elements of the page match a CSS selector. */
  public int count(String selector) {
    return driver.findElements(By.cssSelector(selector)).size();
  }

  /** Sets the width of the window and the theme. */
  public void show(int width, String theme) {
    // A window of Chromium is at least 500 px wide.
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
    driver.executeScript(
        "localStorage.setItem('warren.theme', arguments[0]); dispatchEvent(new Event('warren-settings'))",
        theme);
  }

  /** Whether the page is wider than the window. */
  public boolean scrollsSideways() {
    return Boolean.TRUE.equals(
        driver.executeScript("return document.documentElement.scrollWidth > innerWidth"));
  }

  /** Whether a table has columns that are out of sight. */
  public boolean hidesColumns() {
    return Boolean.TRUE.equals(
        driver.executeScript(
            "return [...document.querySelectorAll('.scroll')].some(box => box.scrollWidth > box.clientWidth + 1)"));
  }

  /** Writes what the window shows to {@code target/console/}. */
  public void photograph(String name) {
    Path file = ProjectFiles.module("integration-tests/target/console").resolve(name + ".png");
    try {
      Files.createDirectories(file.getParent());
      Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The faults that axe finds in the page: WCAG 2.2, levels A and AA. */
  public List<String> accessibilityFaults() {
    if (Boolean.TRUE.equals(driver.executeScript("return !window.axe"))) {
      try { // once for a document: AxeBuilder would load it twice for each check, and open a window
        driver.executeScript(
            new ClassPathResource("axe.min.js").getContentAsString(StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return String.valueOf(driver.executeScript(CHECK, WCAG)).lines().toList();
  }

  /** What went wrong in the scripts of the pages since the last call. */
  public List<String> errors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .map(LogEntry::getMessage)
        .filter(message -> !message.contains("Failed to load resource"))
        .toList();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
