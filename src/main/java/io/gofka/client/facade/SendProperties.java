package io.gofka.client.facade;

import static io.gofka.client.facade.Property.choice;
import static io.gofka.client.facade.Property.duration;
import static io.gofka.client.facade.Property.large;
import static io.gofka.client.facade.Property.number;

import io.gofka.client.send.SendSettings;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The properties behind {@link SendSettings}. */
final class SendProperties {
  private static final SendSettings DEFAULTS = SendSettings.defaults();

  private static final Property<Integer> LINGER =
      duration(
          "linger.ms",
          0,
          DEFAULTS.lingerMs(),
          "How long a batch waits for more records before it is sent.");
  private static final Property<Integer> BATCH =
      number(
          "batch.size",
          0,
          Integer.MAX_VALUE,
          DEFAULTS.batchBytes(),
          "Size in bytes at which a batch is full, and sent at once. Unless this is set, a partition with a backlog merges its batches, up to 256 KiB and 500 records.");
  private static final Property<Long> BUFFER =
      large(
          "buffer.memory",
          1,
          DEFAULTS.bufferBytes(),
          "Size in bytes of all records that aren't stored yet; more wait for room.");
  private static final Property<Integer> MAX_REQUEST =
      number(
          "max.request.size",
          1,
          Integer.MAX_VALUE,
          DEFAULTS.maxRequestBytes(),
          "Maximum size in bytes of a request with records, and so of a record.");
  private static final Property<Integer> DELIVERY_TIMEOUT =
      duration(
          "delivery.timeout.ms",
          1,
          DEFAULTS.deliveryTimeoutMs(),
          "Time to store a record, with all attempts. After it, sending fails.");
  private static final Property<Codec> COMPRESSION =
      choice(
          "compression.type",
          codecs(),
          DEFAULTS.compression().codec(),
          "How batches are compressed.");
  private static final Property<Integer> GZIP_LEVEL = level(Codec.GZIP, -1, 9);
  private static final Property<Integer> LZ4_LEVEL = level(Codec.LZ4, 1, 17);
  private static final Property<Integer> ZSTD_LEVEL = level(Codec.ZSTD, -131_072, 22);

  static final List<Property<?>> ALL =
      List.of(
          LINGER,
          BATCH,
          BUFFER,
          MAX_REQUEST,
          DELIVERY_TIMEOUT,
          COMPRESSION,
          GZIP_LEVEL,
          LZ4_LEVEL,
          ZSTD_LEVEL);

  private SendProperties() {}

  private static Map<String, Codec> codecs() {
    Map<String, Codec> codecs = new LinkedHashMap<>();
    for (Codec codec : Codec.values()) {
      codecs.put(codec.configName(), codec);
    }
    return codecs;
  }

  private static Property<Integer> level(Codec codec, int lowest, int highest) {
    String name = codec.configName();
    return number(
        "compression." + name + ".level",
        lowest,
        highest,
        Compression.of(codec).level(),
        "Level of " + name + ": higher ones compress better and take longer.");
  }

  static SendSettings read(GivenProperties given) {
    var settings =
        new SendSettings(
            given.read(LINGER),
            given.read(BATCH),
            given.read(BUFFER),
            given.read(MAX_REQUEST),
            given.read(DELIVERY_TIMEOUT),
            compression(given));
    return given.values().containsKey(BATCH.name()) ? settings : settings.withMergedBatches();
  }

  private static Compression compression(GivenProperties given) {
    int gzip = given.read(GZIP_LEVEL);
    int lz4 = given.read(LZ4_LEVEL);
    int zstd = given.read(ZSTD_LEVEL);
    Codec codec = given.read(COMPRESSION);
    return switch (codec) {
      case NONE, SNAPPY -> Compression.of(codec);
      case GZIP -> new Compression(codec, gzip);
      case LZ4 -> new Compression(codec, lz4);
      case ZSTD -> new Compression(codec, zstd);
    };
  }
}
