package io.gofka.system.process;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code gofka dashboard} from the jar, with 256 MB of heap. */
public record DashboardProcess(ForkedProcess process) implements AutoCloseable {
  private static final Pattern PAGE = Pattern.compile("Dashboard: (\\S+)/\\R");

  public static DashboardProcess start(String bootstrap, String... options) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "-XX:TieredStopAtLevel=1",
                "-jar",
                GofkaProcess.jar().toString(),
                "dashboard",
                "--bootstrap",
                bootstrap));
    all.addAll(List.of(options));
    return new DashboardProcess(ForkedProcess.start(Java.command("256m", all)));
  }

  /** Waits for the URL, which has the token and no slash at the end. */
  public String page() {
    Await.until(
        () -> "the URL is printed: " + process.out() + process.err(),
        () -> PAGE.matcher(process.out()).find() || !process.isAlive());
    Matcher found = PAGE.matcher(process.out());
    assertTrue(found.find(), () -> process.out() + process.err());
    return found.group(1);
  }

  @Override
  public void close() {
    process.close();
  }
}
