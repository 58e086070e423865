package io.gofka.system.browser;

import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.Await;
import io.gofka.system.process.Demo;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Writes the manual's screenshots from a demo cluster; {@code .ci/screenshots} runs it. The class
 * doesn't have the name of a test, so that no other run changes the pictures.
 */
class Screenshots {
  @RegisterExtension static final Browser BROWSER = new Browser();

  private static Demo demo;

  @BeforeAll
  static void start() {
    demo = Demo.start(TestFolders.create("screenshots"));
    demo.bootstrap();
  }

  @AfterAll
  static void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  @Test
  void write() throws IOException {
    String page = demo.page();
    BROWSER.resize(1320, 900);
    BROWSER.dark(false);

    BROWSER.open(page + "/flow?topic=orders");
    BROWSER.see("records a second.");
    letChartsFill();
    save("flow", "records a second.");

    BROWSER.open(page + "/groups/sales-report");
    save("groups", "tumbling 5s");

    BROWSER.open(page + "/topics/orders/messages");
    clickElement("tr[data-id]", "");
    save("messages", "Copy value");

    BROWSER.click(Kind.LINK, "Chaos");
    clickElement(".pick", "Broker 2");
    BROWSER.click(Kind.BUTTON, "Until undo");
    BROWSER.click(Kind.BUTTON, "Kill broker 2");
    BROWSER.click(Kind.LINK, "Now");
    save("dashboard", "on purpose.");

    BROWSER.click(Kind.LINK, "Chaos");
    BROWSER.click(Kind.BUTTON, "Undo all");
    save("recovery", "The cluster recovered. No checked record was lost.");
  }

  private static void clickElement(String selector, String text) {
    String script =
        """
        const found = [...document.querySelectorAll(arguments[0])].find(each => each.textContent.includes(arguments[1]));
        found?.click();
        return Boolean(found);
        """;
    Await.slowlyUntil(
        () -> selector + " is shown", () -> (Boolean) BROWSER.run(script, selector, text));
  }

  /** The lanes show the last minute, and begin empty. */
  private static void letChartsFill() {
    for (int second = 0; second < 60; second++) {
      BROWSER.run("return new Promise(resolve => setTimeout(resolve, 1000))");
    }
  }

  /**
   * Saves the page when it shows this text, and has had time for its figures and animations. The
   * notices that float above the page are left out.
   */
  private static void save(String name, String text) throws IOException {
    BROWSER.see(text);
    BROWSER.run("document.documentElement.style.scrollbarWidth = 'none'; scrollTo(0, 0)");
    BROWSER.run("return new Promise(resolve => setTimeout(resolve, 3000))");
    BROWSER.run("document.querySelectorAll('.dock, .toast').forEach(it => it.style.opacity = 0)");
    Files.write(Path.of("docs/images", name + ".png"), BROWSER.picture());
  }
}
