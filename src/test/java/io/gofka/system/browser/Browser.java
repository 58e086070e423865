package io.gofka.system.browser;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.MachineLock;
import io.gofka.support.Need;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * Debian's Chromium, without a window: a static field with {@code @RegisterExtension}. The tests of
 * the class fail when it isn't installed.
 *
 * <p>Things are found as people find them, by what they are and by their name. Each test fails when
 * the page has written an error to the console, or has asked another host for anything.
 */
public final class Browser
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
  /**
   * Elements that are in sight and not behind an open dialog. Asking for the name of each one takes
   * long, so those are left out that don't have it in any of the places where names come from.
   */
  private static final String USABLE =
      """
      const [selector, name] = arguments;
      const dense = text => (text ?? '').replace(/\\s+/g, '');
      const labels = one => [...(one.labels ?? [])].map(label => label.textContent);
      const places = one => [one.ariaLabel, one.textContent, one.title, one.placeholder, one.value];
      const seen = { opacityProperty: true, visibilityProperty: true };
      const within = [...document.querySelectorAll('dialog:modal')].at(-1) ?? document;
      return [...within.querySelectorAll(selector)].filter(one => one.checkVisibility(seen)
        && one.getClientRects().length
        && [...places(one), ...labels(one)].some(text => dense(text).includes(dense(name))));
      """;

  /** Held here, since a logger that nobody refers to forgets its level. */
  private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

  static {
    SELENIUM.setLevel(Level.SEVERE); // It warns of commands for each version of Chromium.
  }

  /** What a test can find, by the name that people give it. */
  public enum Kind {
    BUTTON("button, [role=button], a.btn, input[type=submit], summary"),
    LINK("a[href]"),
    FIELD("input, select, textarea, [role=slider], [role=textbox], [role=combobox]"),
    HEADING("h1, h2, h3");

    private final String selector;

    Kind(String selector) {
      this.selector = selector;
    }
  }

  private ChromeDriver driver;
  private Closeable network = () -> {};
  private final List<String> expectedErrors = new ArrayList<>();
  private final List<String> expectedHosts = new ArrayList<>();

  /** The address of a node's dashboard, without a slash at the end. */
  public static String pageOf(Broker node) {
    return node.httpAddress();
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    Need.CHROMIUM.require();
    network = MachineLock.NETWORK.shared();
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.ALL);
    logs.enable(LogType.PERFORMANCE, Level.ALL);
    ChromeOptions options = new ChromeOptions();
    options.setBinary(Need.CHROMIUM_PROGRAM.toFile());
    options.addArguments(
        "--headless=new",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-background-networking",
        "--window-size=1440,990");
    options.setCapability("goog:loggingPrefs", logs);
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(Need.CHROMIUM_DRIVER.toFile())
            .usingAnyFreePort()
            .withSilent(true)
            .build();
    options.setScriptTimeout(LIMIT);
    driver = new ChromeDriver(service, options);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    expectedErrors.clear();
    expectedHosts.clear();
    expectedHosts.add("127.0.0.1");
    logs(LogType.BROWSER);
    logs(LogType.PERFORMANCE);
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    if (context.getExecutionException().isPresent()) {
      Path picture = Files.createTempFile("browser-", ".png");
      Files.write(picture, picture());
      System.err.printf(
          "%s failed at %s, see %s. Console: %s%n%s%n",
          context.getDisplayName(), url(), picture, consoleErrors(), text());
      return;
    }
    assertNoConsoleErrors();
    assertEquals(List.of(), otherHosts(), "requests to other hosts");
  }

  @Override
  public void afterAll(ExtensionContext context) {
    Closeable held = network;
    try (held) {
      if (driver != null) {
        driver.quit();
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** The test makes the page log an error that contains this, such as a broken connection. */
  public void expectError(String part) {
    expectedErrors.add(part);
  }

  /** Like {@link #expectError}, but an error that the page has logged before fails the test. */
  public void expectErrorFromNowOn(String part) {
    assertNoConsoleErrors();
    expectError(part);
  }

  /** The test opens this machine under another name, which is another site for cookies. */
  public void expectHost(String name) {
    expectedHosts.add(name);
  }

  /** What the browser has logged since the last time that this was asked. */
  private Stream<LogEntry> logs(String type) {
    return driver.manage().logs().get(type).getAll().stream();
  }

  private void assertNoConsoleErrors() {
    assertEquals(List.of(), consoleErrors(), "errors in the browser's console");
  }

  private List<String> consoleErrors() {
    return logs(LogType.BROWSER)
        .filter(entry -> entry.getLevel().intValue() >= Level.SEVERE.intValue())
        .map(LogEntry::getMessage)
        .filter(message -> expectedErrors.stream().noneMatch(message::contains))
        .toList();
  }

  private List<String> otherHosts() {
    return logs(LogType.PERFORMANCE)
        .map(LogEntry::getMessage)
        .filter(message -> message.contains("\"Network.requestWillBeSent\""))
        .flatMap(message -> address(message).stream())
        .filter(url -> url.startsWith("http") && !expectedHosts.contains(URI.create(url).getHost()))
        .toList();
  }

  private static List<String> address(String event) {
    int request = event.indexOf("\"request\":{");
    int url = event.indexOf("\"url\":\"", request) + 7;
    return request < 0 ? List.of() : List.of(event.substring(url, event.indexOf('"', url)));
  }

  public void open(String url) {
    driver.get(url);
  }

  /** What happens in a window of its own, as that of another viewer; the first one stays open. */
  public void inOtherWindow(Runnable steps) {
    String first = driver.getWindowHandle();
    driver.switchTo().newWindow(WindowType.WINDOW);
    try {
      steps.run();
    } finally {
      driver.close();
      driver.switchTo().window(first);
    }
  }

  public void reload() {
    driver.navigate().refresh();
  }

  public String url() {
    return driver.getCurrentUrl();
  }

  /** Everything that the page shows as text. */
  public String text() {
    return driver.findElement(By.tagName("body")).getText().replace('\u00a0', ' ');
  }

  /** Waits until the page shows this text. */
  public void see(String text) {
    Await.slowlyUntil(
        () -> "“" + text + "” is shown; there is: " + text(), () -> text().contains(text));
  }

  /** Waits until the page doesn't show this text any more. */
  public void seeNot(String text) {
    Await.slowlyUntil(
        () -> "“" + text + "” is gone; there is: " + text(), () -> !text().contains(text));
  }

  /** Clicks what is of this kind and has this name, when it is there and can be used. */
  public void click(Kind kind, String name) {
    Await.until(
        () -> kind + " “" + name + "” can be clicked; there are: " + names(kind),
        () -> {
          WebElement found = find(kind, name);
          if (!found.isEnabled()) { // The driver clicks a disabled button without a complaint.
            return false;
          }
          found.click();
          return true;
        });
  }

  /** Replaces what is in a field; in a list, chooses the entry that begins so. */
  public void type(String field, String text) {
    Await.until(
        () -> "field “" + field + "” can be filled; there are: " + names(Kind.FIELD),
        () -> {
          WebElement found = find(Kind.FIELD, field);
          if (!found.getTagName().equals("select")) {
            found.sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE);
          }
          found.sendKeys(text);
          return true;
        });
  }

  /** Chooses a file in a field for files. */
  public void choose(String field, Path file) {
    Await.until(
        () -> "field “" + field + "” takes a file; there are: " + names(Kind.FIELD),
        () -> {
          find(Kind.FIELD, field).sendKeys(file.toAbsolutePath().toString());
          return true;
        });
  }

  /** Presses keys, as on a keyboard, wherever the focus is. */
  public void press(CharSequence... keys) {
    driver.switchTo().activeElement().sendKeys(keys);
  }

  /** What has exactly this name, or else the first whose name begins so. */
  private WebElement find(Kind kind, String name) {
    Map<WebElement, String> named = new LinkedHashMap<>();
    for (WebElement element : elements(kind, name)) {
      named.put(element, nameOf(element));
      if (named.get(element).equals(name)) {
        return element;
      }
    }
    return named.entrySet().stream()
        .filter(entry -> entry.getValue().startsWith(name))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("not there"));
  }

  /** All that can be used and could have this name. */
  private List<WebElement> elements(Kind kind, String name) {
    return ((List<?>) driver.executeScript(USABLE, kind.selector, name))
        .stream().map(WebElement.class::cast).toList();
  }

  /** The name by which a screen reader calls it. */
  private static String nameOf(WebElement element) {
    return element.getAccessibleName().replace('\u00a0', ' ').trim();
  }

  private List<String> names(Kind kind) {
    try {
      return elements(kind, "").stream().map(Browser::nameOf).toList();
    } catch (StaleElementReferenceException changing) {
      return List.of("(changing)");
    }
  }

  /** Runs JavaScript in the page; {@code return} gives the result. */
  public Object run(String script, Object... arguments) {
    return driver.executeScript(script, arguments);
  }

  /** Sets the size of the page, in pixels. */
  public void resize(int width, int height) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Asks for the dark or the light theme, as the system's setting does. */
  public void dark(boolean dark) {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
  }

  /** A picture of the page. */
  public byte[] picture() {
    return driver.getScreenshotAs(OutputType.BYTES);
  }
}
