package io.gofka.client.send;

import io.gofka.client.Header;
import io.gofka.client.SentRecord;
import io.gofka.client.connection.UserContext;
import io.gofka.client.observe.Observation;
import io.gofka.client.observe.Span;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A record on its way to the broker, and whoever waits for the answer. Made on the thread that
 * sends it; afterwards confined to the client's event loop.
 */
abstract class QueuedRecord {
  /** What Kafka's format adds to key, value and headers, at most in practice. */
  private static final int FORMAT_BYTES = 21;

  /** The same with the longest varints. */
  private static final int MAX_FORMAT_BYTES = 36;

  /** Objects on the heap around key and value, and those of the subscriber. */
  private static final int OBJECT_BYTES = 350;

  private static final byte[][] NO_HEADERS = {};

  private final int heldBytes;
  private EncodedRecord content;
  private byte[][] headers;
  private int sizeInBytes;
  private int keyHash;
  private long startedMs;
  private SendScope scope;
  private Observation observation = Observation.NONE;
  private Span caller = Span.NONE;

  QueuedRecord(EncodedRecord content) {
    setContent(content);
    this.heldBytes = sizeInBytes + OBJECT_BYTES;
  }

  /** Also in place of a draft, whose size goes on counting in the buffer. */
  final void setContent(EncodedRecord content) {
    this.content = content;
    this.headers = content.headers().isEmpty() ? NO_HEADERS : flat(content.headers());
    int size = FORMAT_BYTES + length(content.key()) + length(content.value());
    for (byte[] part : headers) {
      size += length(part) + Short.BYTES;
    }
    this.sizeInBytes = size;
    this.keyHash =
        content.key() == null || content.partition() >= 0 ? 0 : Murmur2.hash(content.key());
  }

  private static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  private static byte[][] flat(List<Header> headers) {
    byte[][] flat = new byte[2 * headers.size()][];
    for (int i = 0; i < headers.size(); i++) {
      flat[2 * i] = headers.get(i).name().getBytes(StandardCharsets.UTF_8);
      flat[2 * i + 1] = headers.get(i).value();
    }
    return flat;
  }

  final EncodedRecord content() {
    return content;
  }

  /** Names and values in turn. */
  final byte[][] headers() {
    return headers;
  }

  /** In a batch, before compression. */
  final int sizeInBytes() {
    return sizeInBytes;
  }

  /** The most that so many records take in a batch, if their sizes add up to so many bytes. */
  static int maxSizeInBytes(int records, int bytes) {
    int forLongHeaders = bytes / 2_048; // From 8 KiB on, a length takes up to 3 bytes more.
    return bytes + records * (MAX_FORMAT_BYTES - FORMAT_BYTES) + forLongHeaders;
  }

  /** In the buffer. */
  final int heldBytes() {
    return heldBytes;
  }

  static long heldBytes(List<QueuedRecord> records) {
    return records.stream().mapToLong(record -> record.heldBytes).sum();
  }

  /** Of a record that has a key, and no partition yet. */
  final int keyHash() {
    return keyHash;
  }

  /** When its time for delivery began. */
  final long startedMs() {
    return startedMs;
  }

  final void start(long nowMs) {
    startedMs = nowMs;
  }

  /**
   * @param ofCaller is the current span while the answer is told
   */
  final void observe(Observation begun, Span ofCaller) {
    observation = begun;
    caller = ofCaller;
  }

  final Observation observation() {
    return observation;
  }

  final Span caller() {
    return caller;
  }

  final void belongTo(SendScope owner) {
    scope = owner;
  }

  /** Null outside of transactions. */
  final SendScope scope() {
    return scope;
  }

  /** The Vert.x context on which the answer is wanted. */
  abstract UserContext context();

  /** It is stored. Called once, or {@link #fail} is. */
  abstract void succeed(SentRecord sent);

  /** It is given up. */
  abstract void fail(Throwable cause);

  /** The same on the thread that sends it, before it was taken. */
  void refuse(Throwable cause) {
    fail(cause);
  }
}
