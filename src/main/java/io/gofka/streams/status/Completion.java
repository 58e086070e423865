package io.gofka.streams.status;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Plan;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.Clock;
import io.gofka.streams.operator.Times;
import io.smallrye.mutiny.Uni;
import java.time.Instant;

/** Tells an application that its inputs have all records before a time. */
public final class Completion implements Plan {
  /** The wall clocks of two machines may differ by so much. */
  static final long MAX_AHEAD_MS = 60_000;

  private final Applications applications;
  private final Application planned;
  private final Instant until;

  /**
   * @throws GofkaException.Refused as {@link #record} does
   */
  public Completion(Applications applications, Application planned, Instant until) {
    this.applications = applications;
    this.planned = planned;
    this.until = until;
    requirePast(planned.name(), until, Clock.SYSTEM.timestampMs());
  }

  /**
   * @throws GofkaException.Refused when the time is before 1970, or ahead of the wall clock
   */
  public static EncodedRecord record(String application, Instant until, long timestampMs) {
    requirePast(application, until, timestampMs);
    return new TimeRecords(application).complete(Times.of(until), timestampMs);
  }

  private static void requirePast(String application, Instant until, long timestampMs) {
    if (Times.of(until) < 0 || Times.of(until) > timestampMs + MAX_AHEAD_MS) {
      throw new GofkaException.Refused(
          "The input of %s can't be complete until %s: choose a time between 1970 and now, %s"
              .formatted(application, until, Instant.ofEpochSecond(timestampMs / 1_000)),
          null);
    }
  }

  @Override
  public Uni<Void> apply() {
    return applications
        .read(planned.name())
        .chain(
            now -> {
              if (now.isEmpty() || !now.get().identity().equals(planned.identity())) {
                throw new GofkaException.Refused(
                    planned.name() + " has been reset since this was planned; plan it again", null);
              }
              EncodedRecord record = record(planned.name(), until, Clock.SYSTEM.timestampMs());
              var topic = Topic.of(record.topic(), Codec.bytes(), Codec.bytes());
              return applications
                  .kafka()
                  .send(topic.record(record.key(), record.value()).partition(0));
            })
        .replaceWithVoid();
  }

  @Override
  public String toString() {
    return "the application %s closes its windows up to %s, once it has processed what its inputs have now. Earlier records that are written afterwards are late, so first complete the applications that write its inputs, and wait for their results"
        .formatted(planned.name(), until);
  }
}
