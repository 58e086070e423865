package io.gofka.bench;

import java.io.IOException;

/** How a producer's records reach three replicas: its {@code batch.size}, and the partitions. */
record Batching(int bytes, int partitions) {
  static final Batching DEFAULT = new Batching(16_384, ReplicatedTopic.NODES);
  static final Batching LARGE = new Batching(262_144, 12);

  /** The default of Kafka's producer. */
  static final int LINGER_MS = 5;

  String title() {
    return "batches of " + bytes / 1_024 + " KB";
  }

  BareProduce bare(BareServer.Job job) throws IOException {
    return BareProduce.replicated(job, partitions, bytes);
  }
}
