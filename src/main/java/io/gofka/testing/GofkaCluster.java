package io.gofka.testing;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A real Kafka cluster inside this JVM, for tests: in memory, on free ports of 127.0.0.1. Any Kafka
 * client can use it.
 *
 * <pre>{@code
 * try (var cluster = GofkaCluster.start("orders", "bills")) {
 *   startBilling(cluster.bootstrap());
 *   cluster.send("orders", "o-1", "950 cents");
 *   assertEquals("950 cents", cluster.awaitRecords("bills", 1).get(0).value());
 * }
 * }</pre>
 *
 * <p>Each method returns when its effect can be seen, and may be called from any thread. What
 * doesn't happen within 30 seconds fails with an {@link AssertionError} that says what is missing.
 */
public interface GofkaCluster extends AutoCloseable {
  /**
   * Starts one node, and returns when it can be used. Creates these topics, with one partition
   * each.
   */
  static GofkaCluster start(String... topics) {
    return builder().topics(topics).start();
  }

  /** For more nodes, partitions and settings. */
  static Builder builder() {
    return new ClusterBuilder();
  }

  /** What is to be started. */
  interface Builder {
    /**
     * Number of nodes, 1 by default. They are called 1, 2, 3 and so on. Topics have as many
     * replicas, up to 3.
     */
    Builder nodes(int count);

    /** Creates these topics, with one partition each. */
    Builder topics(String... names);

    /** Creates a topic. */
    Builder topic(String name, int partitions);

    /**
     * A setting of all brokers, by its Kafka name, such as {@code message.max.bytes}. What it
     * doesn't name is as on every broker, except that groups begin at once.
     */
    Builder setting(String name, String value);

    /** Stores the data in this folder, and leaves it there. Default: nothing is left. */
    Builder folder(Path folder);

    /** Node 1 serves clients at this port, node 2 at the next, and so on. Default: free ports. */
    default Builder port(int first) {
      throw new UnsupportedOperationException("this cluster chooses its ports");
    }

    /**
     * Clients must use TLS. The certificates are new, and for 127.0.0.1 and localhost; {@link
     * GofkaCluster#clientSettings()} has their CA.
     */
    default Builder tls() {
      throw new UnsupportedOperationException("this cluster has no TLS");
    }

    /**
     * Clients must log in by SASL, and this is one of the users, for SCRAM and PLAIN. A user that
     * is in the {@link #folder} already keeps the password that it has.
     */
    default Builder user(String name, String password) {
      throw new UnsupportedOperationException("this cluster has no users");
    }

    /**
     * Applies a cluster file, with its topics, users, ACLs, quotas and schemas. Topics get at most
     * one replica for each node. ACLs need the setting {@code authorizer.class.name}.
     */
    default Builder clusterFile(Path file) {
      throw new UnsupportedOperationException("this cluster takes no cluster file");
    }

    /**
     * Starts the nodes, and returns when they can be used.
     *
     * @throws IllegalArgumentException when a setting or the cluster file is wrong; names all
     *     mistakes
     * @throws IllegalStateException when the start fails; says why, and leaves nothing behind
     */
    GofkaCluster start();
  }

  /** What Kafka clients need for {@code bootstrap.servers}: {@code host:port} of each node. */
  String bootstrap();

  /**
   * All that a Kafka client needs to connect, by Kafka's names: {@code bootstrap.servers}, the CA
   * in PEM, the login of the first user, and a certificate if {@code ssl.client.auth} asks for one.
   * Each call returns a new map, to which more can be added.
   */
  default Map<String, String> clientSettings() {
    return new HashMap<>(Map.of("bootstrap.servers", bootstrap()));
  }

  /**
   * The same for another user: with its password, and with a certificate for {@code CN=user}.
   *
   * @throws IllegalArgumentException when the cluster has no way to know this user
   */
  default Map<String, String> clientSettings(String user) {
    throw new IllegalArgumentException("There is no user " + user);
  }

  /**
   * What serializers need for {@code schema.registry.url}: the URL of each node's schema registry,
   * with commas between them. The first call opens their ports.
   */
  default String registryUrl() {
    throw new UnsupportedOperationException("this cluster has no schema registry");
  }

  /** Creates a topic with a name that no other has, and returns the name. */
  String createTopic(int partitions);

  /**
   * Creates a topic.
   *
   * @throws IllegalStateException when it is there already
   */
  default void createTopic(String name, int partitions) {
    createTopic(name, partitions, Map.of());
  }

  /**
   * Creates a topic.
   *
   * @param settings by their Kafka names, such as {@code cleanup.policy}
   * @throws IllegalStateException when it is there already
   */
  void createTopic(String name, int partitions, Map<String, String> settings);

  /**
   * Sends a record, and returns when all in-sync replicas have it.
   *
   * @param key may be {@code null}
   * @param value {@code null} for a tombstone
   */
  void send(String topic, String key, String value);

  /** The same with headers, in the order of the map. */
  default void send(String topic, String key, String value, Map<String, String> headers) {
    throw new UnsupportedOperationException("this cluster sends no headers");
  }

  /** The same for a record that isn't text. */
  default void sendBytes(String topic, byte[] key, byte[] value, Map<String, byte[]> headers) {
    throw new UnsupportedOperationException("this cluster sends only text");
  }

  /** All records that a topic has now, by partition and offset. */
  List<StoredRecord> records(String topic);

  /** Waits until a topic has so many records or more, and returns all of them. */
  List<StoredRecord> awaitRecords(String topic, int count);

  /** The same with another limit than 30 seconds. */
  List<StoredRecord> awaitRecords(String topic, int count, Duration limit);

  /**
   * Waits until a consumer group has committed all records that a topic has now. Then a test can
   * tell what the program has made of them, and that it has done nothing. A {@code KafkaConsumer}
   * commits each five seconds, unless {@code auto.commit.interval.ms} says otherwise.
   *
   * <p>For an application of Streams, this doesn't wait for the operators after a {@code keyBy} or
   * another repartition topic. Wait for the application's output instead.
   */
  void awaitConsumed(String group, String topic);

  /** The number of the node that leads a partition. Waits until there is one. */
  int leader(String topic, int partition);

  /**
   * Ends a node as {@code kill -9} ends a broker: its connections break, and its port is closed.
   * Does nothing when it is killed already.
   */
  void kill(int node);

  /**
   * Starts a node again on the same port, with the data that it had stored when it was killed. If
   * it is running, it is killed first.
   */
  void restart(int node);

  /**
   * Kills a node, and deletes all its files. After {@link #restart}, the node copies its replicas
   * from the leaders. Records without another replica are lost.
   *
   * @throws IllegalStateException when the cluster has only one node
   */
  default void loseDisk(int node) {
    throw new UnsupportedOperationException("this cluster loses no disks");
  }

  /**
   * Flips a bit in the checksum of a record's batch, in one node's replica. The node finds the
   * damage, and repairs the batch from another replica. Until then, reads of the batch from this
   * node fail with {@code KAFKA_STORAGE_ERROR}.
   *
   * @throws IllegalArgumentException when the node has no intact record at this offset
   * @throws IllegalStateException when the node is killed
   */
  default void damageRecord(int node, String topic, int partition, long offset) {
    throw new UnsupportedOperationException("this cluster damages no records");
  }

  /**
   * Waits until all replicas of all partitions are in sync, as after {@link #restart}.
   *
   * @throws IllegalStateException when a killed node has some of them
   */
  void awaitReplicated();

  /**
   * Moves the date of all nodes on, and returns when they have done what is due then: records that
   * are too old are deleted, topics are compacted but for their newest segment, and offsets of
   * groups without members expire. Members of groups that give no sign of life lose their
   * partitions after some seconds, the others stay. Records that are sent later count as new.
   */
  void advance(Duration duration);

  /** Ends all nodes. Their records are gone, except in a folder. May be called again. */
  @Override
  void close();
}
