package io.gofka.bench;

import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.util.List;
import java.util.stream.Stream;

/** What the operators of Apache Kafka would set. */
final class KafkaTuning {
  /** What {@code kafka-server-start.sh} chooses, beside the heap and G1 that all brokers get. */
  static final List<String> SCRIPT_OPTIONS =
      List.of(
          "-server",
          "-XX:MaxGCPauseMillis=20",
          "-XX:InitiatingHeapOccupancyPercent=35",
          "-XX:+ExplicitGCInvokesConcurrent",
          "-XX:MaxInlineLevel=15");

  /** The kernel sizes the socket buffers. More replica fetchers gain nothing on two cores. */
  private static final List<String> USUAL =
      List.of(
          "socket.send.buffer.bytes=-1",
          "socket.receive.buffer.bytes=-1",
          "replica.socket.receive.buffer.bytes=-1",
          "ssl.cipher.suites=" + BareCipher.SUITE);

  /** A later setting replaces an earlier setting of the same name. */
  static final List<String> SETTINGS =
      Stream.concat(USUAL.stream(), Comparison.words("GOFKA_BENCH_KAFKA").stream()).toList();

  private KafkaTuning() {}

  /** A follower's fetch can take all that a producer has in flight. Gofka ignores the setting. */
  static BrokerSettings forLongRoundTrips(BrokerSettings usual) {
    return usual.with("replica.fetch.max.bytes", "8388608");
  }

  static Broker process(BrokerSettings common) {
    BrokerSettings settings = common;
    for (String option : SCRIPT_OPTIONS) {
      settings = settings.withJvmOption(option);
    }
    for (String setting : SETTINGS) {
      String[] parts = setting.split("=", 2);
      if (parts.length != 2) {
        throw new IllegalArgumentException("GOFKA_BENCH_KAFKA takes NAME=VALUE, not " + setting);
      }
      settings = settings.with(parts[0], parts[1]);
    }
    return new ApacheKafkaProcess(settings);
  }
}
