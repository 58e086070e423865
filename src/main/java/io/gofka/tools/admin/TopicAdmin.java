package io.gofka.tools.admin;

import io.gofka.client.Admin;
import io.gofka.client.NewTopic;
import io.gofka.client.Plan;
import io.gofka.client.Position;
import io.gofka.client.TopicDescription;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.AdminParts;
import io.gofka.client.admin.Partial;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Fault;
import io.gofka.client.fetch.LeaderOffsets;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.client.fetch.RawBatches;
import io.gofka.client.fetch.RawFetcher;
import io.gofka.client.value.TopicToCreate;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.record.RecordBatch;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Operations on topics and their records that {@link Admin} lacks. */
public final class TopicAdmin {
  private final AdminParts parts;
  private final ClientLoop loop;
  private final AdminCalls calls;

  TopicAdmin(AdminParts parts) {
    this.parts = parts;
    this.loop = parts.calls().cluster().loop();
    this.calls = parts.calls();
  }

  /**
   * Needs no Describe on the topic, and doesn't wait for leaders. Returns false if the topic exists
   * already.
   */
  public Uni<Boolean> create(NewTopic topic) {
    return loop.uni(() -> parts.creation().create(TopicToCreate.of(topic)));
  }

  /** As {@link Admin#planDeleteRecords}, in some partitions; an empty set stands for all. */
  public Uni<Plan> planDeleteRecords(String topic, Set<Integer> partitions, Position before) {
    return loop.uni(() -> parts.recordDeletion().plan(topic, partitions, before));
  }

  /** The number of records that {@link Admin#planDeleteRecords} names. */
  public Uni<Long> recordsBefore(String topic, Position before) {
    return loop.uni(() -> parts.recordDeletion().count(topic, before));
  }

  /** The partitions and records that {@link Admin#planDeleteTopic} names, in words. */
  public Uni<String> contents(String topic) {
    return loop.uni(() -> parts.topicDeletion().contents(topic));
  }

  public Uni<List<TopicSettings>> settings(List<String> names) {
    return loop.uni(() -> parts.settings().ofTopics(names));
  }

  /** The batches of one fetch from the partition's start, with those of aborted transactions. */
  public Uni<List<RecordBatch>> firstBatches(TopicPartition of) {
    return highWatermarks(List.of(of))
        .chain(ends -> loop.uni(() -> firstBatches(of, ends.get(of))));
  }

  private Future<List<RecordBatch>> firstBatches(TopicPartition of, long end) {
    var fetcher = new RawFetcher(calls.cluster(), calls.cluster().connections());
    return calls
        .offsets(false)
        .earliest(List.of(of))
        .compose(
            starts ->
                starts.get(of) < end
                    ? fetcher.fetch(of, starts.get(of), false).map(RawBatches::all)
                    : Future.succeededFuture(List.<RecordBatch>of()))
        .eventually(fetcher::close);
  }

  public Uni<Map<TopicPartition, Long>> highWatermarks(List<TopicPartition> of) {
    return loop.uni(() -> calls.offsets(false).latest(of));
  }

  public Uni<Map<TopicPartition, Long>> lastStableOffsets(List<TopicPartition> of) {
    return loop.uni(() -> calls.offsets(true).latest(of));
  }

  /** The first and the last stable offset of each partition whose leader answers. */
  public Uni<Partial<OffsetRanges>> ranges(List<TopicDescription> topics) {
    List<TopicPartition> all =
        topics.stream()
            .flatMap(
                topic ->
                    topic.partitions().stream()
                        .map(each -> new TopicPartition(topic.name(), each.number())))
            .toList();
    return loop.uni(() -> Partial.of(skipped -> calls.ranges(all, true, skipped)));
  }

  /** The first offset and the high watermark of each partition whose leader answers. */
  public Uni<Partial<OffsetRanges>> writtenRanges(List<TopicPartition> of) {
    return loop.uni(() -> Partial.of(skipped -> calls.ranges(of, false, skipped)));
  }

  /** The first offset on the disk of each leader that answers. */
  public Uni<Partial<Map<TopicPartition, Long>>> localStarts(List<TopicPartition> of) {
    return loop.uni(
        () -> Partial.of(skipped -> calls.offsets(false).skipping(skipped).earliestLocal(of)));
  }

  /** The first offset at or after a time, in each partition whose leader can read its records. */
  public Uni<Partial<Map<TopicPartition, Long>>> offsetsAt(
      List<TopicPartition> of, long timestampMs) {
    return loop.uni(
        () ->
            Partial.of(
                skipped ->
                    calls.offsets(false).skipping(skipped).atWhereReadable(of, timestampMs)));
  }

  /** Asks one broker, once. */
  public Uni<LeaderOffsets> offsetsOn(int brokerId, LeaderOffsets.Question question) {
    return loop.uniWithCause(() -> question.ask(calls.connections(), brokerId));
  }

  /** Why the leaders of some of these partitions can't be asked; empty if all answer. */
  public Uni<List<Fault>> missingLeaders(List<TopicPartition> of) {
    return loop.uni(
        () ->
            Partial.of(skipped -> calls.offsets(false).skipping(skipped).earliest(of))
                .map(Partial::faults));
  }

  /** All topics that this user may see, as one broker knows them. */
  public Uni<TopicListing> listing() {
    return loop.uni(() -> calls.cluster().ask(metadata(null)).map(TopicListing::of));
  }

  /** What one broker knows of these topics. Creates none. */
  public Uni<TopicListing> listing(Collection<String> names) {
    return loop.uni(() -> calls.cluster().ask(metadataOf(names)).map(TopicListing::of));
  }

  /** As {@link #listing()}, from each running broker that answers within some seconds. */
  public Uni<List<TopicListing>> listingOfAnsweringBrokers() {
    Call<MetadataResponse> call = metadata(null);
    return loop.uni(
        () ->
            calls
                .repeat(call.key(), () -> calls.askBrokers(call))
                .map(answers -> answers.stream().map(TopicListing::of).toList()));
  }

  /** What each running broker knows of these topics. Creates none. */
  public Uni<List<TopicListing>> listingOfEachBroker(Collection<String> names) {
    Call<MetadataResponse> call = metadataOf(names);
    return loop.uni(
        () ->
            calls
                .brokers()
                .map(
                    all ->
                        all.stream()
                            .map(it -> calls.send(it.nodeId(), call).map(TopicListing::of))
                            .toList())
                .compose(answers -> Future.all(answers).map(all -> all.<TopicListing>list())));
  }

  private static Call<MetadataResponse> metadataOf(Collection<String> names) {
    return metadata(names.stream().map(name -> new MetadataRequestTopic().name(name)).toList());
  }

  /**
   * @param topics null for all
   */
  private static Call<MetadataResponse> metadata(List<MetadataRequestTopic> topics) {
    return Call.of(new MetadataRequest().allowAutoTopicCreation(false).topics(topics));
  }
}
