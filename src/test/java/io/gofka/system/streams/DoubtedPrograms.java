package io.gofka.system.streams;

import static io.gofka.streams.Aggregate.count;
import static io.gofka.streams.Windows.tumbling;
import static io.gofka.system.streams.InstanceProcess.topic;

import io.gofka.client.Codec;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import java.time.Duration;

/**
 * Programs with right results, of which an instance can't tell that they are right. They use only
 * what release 0.3.0 has, so that its classes can run them, too.
 */
final class DoubtedPrograms {
  /** Reminds of each key by a wall-clock timer. Its input is old. */
  static final String REMINDER = "reminder";

  /** Counts the reminders of each second. */
  static final String SECONDS = "seconds";

  /** Numbers the records of each key, and drops the heartbeats that come in all partitions. */
  static final String NUMBERING = "numbering";

  /** Copies its input. */
  static final String COPIER = "copier";

  static final String HEARTBEAT = "heartbeat";

  private DoubtedPrograms() {}

  static void describe(Streams app, String name) {
    switch (name) {
      case REMINDER ->
          app.stream(topic(name, "in"))
              .process("timers", Codec.int64(), new Reminder())
              .to(topic(name, "out"));
      case SECONDS ->
          app.stream(topic(REMINDER, "out"))
              .grace(Duration.ZERO)
              .keyBy("all", any -> "all", Codec.string())
              .aggregate("counts", tumbling(Duration.ofSeconds(1)), count())
              .results()
              .map(window -> window.start().getEpochSecond() + " " + window.value())
              .to(topic(name, "out"));
      case NUMBERING ->
          app.stream(topic(name, "in"))
              .<Long, String>process("numbers", Codec.int64(), DoubtedPrograms::number)
              .to(topic(name, "out"));
      default -> app.stream(topic(name, "in")).to(topic(name, "out"));
    }
  }

  /** The next version of {@link #COPIER}. Its added branch fails behind its repartition topic. */
  static void describeTrial(Streams app) {
    KeyedStream<String, String> in = app.stream(topic(COPIER, "in"));
    in.to(topic(COPIER, "out"));
    in.repartition("extra").map(text -> "" + Long.parseLong(text)).to(topic(COPIER, "out"));
  }

  private static void number(String value, KeyContext<String, Long, String> key) {
    if (!key.key().equals(HEARTBEAT)) {
      key.setState(key.state() == null ? 1 : key.state() + 1);
      key.emit(key.key() + " " + key.state());
    }
  }

  private static final class Reminder implements Processor<String, String, Long, String> {
    @Override
    public void onRecord(String value, KeyContext<String, Long, String> key) {
      key.setWallClockTimer("remind", Duration.ofMillis(100));
    }

    @Override
    public void onTimer(String name, KeyContext<String, Long, String> key) {
      key.emit(key.key());
    }
  }
}
