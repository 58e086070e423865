package io.gofka.system.reactive;

import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A process with a consumer of 64 handlers that take random times. Prints when each begins and
 * ends, so that a test knows what was done when it kills the process.
 */
final class ConsumerProgram {
  static final int HANDLERS = 64;
  private static final int MAX_DELAY_MS = 20;
  private static final Pattern STEP = Pattern.compile("(begin|end) (\\d+) (\\d+) (\\w+)");

  /**
   * One line of output.
   *
   * @param begins false when the handler ends
   */
  record Step(boolean begins, int partition, long offset, String key) {}

  private ConsumerProgram() {}

  static ForkedProcess start(String bootstrap, String topic, String group) {
    String classPath =
        String.join(
            File.pathSeparator,
            System.getProperty("gofka.jar", "target/gofka.jar"),
            "target/test-classes",
            Java.testClassPath());
    return ForkedProcess.start(
        Java.onClassPath(
            classPath, "200m", ConsumerProgram.class.getName(), List.of(bootstrap, topic, group)));
  }

  /** What the process has done; a line that the kill has cut is left out. */
  static List<Step> steps(ForkedProcess process) {
    String out = process.out();
    List<Step> steps = new ArrayList<>();
    for (String line : out.substring(0, out.lastIndexOf('\n') + 1).lines().toList()) {
      Matcher step = STEP.matcher(line);
      if (step.matches()) { // Others are log lines.
        steps.add(
            new Step(
                step.group(1).equals("begin"),
                Integer.parseInt(step.group(2)),
                Long.parseLong(step.group(3)),
                step.group(4)));
      }
    }
    return steps;
  }

  public static void main(String[] args) {
    Topic<String, String> topic = Topic.ofStrings(args[1]);
    OutputStream out = new FileOutputStream(FileDescriptor.out); // Each line is written at once.
    Vertx vertx = Vertx.vertx();
    Gofka kafka = Gofka.builder(args[0]).vertx(vertx).connect();
    kafka
        .consume(topic)
        .group(args[2], Position.earliest())
        .instanceId("the-only-one")
        .concurrency(HANDLERS)
        .start(
            record -> {
              String place = record.partition() + " " + record.offset() + " " + record.key();
              print(out, "begin " + place);
              return Gofka.toUni(
                      () ->
                          vertx.timer(
                              1 + new SplittableRandom(place.hashCode()).nextInt(MAX_DELAY_MS),
                              TimeUnit.MILLISECONDS))
                  .invoke(() -> print(out, "end " + place));
            });
  }

  private static void print(OutputStream out, String line) {
    try {
      out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
