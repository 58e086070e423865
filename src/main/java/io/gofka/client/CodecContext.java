package io.gofka.client;

import io.gofka.client.value.RecordContext;
import java.util.List;

/** The record whose key or value a {@link Codec} works on. Valid during that one call. */
public interface CodecContext {
  /** To call a codec yourself. */
  static CodecContext ofKey(String topic) {
    return new RecordContext(topic, true, List.of());
  }

  /** To call a codec yourself. */
  static CodecContext ofValue(String topic) {
    return new RecordContext(topic, false, List.of());
  }

  String topic();

  boolean isKey();

  /**
   * A list that may be changed: a record is sent with what its codecs leave in it. The state and
   * the internal topics of Streams keep no headers of a codec.
   */
  List<Header> headers();
}
