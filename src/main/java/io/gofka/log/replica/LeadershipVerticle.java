package io.gofka.log.replica;

import io.gofka.common.PartitionId;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.SampleLeaderships;
import io.gofka.log.replica.ClaimQuestions.Answer;
import io.gofka.log.replica.ClaimQuestions.Ask;
import io.gofka.log.replica.ClaimQuestions.Effect;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.bus.ToBroker;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Confirms without a controller that this broker still leads its partitions, and answers the same
 * question of other brokers. Shell of {@link ClaimQuestions}, on a control loop.
 */
public final class LeadershipVerticle extends BusVerticle {
  private final LogShards shards;
  private final long brokerEpoch;
  private final ClaimQuestions questions = new ClaimQuestions();
  private final Map<Long, Promise<Verdict>> waiting = new HashMap<>();
  private long nextRequestId;

  /**
   * @param brokerEpoch of the first registration of this process; 0 for a single broker
   */
  public LeadershipVerticle(Bus bus, LogShards shards, long brokerEpoch) {
    super(bus);
    this.shards = shards;
    this.brokerEpoch = brokerEpoch;
  }

  @Override
  public Future<?> start() {
    return Future.all(
        handlers.serve(ReplicaAddresses.CONFIRM_LEADERSHIP, this::confirm),
        handlers.serve(ReplicaAddresses.CONFIRM_ALL_LEADERSHIPS, all -> confirmAll()),
        handlers.serve(ReplicaAddresses.FIND_LEADER_EPOCHS, this::findLeaderEpochs));
  }

  // ---- partitions that this broker leads

  private Future<Verdict> confirm(LeadershipClaim claim) {
    return bus.request(LogAddresses.LOG_FIND_SUCCESSORS.at(shards.of(claim.partition())), claim)
        .compose(successors -> ask(claim, successors))
        // This broker doesn't lead the partition in that epoch, at least not now.
        .otherwise(Verdict.UNCONFIRMED);
  }

  /**
   * One claim for each set of possible successors is enough: partitions with the same successors
   * can only be taken over by the same brokers. Each successor gives its own verdict, so that a
   * silent broker doesn't hide the later epoch that another broker knows.
   */
  private Future<Verdict> confirmAll() {
    List<Future<Map<SortedSet<Integer>, LeadershipClaim>>> samples = new ArrayList<>();
    for (int shard = 0; shard < shards.count(); shard++) {
      samples.add(
          bus.request(LogAddresses.LOG_SAMPLE_LEADERSHIPS.at(shard), new SampleLeaderships()));
    }
    return Future.all(samples)
        .compose(
            all -> {
              Map<SortedSet<Integer>, LeadershipClaim> claims = new LinkedHashMap<>();
              samples.forEach(sample -> sample.result().forEach(claims::putIfAbsent));
              List<Future<Verdict>> verdicts = new ArrayList<>();
              claims.forEach(
                  (successors, claim) ->
                      successors.forEach(
                          id -> verdicts.add(ask(claim, new TreeSet<>(List.of(id))))));
              return worst(verdicts);
            });
  }

  /** The first SUPERSEDED decides, without a wait for silent brokers. */
  private static Future<Verdict> worst(List<Future<Verdict>> verdicts) {
    Promise<Verdict> worst = Promise.promise();
    for (Future<Verdict> verdict : verdicts) {
      verdict.onSuccess(
          told -> {
            if (told == Verdict.SUPERSEDED) {
              worst.tryComplete(told);
            }
          });
    }
    Future.all(verdicts)
        .onSuccess(
            all ->
                worst.tryComplete(
                    all.list().stream().allMatch(told -> told == Verdict.CONFIRMED)
                        ? Verdict.CONFIRMED
                        : Verdict.UNCONFIRMED));
    return worst.future();
  }

  private Future<Verdict> ask(LeadershipClaim claim, SortedSet<Integer> successors) {
    long requestId = nextRequestId++;
    Promise<Verdict> verdict = Promise.promise();
    waiting.put(requestId, verdict);
    perform(questions.onRequest(requestId, claim, successors));
    return verdict.future();
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Answer(long requestId, Verdict verdict) -> waiting.remove(requestId).complete(verdict);
        case Ask ask ->
            bus.request(
                    ReplicaAddresses.FIND_LEADER_EPOCHS.elsewhere(),
                    new ToBroker<>(ask.brokerId(), question(ask.claims())))
                .onComplete(
                    leaderEpochs -> perform(questions.onAnswer(ask.brokerId(), leaderEpochs)),
                    silent -> perform(questions.onSilence(ask.brokerId())));
      }
    }
  }

  private static FindLeaderEpochs question(List<LeadershipClaim> claims) {
    return new FindLeaderEpochs(
        claims.stream()
            .map(LeadershipClaim::partition)
            .map(partition -> new PartitionId(partition.topicId(), partition.partition()))
            .toList());
  }

  // ---- partitions that others lead

  /**
   * A leader in this process acts on an image that this node has had before. An earlier process of
   * this broker may have led as well; only an image that contains this process's registration also
   * contains everything before it.
   */
  private Future<List<Integer>> findLeaderEpochs(FindLeaderEpochs asked) {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .map(
            image ->
                asked.partitions().stream()
                    .map(partition -> leaderEpoch(image, partition))
                    .toList());
  }

  private int leaderEpoch(ClusterImage image, PartitionId asked) {
    TopicImage topic = image.topicsById().get(asked.topicId());
    boolean isKnown =
        image.metadataOffset() >= brokerEpoch
            && topic != null
            && asked.partition() >= 0
            && asked.partition() < topic.partitions().size();
    return isKnown
        ? topic.partitions().get(asked.partition()).leaderEpoch()
        : FindLeaderEpochs.UNKNOWN;
  }
}
