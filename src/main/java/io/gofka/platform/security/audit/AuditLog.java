package io.gofka.platform.security.audit;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log of a node, written to the logger {@value #LOGGER}.
 *
 * <p>Every change gets its line. Requests without effect are limited, because anybody can send
 * them: for each client, so that a flood doesn't hide the refusals of others, and in total.
 *
 * <p>Thread-safe. Requests that are allowed and change nothing never get here, so they take no
 * lock.
 */
public final class AuditLog {
  public static final String LOGGER = "io.gofka.audit";

  /** The period of both limits; it begins with the first line that they apply to. */
  static final long PERIOD_MS = 10_000;

  static final int MAX_LINES_PER_CLIENT = 50;
  static final int MAX_LINES = 250;

  private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

  /** Runs an action once after a delay, on any thread. */
  @FunctionalInterface
  public interface Timer {
    void after(long delayMs, Runnable action);
  }

  private record Client(String principal, InetAddress host) {}

  private final Consumer<String> out;
  private final Timer timer;

  /** Has at most {@link #MAX_LINES} entries. */
  private final Map<Client, Integer> linesByClient = new HashMap<>();

  private final AtomicLong failedLogins = new AtomicLong();

  private int lines;
  private long leftOut;

  public AuditLog(Timer timer) {
    this(timer, line -> LOG.info("{}", line));
  }

  /**
   * @param out gets the lines instead of the logger
   */
  public AuditLog(Timer timer, Consumer<String> out) {
    this.timer = timer;
    this.out = out;
  }

  /** An administrative request was carried out, at least in part, or its outcome is unknown. */
  public void changed(AuditEntry entry) {
    out.accept(entry.line());
  }

  /** A request was denied, or has had no effect for another reason. */
  public void refused(AuditEntry entry) {
    if (admit(new Client(entry.principal(), entry.host()))) {
      out.accept(entry.line());
    }
  }

  /**
   * A login has failed. The limit applies to the host, because the client can give any name.
   *
   * @param user the name that the client has given; may be empty
   * @param method such as the SASL mechanism; may be empty
   */
  public void loginFailed(String user, InetAddress host, String method, String reason) {
    failedLogins.incrementAndGet();
    if (admit(new Client("", host))) {
      String principal = user.isEmpty() ? "" : "User:" + user;
      out.accept(new AuditEntry(principal, host, "Login", method, "failed: " + reason).line());
    }
  }

  /** Since the start, including the logins whose lines were left out. */
  public long failedLogins() {
    return failedLogins.get();
  }

  private synchronized boolean admit(Client client) {
    if (lines == MAX_LINES || linesByClient.getOrDefault(client, 0) == MAX_LINES_PER_CLIENT) {
      leftOut++;
      return false;
    }
    if (lines == 0) {
      timer.after(PERIOD_MS, this::endPeriod);
    }
    lines++;
    linesByClient.merge(client, 1, Integer::sum);
    return true;
  }

  private synchronized void endPeriod() {
    if (leftOut > 0) {
      out.accept(leftOut + " more refused requests and failed logins were not logged");
    }
    linesByClient.clear();
    lines = 0;
    leftOut = 0;
  }
}
