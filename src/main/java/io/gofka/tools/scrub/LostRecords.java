package io.gofka.tools.scrub;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Call;
import io.gofka.common.OffsetRange;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.GiveUpRecordsRequest;
import io.gofka.protocol.message.GiveUpRecordsRequest.ConfirmedRange;
import io.gofka.protocol.message.GiveUpRecordsResponse.LostRange;
import io.gofka.tools.admin.BrokerSurvey;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.stream.Stream;

/**
 * The damaged offsets of a partition that no replica and no bucket has intact, or whose copies are
 * compacted so differently that they may bring deleted keys back.
 *
 * @param brokerId the broker that has named the offsets
 */
public record LostRecords(int brokerId, TopicPartition partition, List<LostRange> ranges) {
  private static final BrokerSurvey SURVEY =
      new BrokerSurvey("broker %s refuses to give records up", ScrubAdmin.SURVEY.whenUnsupported());

  /**
   * Asks the leader or a waiting replica, and changes nothing. The list is empty if nothing is
   * lost.
   */
  public static Uni<Partial<List<LostRecords>>> find(
      Tools tools, Node broker, TopicPartition partition) {
    return SURVEY.ask(
        List.of(broker),
        id ->
            new LostRecords(id, partition, List.of())
                .ask(tools)
                .map(
                    lost ->
                        new Partial<>(
                            lost.ranges.isEmpty() ? List.of() : List.of(lost), List.of())));
  }

  /** Ends when the broker has begun; {@link ScrubAdmin#describe} has the progress. */
  public Uni<Void> giveUp(Tools tools) {
    return ask(tools).replaceWithVoid();
  }

  private Uni<LostRecords> ask(Tools tools) {
    var request =
        new GiveUpRecordsRequest()
            .topic(partition.topic())
            .partition(partition.partition())
            .confirmed(
                ranges.stream()
                    .map(
                        it ->
                            new ConfirmedRange()
                                .startOffset(it.startOffset())
                                .endOffset(it.endOffset()))
                    .toList());
    return tools
        .askBroker(brokerId, Call.of(request))
        .invoke(answer -> AdminCalls.check(answer.errorCode(), answer.errorMessage()))
        .map(answer -> new LostRecords(brokerId, partition, answer.lost()));
  }

  /** Whether a waiting replica lacks just these offsets, and keeps its other records. */
  public boolean areMissing() {
    return ranges.stream().allMatch(LostRange::isMissing);
  }

  /** Such as {@code orders-0, offsets 10 to 19}, for each range without a copy. */
  public List<String> places() {
    return placesOf(ranges.stream().filter(range -> !range.hasUnfittingCopy()));
  }

  /** The same for the other ranges. */
  public List<String> placesWithUnfittingCopy() {
    return placesOf(ranges.stream().filter(LostRange::hasUnfittingCopy));
  }

  private List<String> placesOf(Stream<LostRange> some) {
    return some.map(
            range -> partition + ", " + new OffsetRange(range.startOffset(), range.endOffset()))
        .toList();
  }
}
