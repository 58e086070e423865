package io.gofka.streams.status;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.Windows;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.TaskId;
import io.gofka.tools.streams.Summary;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** An application with two tasks before a repartitioning and two behind it, and its reports. */
public final class Shop {
  public static final long NOW_MS = 1_767_258_000_000L;
  public static final UUID ID = new UUID(1, 1);
  public static final StatusRecords RECORDS = new StatusRecords("shop");
  public static final AppVersion VERSION = version("hourly");

  private Shop() {}

  public static AppVersion version(String windows) {
    Streams app = Streams.named("shop");
    app.stream(Topic.ofStrings("orders"))
        .grace(Duration.ofSeconds(5))
        .keyBy("by-customer", order -> order, Codec.string())
        .aggregate(windows, Windows.tumbling(Duration.ofHours(1)), Aggregate.count())
        .results()
        .map(window -> window.value().toString())
        .to(Topic.ofStrings("totals"));
    return AppVersion.of(new Layout(Description.of(app).topology(), Map.of("orders", 2)));
  }

  /**
   * @param name such as {@code orders-1}
   * @param behindMs negative when it has no time
   */
  public static InstanceReport.Task task(String name, Phase phase, long lag, long behindMs) {
    int dash = name.lastIndexOf('-');
    return new InstanceReport.Task(
        new TaskId(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1))),
        phase,
        lag,
        behindMs < 0 ? Optional.empty() : Optional.of(NOW_MS - behindMs),
        0,
        0,
        0,
        phase == Phase.STUCK
            ? Optional.of("hourly fails at offset 4711:\nlong overflow")
            : Optional.empty(),
        Optional.empty(),
        phase == Phase.RESTORING
            ? Optional.of(new InstanceReport.Restore(62, Optional.of(9_000L)))
            : Optional.empty());
  }

  public static InstanceReport report(String instance, long ageMs, InstanceReport.Task... tasks) {
    return new InstanceReport(instance, VERSION.hash(), NOW_MS - ageMs, List.of(tasks), List.of());
  }

  /** A reader that has had the identity and {@link #VERSION}, and then these. */
  public static StatusReader readerOf(EncodedRecord... records) {
    StatusReader reader = new StatusReader("shop");
    add(reader, RECORDS.identity(ID, NOW_MS));
    add(reader, RECORDS.version(VERSION, NOW_MS));
    for (EncodedRecord record : records) {
      add(reader, record);
    }
    return reader;
  }

  public static void add(StatusReader reader, EncodedRecord record) {
    reader.add(record.key(), record.value());
  }

  public static Summary summary(int members, InstanceReport... reports) {
    StatusReader reader = readerOf();
    for (InstanceReport report : reports) {
      add(reader, RECORDS.report(report));
    }
    return Summary.of(reader.application(), StoredDrops.NONE, members, NOW_MS);
  }
}
