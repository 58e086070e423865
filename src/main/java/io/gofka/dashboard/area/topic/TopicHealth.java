package io.gofka.dashboard.area.topic;

import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.tools.admin.PartitionHealth;

/**
 * How many partitions of a topic are in trouble.
 *
 * @param leaderless can't be written or read
 * @param behind have fewer in-sync copies than they should have
 */
record TopicHealth(int partitions, int leaderless, int behind) {
  static TopicHealth of(TopicImage topic) {
    int leaderless = 0;
    int behind = 0;
    for (PartitionImage partition : topic.partitions()) {
      PartitionHealth health =
          PartitionHealth.of(
              partition.hasLeader(),
              partition.replicas(),
              partition.isr(),
              partition.addingReplicas());
      leaderless += health == PartitionHealth.LEADERLESS ? 1 : 0;
      behind += health == PartitionHealth.BEHIND ? 1 : 0;
    }
    return new TopicHealth(topic.partitions().size(), leaderless, behind);
  }

  /** The kinds of the page's states: bad, warn or ok. */
  String level() {
    return leaderless > 0 ? "bad" : behind > 0 ? "warn" : "ok";
  }

  /** A few words, such as "2 without leader". */
  String words() {
    if (leaderless > 0) {
      return leaderless == partitions ? "no leader" : leaderless + " without leader";
    }
    return behind > 0 ? behind + " under-replicated" : "healthy";
  }

  /** The worst first. */
  int weight() {
    return leaderless * 100_000 + behind;
  }
}
