package io.gofka.client.value;

import io.gofka.client.CodecContext;
import io.gofka.client.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A {@link CodecContext}, with what only the codecs for schemas ask. Used by one thread. */
public final class RecordContext implements CodecContext {
  private final String topic;
  private final boolean isKey;
  private final List<Header> given;
  private List<Header> copy;
  private String ownTopic;
  private boolean allowsDraft;
  private byte[] draft;
  private CompletableFuture<byte[]> finished;

  public RecordContext(String topic, boolean isKey, List<Header> headers) {
    this.topic = Objects.requireNonNull(topic, "topic");
    this.isKey = isKey;
    this.given = headers;
  }

  @Override
  public String topic() {
    return topic;
  }

  @Override
  public boolean isKey() {
    return isKey;
  }

  @Override
  public List<Header> headers() {
    if (copy == null) {
      copy = new ArrayList<>(given);
    }
    return copy;
  }

  List<Header> headersToSend() {
    return copy == null || copy.equals(given) ? given : List.copyOf(copy);
  }

  /** For bytes that an application of Streams keeps for itself. */
  public RecordContext keptUnder(String nameOfApplication) {
    ownTopic = nameOfApplication;
    return this;
  }

  /** What the subjects of such bytes begin with; the topic itself, if that is an internal one. */
  public Optional<String> ownTopic() {
    return Optional.ofNullable(ownTopic);
  }

  RecordContext allowingDraft(boolean allowed) {
    allowsDraft = allowed;
    return this;
  }

  /** Whether the caller can wait for the bytes: see {@link #draft}. */
  public boolean allowsDraft() {
    return allowsDraft;
  }

  /**
   * What a codec returns while it lacks the id of its schema.
   *
   * @param bytes of about the final size, by which the record is counted in the buffer
   */
  public byte[] draft(byte[] bytes, CompletableFuture<byte[]> whenFinished) {
    draft = bytes;
    finished = whenFinished;
    return bytes;
  }

  boolean hasDraft() {
    return draft != null;
  }

  /** Whether a codec around the one with the draft has made other bytes of it. */
  @SuppressWarnings("ReferenceEquality") // The very array, not one with equal bytes.
  boolean isMadeOfDraft(byte[] returned) {
    return hasDraft() && returned != draft;
  }

  CompletableFuture<byte[]> finished(byte[] returned) {
    return hasDraft() ? finished : CompletableFuture.completedFuture(returned);
  }
}
