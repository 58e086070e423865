package io.gofka.client.send;

import io.gofka.client.value.RecordToSend;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import java.lang.StackWalker.StackFrame;
import java.lang.ref.Cleaner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Finds sends without a subscriber, which send nothing.
 *
 * <p>Whoever calls a blocking handler watches it, so that a send that the handler has forgotten is
 * logged when it returns:
 *
 * <pre>{@code
 * try (var watch = ForgottenSends.watch()) {
 *   handler.handle(record);
 * }
 * }</pre>
 *
 * <p>Elsewhere, a subscriber may come later. With {@code -Dgofka.client.debug=true}, a send is
 * logged when the garbage collector finds that it never had one.
 */
public final class ForgottenSends implements AutoCloseable {
  private static final Logger LOG = Loggers.of(ForgottenSends.class);
  private static final boolean DEBUG = Boolean.getBoolean("gofka.client.debug");

  /** Of one handler call; those that it creates beyond are not watched. */
  private static final int MAX_WATCHED = 1_000;

  private static final List<String> OWN_PACKAGES =
      List.of("io.gofka.client.send.", "io.gofka.client.facade.");
  private static final ThreadLocal<ForgottenSends> WATCHING = new ThreadLocal<>();

  /** By the line that has created the send, so that no mistake hides another. */
  private static final Map<String, LogPace> PACES = new ConcurrentHashMap<>();

  private final List<Mark> created = new ArrayList<>();

  private ForgottenSends() {}

  /** Watches the sends that this thread creates until it is closed. */
  public static ForgottenSends watch() {
    ForgottenSends watch = new ForgottenSends();
    WATCHING.set(watch);
    return watch;
  }

  /** Logs the sends that still have no subscriber. */
  @Override
  public void close() {
    WATCHING.remove();
    created.removeIf(Mark::hasSubscriber);
    if (!created.isEmpty()) {
      created
          .get(0)
          .log(
              "had no subscriber when the blocking handler returned, so nothing was sent."
                  + " Call await() on it, or use sendAndForget()."
                  + (created.size() == 1 ? "" : " The call has forgotten " + created.size() + "."));
    }
  }

  /** Notes that a record is about to be sent, if somebody wants to know. */
  static Mark created(SendUni send, RecordToSend<?, ?> record) {
    ForgottenSends watch = WATCHING.get();
    return watch == null && !DEBUG ? Mark.NONE : mark(send, "The send to " + record.topic(), watch);
  }

  /** Notes that a stream is about to be sent, if somebody wants to know. */
  static Mark created(SendAllMulti send) {
    ForgottenSends watch = WATCHING.get();
    return watch == null && !DEBUG ? Mark.NONE : mark(send, "The sendAll", watch);
  }

  private static Mark mark(Object send, String name, ForgottenSends watch) {
    Mark mark = new Mark(name, caller());
    if (watch != null) {
      watch.add(mark);
    } else {
      Garbage.CLEANER.register(send, mark::logUnlessSubscribed);
    }
    return mark;
  }

  private void add(Mark mark) {
    if (created.size() == MAX_WATCHED) {
      created.removeIf(Mark::hasSubscriber);
    }
    if (created.size() < MAX_WATCHED) {
      created.add(mark);
    }
  }

  private static String caller() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .filter(
                        frame -> OWN_PACKAGES.stream().noneMatch(frame.getClassName()::startsWith))
                    .findFirst()
                    .map(StackFrame::toString)
                    .orElse("an unknown place"));
  }

  /** Only debug mode needs its thread. */
  private static final class Garbage {
    static final Cleaner CLEANER = Cleaner.create();
  }

  /** What is known of one send. Must not refer to it, or it would never be garbage. */
  static final class Mark {
    /** Of sends that nobody watches. */
    static final Mark NONE = new Mark("", "");

    private final String name;
    private final String caller;
    private volatile boolean subscribed;

    private Mark(String name, String caller) {
      this.name = name;
      this.caller = caller;
    }

    void subscribed() {
      if (this != NONE) {
        subscribed = true;
      }
    }

    private boolean hasSubscriber() {
      return subscribed;
    }

    private void log(String problem) {
      String message = name + " that was created at " + caller + " " + problem;
      PACES
          .computeIfAbsent(caller, line -> new LogPace())
          .line(Clock.SYSTEM.nowMs(), message)
          .ifPresent(LOG::warn);
    }

    private void logUnlessSubscribed() {
      if (!subscribed) {
        log(
            "never had a subscriber, so nothing was sent. Return it, chain it, call await() on it,"
                + " or use sendAndForget().");
      }
    }
  }
}
