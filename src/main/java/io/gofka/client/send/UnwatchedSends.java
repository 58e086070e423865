package io.gofka.client.send;

import io.gofka.client.GofkaException;
import io.gofka.client.SentRecord;
import io.gofka.client.connection.UserContext;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import org.slf4j.Logger;

/** Sends records for whose answers nobody waits: failures are logged. */
final class UnwatchedSends {
  private static final Logger LOG = Loggers.of(UnwatchedSends.class);

  private final ProducerShell shell;
  private final LogPace pace = new LogPace();

  UnwatchedSends(ProducerShell shell) {
    this.shell = shell;
  }

  /**
   * @throws IllegalStateException when the client is closed
   */
  void send(RecordToSend<?, ?> record) {
    UnwatchedRecord encoded;
    try {
      encoded =
          shell.encode(
              record,
              shell.observer().tracer().current(io.smallrye.mutiny.Context::empty),
              UnwatchedRecord::new);
    } catch (GofkaException unusable) {
      log(unusable.getMessage());
      return;
    }
    if (encoded.heldBytes() > shell.freeBytes()) {
      String problem =
          "a record for " + record.topic() + " was dropped, because the buffer is full";
      if (shell.observer().isOn()) {
        encoded.observation().end(new GofkaException.Unavailable(problem, null, false));
      }
      log(problem);
    } else {
      shell.add(encoded);
    }
  }

  private void log(String problem) {
    pace.line(Clock.SYSTEM.nowMs(), "sendAndForget: " + problem).ifPresent(LOG::warn);
  }

  private final class UnwatchedRecord extends QueuedRecord {
    UnwatchedRecord(EncodedRecord content) {
      super(content);
    }

    @Override
    UserContext context() {
      return shell.loopContext();
    }

    @Override
    void succeed(SentRecord sent) {}

    @Override
    void fail(Throwable cause) {
      log(cause.getMessage());
    }
  }
}
