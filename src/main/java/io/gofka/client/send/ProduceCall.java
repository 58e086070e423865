package io.gofka.client.send;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.send.ProducerIdentity.TransactionVersion;
import io.gofka.common.LargeBuffers;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.ProduceRequest.PartitionProduceData;
import io.gofka.protocol.message.ProduceRequest.TopicProduceData;
import io.gofka.protocol.message.ProduceResponse;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.gofka.protocol.message.ProduceResponse.TopicProduceResponse;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** One Produce request with a batch for each of some partitions, and its answer. */
final class ProduceCall {
  private static final short ALL_IN_SYNC = -1;
  private static final short LEADER = 1;

  /** Since KIP-110. */
  private static final int ZSTD_VERSION = 7;

  /** Later versions add the partition to the transaction, and need transaction.version 2. */
  private static final int LAST_VERSION_WITHOUT_ADDING = 11;

  /** Since KIP-516. */
  private static final int TOPIC_ID_VERSION = 13;

  /** Smaller requests don't repay the first chunk of Netty's pool, which has 4 MB. */
  static final int MIN_DIRECT_BYTES = 32 * 1024;

  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  private final SortedMap<String, List<Batch>> topics = new TreeMap<>();
  private final Map<UUID, String> names = new HashMap<>();
  private final Compression compression;
  private final int timeoutMs;
  private final short acks;
  private final Optional<ProducerIdentity> transaction;
  private final IdentityHashMap<Batch, WrittenBatch> written = new IdentityHashMap<>();

  /**
   * @param timeoutMs how long the leader waits for its followers
   */
  ProduceCall(List<Batch> batches, Compression compression, int timeoutMs) {
    this(batches, compression, timeoutMs, false, Optional.empty());
  }

  /**
   * @param leaderOnly whether the leader doesn't wait for them
   * @param transaction that the batches belong to
   */
  ProduceCall(
      List<Batch> batches,
      Compression compression,
      int timeoutMs,
      boolean leaderOnly,
      Optional<ProducerIdentity> transaction) {
    for (Batch batch : batches) {
      TopicQueue topic = batch.queue().topic();
      topics.computeIfAbsent(topic.name(), first -> new ArrayList<>()).add(batch);
      names.put(topic.id(), topic.name());
    }
    this.compression = compression;
    this.timeoutMs = timeoutMs;
    this.acks = leaderOnly && transaction.isEmpty() ? LEADER : ALL_IN_SYNC;
    this.transaction = transaction;
  }

  Call<ProduceResponse> call() {
    if (transaction.isPresent() && transaction.get().version() == TransactionVersion.V1) {
      return new Call<>(
          ApiKey.PRODUCE, this::request, ProduceResponse.class, 0, LAST_VERSION_WITHOUT_ADDING);
    }
    return new Call<>(ApiKey.PRODUCE, this::request, ProduceResponse.class)
        .namingTopics(TOPIC_ID_VERSION, names.keySet());
  }

  boolean isCompressed() {
    return compression.codec() != Codec.NONE;
  }

  /** Before compression. */
  int sizeInBytes() {
    return batches().mapToInt(Batch::sizeInBytes).sum();
  }

  private Stream<Batch> batches() {
    return topics.values().stream().flatMap(List::stream);
  }

  /** Compresses the batches. May be called on another thread, before the request is sent. */
  void write() {
    boolean isDirect = !isCompressed() && sizeInBytes() >= MIN_DIRECT_BYTES;
    batches().forEach(batch -> written.put(batch, write(batch, bufferFor(batch, isDirect))));
  }

  /** The socket takes a direct buffer as it is, and copies a buffer on the heap. */
  private static ByteBuf bufferFor(Batch batch, boolean isDirect) {
    if (isDirect) {
      try {
        return LargeBuffers.direct(batch.maxSizeInBytes());
      } catch (OutOfMemoryError full) {
        // If the socket lacks direct memory too, the batch is retried. Here it would be given up.
      }
    }
    return HEAP.buffer(batch.sizeInBytes());
  }

  /** Must be called when the request is answered or has failed. */
  void releaseUnsent() {
    written.values().forEach(WrittenBatch::release);
  }

  private ProduceRequest request(int version) {
    if (compression.codec() == Codec.ZSTD && version < ZSTD_VERSION) {
      throw new ClientException(
          Kind.UNSUPPORTED, "the broker is too old for zstd: choose another compression.type");
    }
    if (written.isEmpty()) {
      write();
    }
    if (isCompressed()) {
      written.forEach(
          (batch, bytes) ->
              batch.queue().topic().onCompressed((double) bytes.size() / batch.sizeInBytes()));
    }
    ProduceRequest request = new ProduceRequest().acks(acks).timeoutMs(timeoutMs);
    transaction.ifPresent(identity -> request.transactionalId(identity.transactionalId()));
    topics.forEach(
        (name, batches) -> {
          TopicProduceData topic =
              new TopicProduceData().name(name).topicId(batches.get(0).queue().topic().id());
          for (Batch batch : batches) {
            topic
                .partitionData()
                .add(
                    new PartitionProduceData()
                        .index(batch.queue().partition().partition())
                        .records(written.get(batch)));
          }
          request.topicData().add(topic);
        });
    return request;
  }

  private WrittenBatch write(Batch batch, ByteBuf buffer) {
    RecordBatchBuilder builder =
        new RecordBatchBuilder(HEAP, buffer)
            .compression(compression)
            .producer(batch.producerId(), batch.producerEpoch(), batch.baseSequence());
    if (transaction.isPresent()) {
      builder.transactional();
    }
    for (QueuedRecord record : batch.records()) {
      var content = record.content();
      builder.add(content.timestampMs(), content.key(), content.value(), record.headers());
    }
    return new WrittenBatch(builder.build());
  }

  /** Tells the answer to each batch that has one, and returns the others. */
  List<Batch> answer(
      ProduceResponse response, BiConsumer<Batch, PartitionProduceResponse> listener) {
    Map<TopicPartition, Batch> unanswered = new HashMap<>();
    topics.values().forEach(each -> each.forEach(b -> unanswered.put(b.queue().partition(), b)));
    for (TopicProduceResponse topic : response.responses()) {
      String name = topic.name().isEmpty() ? names.get(topic.topicId()) : topic.name();
      for (PartitionProduceResponse answer : topic.partitionResponses()) {
        Batch batch =
            name == null ? null : unanswered.remove(new TopicPartition(name, answer.index()));
        if (batch != null) {
          listener.accept(batch, answer);
        }
      }
    }
    return List.copyOf(unanswered.values());
  }
}
