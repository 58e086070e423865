package io.gofka.system.share;

import io.gofka.system.ShareQueue;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** A member of a share group in a process of its own that never acknowledges what it gets. */
final class HoldingMember {
  private static final String PREFIX = "holds ";
  private static final String END = " end";
  private static final int RECORDS = 3;

  private HoldingMember() {}

  /** Arguments: the bootstrap servers, and the name of a {@link ShareQueue}. */
  public static void main(String[] args) throws InterruptedException {
    var member = ShareQueue.subscribe(args[0], args[1], ShareQueue.atMost(RECORDS));
    var held = ShareQueue.deliveries(ShareQueue.next(member));
    System.out.println(PREFIX + String.join(" ", held) + END);
    new CountDownLatch(1).await();
  }

  /** Starts one, kills it when it has records, and returns their {@link ShareQueue#deliveries}. */
  static List<String> takeAndDie(String bootstrap, String name) {
    var command =
        Java.onTestClassPath("96m", HoldingMember.class.getName(), List.of(bootstrap, name));
    try (var process = ForkedProcess.start(command)) {
      Await.until(
          () -> "the member has records: " + process.err(),
          () -> process.out().lines().anyMatch(HoldingMember::isReport));
      process.kill();
      String line = process.out().lines().filter(HoldingMember::isReport).findAny().orElseThrow();
      return List.of(line.substring(PREFIX.length(), line.length() - END.length()).split(" ", -1));
    }
  }

  private static boolean isReport(String line) {
    return line.startsWith(PREFIX) && line.endsWith(END);
  }
}
