package io.gofka.dashboard.area.node;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionCount;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * How a cluster's partitions are, counted from its metadata. Internal topics are left out, or
 * counted apart where something is wrong; see {@link PartitionCount}.
 */
public final class Placement {
  /** Copies of partitions on one broker, without those of internal topics. */
  public static final class Copies {
    private int leads;
    private int follows;
    private int behind;
    private int offline;

    public int leads() {
      return leads;
    }

    /** In sync. */
    public int follows() {
      return follows;
    }

    /** Not in sync. */
    public int behind() {
      return behind;
    }

    /** With those that are offline. */
    public int all() {
      return leads + follows + behind + offline;
    }
  }

  /** What a broker has of a partition. */
  public enum Copy {
    NONE('-'),
    LEADS('L'),
    FOLLOWS('f'),
    /** Not in sync. */
    BEHIND('s'),
    /** The broker is fenced or stops. */
    OFFLINE('x');

    private final char letter;

    Copy(char letter) {
      this.letter = letter;
    }

    /** For browsers. */
    public char letter() {
      return letter;
    }

    public boolean isWell() {
      return this != BEHIND && this != OFFLINE;
    }

    public static Copy of(ClusterImage image, PartitionImage partition, int broker) {
      if (!partition.replicas().contains(broker)) {
        return NONE;
      }
      if (!image.isActive(broker)) {
        return OFFLINE;
      }
      if (partition.leader() == broker) {
        return LEADS;
      }
      return partition.isr().contains(broker) ? FOLLOWS : BEHIND;
    }
  }

  private final ClusterImage image;
  private final SortedMap<Integer, Copies> brokers = new TreeMap<>();
  private int topics;
  private int partitions;
  private int allPartitions;
  private PartitionCount withoutLeader = PartitionCount.NONE;
  private PartitionCount belowMinimum = PartitionCount.NONE;
  private PartitionCount withFewerCopies = PartitionCount.NONE;
  private final SortedMap<Integer, Integer> wanted = new TreeMap<>();
  private final SortedMap<String, Integer> shortOf = new TreeMap<>();

  private Placement(ClusterImage image, ToIntFunction<String> minIsr) {
    this.image = image;
    image.brokers().keySet().forEach(id -> brokers.put(id, new Copies()));
    image.topicsByName().values().forEach(topic -> add(topic, minIsr.applyAsInt(topic.name())));
  }

  public static Placement of(ClusterImage image) {
    return of(image, topic -> 0);
  }

  /**
   * @param minIsr of a topic, for an image without eligible leader replicas; 0 if unknown
   */
  static Placement of(ClusterImage image, ToIntFunction<String> minIsr) {
    return new Placement(image, minIsr);
  }

  private void add(TopicImage topic, int minIsr) {
    boolean internal = topic.internal();
    PartitionCount one = PartitionCount.one(topic.name());
    topics += internal ? 0 : 1;
    for (PartitionImage partition : topic.partitions()) {
      allPartitions++;
      judge(partition, one, minIsr);
      if (!internal) {
        partitions++;
        wanted.merge(partition.replicationFactor(), 1, Integer::sum);
        partition.replicas().forEach(broker -> count(partition, broker));
      }
    }
  }

  private void judge(PartitionImage partition, PartitionCount one, int minIsr) {
    if (!partition.hasLeader()) {
      withoutLeader = withoutLeader.plus(one);
    } else if (!partition.elr().isEmpty()
        || partition.isr().size() < Math.min(minIsr, partition.replicationFactor())) {
      belowMinimum = belowMinimum.plus(one);
    }
    if (partition.isUnderReplicated()) {
      int replicas = partition.replicationFactor();
      withFewerCopies = withFewerCopies.plus(one);
      shortOf.merge((replicas - partition.outOfSyncCount()) + " of " + replicas, 1, Integer::sum);
    }
  }

  private void count(PartitionImage partition, int broker) {
    Copies copies = brokers.computeIfAbsent(broker, id -> new Copies());
    switch (Copy.of(image, partition, broker)) {
      case LEADS -> copies.leads++;
      case FOLLOWS -> copies.follows++;
      case BEHIND -> copies.behind++;
      case OFFLINE -> copies.offline++;
      case NONE -> {}
    }
  }

  public ClusterImage image() {
    return image;
  }

  /** Without internal ones. */
  public int topics() {
    return topics;
  }

  /** Without those of internal topics. */
  public int partitions() {
    return partitions;
  }

  public int allPartitions() {
    return allPartitions;
  }

  public PartitionCount withoutLeader() {
    return withoutLeader;
  }

  /** With a leader, but so few copies in sync that records with {@code acks=all} are refused. */
  public PartitionCount belowMinimum() {
    return belowMinimum;
  }

  public PartitionCount withFewerCopies() {
    return withFewerCopies;
  }

  /** Such as {@code 2 of 3}, the same for all partitions with fewer copies; else empty. */
  public String copiesInSync() {
    return shortOf.size() == 1 ? shortOf.firstKey() : "";
  }

  /** Partitions with a single replica, without those of internal topics. */
  public int withOneCopy() {
    return wanted.getOrDefault(1, 0);
  }

  /** Copies of each partition; 0 when they differ. */
  public int copies() {
    return wanted.size() == 1 ? wanted.firstKey() : 0;
  }

  /** By broker id. */
  public Map<Integer, Copies> brokers() {
    return brokers;
  }

  public Copies on(int broker) {
    return brokers.getOrDefault(broker, new Copies());
  }
}
