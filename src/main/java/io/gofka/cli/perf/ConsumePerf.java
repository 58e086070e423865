package io.gofka.cli.perf;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.value.Place;
import io.gofka.client.value.TimeAsOffset;
import io.smallrye.mutiny.Multi;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka perf consume}: reads as fast as possible. */
@Command(
    name = "consume",
    description = "Read records as fast as possible, without a group.",
    abbreviateSynopsis = true)
final class ConsumePerf implements Callable<Integer> {
  @Mixin private PerfOptions options;

  @Option(
      names = {"-n", "--records"},
      paramLabel = "N",
      description = "Number of records. Default: all that there are.")
  private Long records;

  @Option(
      names = "--from",
      paramLabel = "POSITION",
      defaultValue = "earliest",
      description = "Where to begin. Default: ${DEFAULT-VALUE}.")
  private String from;

  @Override
  public Integer call() {
    Position start = options.connection().position("--from", from);
    return options.measure(
        Map.of(),
        PerfOptions.Partitions.ALL,
        (kafka, measurement) -> read(kafka, start, measurement));
  }

  private void read(Gofka kafka, Position start, Measurement measurement) {
    if (start instanceof Place.AtOffset offset) {
      TimeAsOffset.refuse(
          offset,
          options.connection().await(kafka.admin().offsets(options.topic(), start)).values());
    }
    Topic<byte[], byte[]> topic = Topic.of(options.topic(), Codec.bytes(), Codec.bytes());
    Multi<KafkaRecord<byte[], byte[]>> all = kafka.read(topic, start, Position.latest());
    (records == null ? all : all.select().first(records))
        .ifNoItem()
        .after(options.connection().timeout())
        .failWith(this::late)
        .onItem()
        .invoke(record -> measurement.add(bytes(record)))
        .onItem()
        .ignoreAsUni()
        .await()
        .indefinitely();
  }

  private GofkaException late() {
    return new GofkaException.Unavailable(
        "No record of %s within %s s. Old records of a tiered topic need the bucket: see 'gofka tiered'."
            .formatted(options.topic(), options.connection().timeout().toSeconds()),
        null,
        true);
  }

  private static int bytes(KafkaRecord<byte[], byte[]> record) {
    return (record.key() == null ? 0 : record.key().length)
        + (record.value() == null ? 0 : record.value().length);
  }
}
