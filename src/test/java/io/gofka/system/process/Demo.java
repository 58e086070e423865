package io.gofka.system.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assertions;

/** A running {@code gofka demo} on free ports; closing it ends its nodes too. */
public final class Demo implements AutoCloseable {
  private static final Pattern PAGE = Pattern.compile("Dashboard: (http://[^/\\s]+)");
  private static final Pattern READY = Pattern.compile("bootstrap address ([^,\\s]+)");
  private static final Pattern SUGGESTED = Pattern.compile("Try: .* --bootstrap (\\S+)\\s");

  private final ForkedProcess process;

  private Demo(ForkedProcess process) {
    this.process = process;
  }

  /** Starts it with these options of the command; its data is kept below {@code temporary}. */
  public static Demo start(Path temporary, String... options) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                ClassArchive.demoOption(),
                "-jar",
                GofkaProcess.jar().toString(),
                "demo",
                "--port=" + Ports.free(),
                "--http-port=" + Ports.free()));
    all.addAll(List.of(options));
    return new Demo(ForkedProcess.start(Java.command("160m", all)));
  }

  /** The address of its dashboard, without a slash at the end. */
  public String page() {
    return awaitText(PAGE);
  }

  /** Waits until Kafka clients can connect, and says where. */
  public String bootstrap() {
    return awaitText(READY);
  }

  /** The addresses in the command that the demo suggests. */
  public String suggestedBootstrap() {
    return awaitText(SUGGESTED);
  }

  private String awaitText(Pattern text) {
    Await.until(
        () -> text + " is told: " + process.out() + process.err(),
        () -> text.matcher(process.out()).find() || !process.isAlive());
    Matcher found = text.matcher(process.out());
    Assertions.assertTrue(found.find(), () -> process.out() + process.err());
    return found.group(1);
  }

  /** Its page gets no news, as when the connection is gone, until {@link #resume}. */
  public void pause() {
    process.signal("STOP");
  }

  public void resume() {
    process.signal("CONT");
  }

  public ForkedProcess process() {
    return process;
  }

  public List<ProcessHandle> nodes() {
    return process.handle().children().toList();
  }

  @Override
  public void close() {
    process.close();
  }
}
