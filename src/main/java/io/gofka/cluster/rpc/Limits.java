package io.gofka.cluster.rpc;

/** Sizes, counts and timeouts of the connections between nodes. */
public final class Limits {
  /** The latest version of the protocol between nodes that this release speaks; see node.proto. */
  static final int VERSION = 9;

  /** The oldest version that this release speaks. */
  static final int LEAST_VERSION = 9;

  /**
   * The largest message. The largest entry of the metadata log has 16 MiB; an append request with
   * only this entry is slightly larger.
   */
  public static final int MAX_MESSAGE_BYTES = 18 * 1024 * 1024;

  /** The largest message before the greeting. */
  static final int MAX_GREETING_BYTES = 64 * 1024;

  /** HTTP/2 flow-control window of a connection after the greeting, for bulk data. */
  public static final int WINDOW_BYTES = 16 * 1024 * 1024;

  /** HTTP/2 flow-control window of one stream. */
  public static final int STREAM_WINDOW_BYTES = 8 * 1024 * 1024;

  static final int MAX_FRAME_BYTES = 256 * 1024;

  static final int MAX_HEADER_BYTES = 8 * 1024;

  /** Connections that a node accepts. */
  static final int MAX_CONNECTIONS = 512;

  static final int MAX_STREAMS_PER_CONNECTION = 1024;

  /**
   * Calls that the other side of a connection may cancel within {@link #CANCELLATION_WINDOW_S};
   * more are treated as an attack, and the connection is closed. Every command without an answer in
   * time is cancelled. Without a quorum, that may be all commands of a node, once a second.
   */
  static final int MAX_CANCELLATIONS = 16_384;

  static final int CANCELLATION_WINDOW_S = 30;

  /** Messages queued for a peer; when the queue is full, new ones are dropped. */
  static final int MAX_QUEUED_MESSAGES = 4096;

  /** The same in bytes of payload, unless a single message has more. */
  static final long MAX_QUEUED_BYTES = 32L * 1024 * 1024;

  /**
   * How long a server waits for TLS, and then for the greeting. {@link SlowHandshakes} waits as
   * long for each step. A connection on which nothing arrives ends earlier, at its idle timeout.
   */
  static final int HANDSHAKE_TIMEOUT_MS = 10_000;

  /** Timeout for the greeting of a replication stream. */
  public static final int GREETING_TIMEOUT_MS = 5_000;

  /** Time between two HTTP/2 pings on a connection. */
  static final int PING_INTERVAL_MS = 1_000;

  /** How long a stopping node waits until other nodes have the replies to their commands. */
  static final int DRAIN_TIMEOUT_MS = 2_000;

  /** The longest pause between two attempts to connect to a node. */
  static final int MAX_BACKOFF_MS = 2_000;

  /** Bulk connections are closed after this time without use. */
  static final int BULK_IDLE_MS = 30_000;

  /**
   * Latest entries that a node keeps for the nodes that follow its metadata, in bytes of payload.
   */
  public static final long MAX_FEED_BYTES = 16L * 1024 * 1024;

  /** The same in entries. */
  public static final int MAX_FEED_ENTRIES = 50_000;

  /** Payload in one frame of metadata, unless a single entry has more. */
  public static final int METADATA_FRAME_BYTES = 256 * 1024;

  /** A larger metadata snapshot is refused. */
  public static final long MAX_SNAPSHOT_BYTES = 1024L * 1024 * 1024;

  /**
   * The largest frame between replicas. A record batch is never split, and it may be as large as
   * the largest request that a broker accepts.
   */
  public static final int MAX_REPLICA_FRAME_BYTES = 256 * 1024 * 1024;

  /**
   * Bytes received from a leader that this broker's log shards have not processed yet. Above this,
   * reading from the leader pauses; it may still send up to the HTTP/2 window.
   */
  public static final long MAX_UNTAKEN_BYTES = 4L * 1024 * 1024;

  /** The same in frames. Also holds for frames from a follower. */
  public static final int MAX_UNTAKEN_FRAMES = 256;

  /**
   * Bytes that wait to be sent to a follower. Above this, the stream is closed. Log shards send
   * less than this ahead, unless a single record batch is larger.
   */
  public static final long MAX_UNSENT_BYTES = 512L * 1024 * 1024;

  /** The longest pause between two attempts to open a stream to a leader. */
  public static final int MAX_REPLICA_BACKOFF_MS = 1_000;

  /** The first such pause. */
  public static final int REPLICA_BACKOFF_MS = 100;

  /**
   * How long the stream to a broker stays open after it has stopped leading, in case it leads
   * again.
   */
  public static final int REPLICA_LINGER_MS = 3_000;

  /**
   * After so many bytes, a follower replaces its connection, and with it the TLS keys: BoringSSL
   * renews no key by itself. RFC 8446, section 5.5 allows 2^38.5 bytes for a key of AES-GCM. Tests
   * lower the limit by the property.
   */
  public static final long REPLICA_TLS_KEY_BYTES =
      Long.getLong("gofka.replica.tls.key.bytes", 1L << 37);

  private Limits() {}
}
