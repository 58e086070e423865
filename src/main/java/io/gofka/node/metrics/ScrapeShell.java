package io.gofka.node.metrics;

import io.gofka.broker.network.MeasureTraffic;
import io.gofka.broker.network.MeasureTraffic.Errors;
import io.gofka.broker.network.MeasureTraffic.Traffic;
import io.gofka.broker.network.NetworkAddresses;
import io.gofka.broker.telemetry.ListPushed;
import io.gofka.broker.telemetry.TelemetryAddresses;
import io.gofka.broker.validation.ValidationAddresses;
import io.gofka.common.Clock;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.ListOffsetsInUse;
import io.gofka.coordinator.group.story.MeasureGroups;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.partition.message.MeasureShares;
import io.gofka.coordinator.transaction.MeasureTransactions;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.aside.SetAsideAddresses;
import io.gofka.log.message.DescribeDamage;
import io.gofka.log.message.FindOpenTransactions;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.MeasureLogs;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.message.MeasureTiers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.raft.RaftReport;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.mirror.api.MirrorAddresses;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.quota.QuotaAddresses;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Asks all parts of the node for their figures, and writes the text of {@code /metrics}. */
public final class ScrapeShell {
  private final Context context;
  private final Bus bus;
  private final MetricsVerticle.Parts parts;
  private final DiskStallShell stalls;
  private Future<?> previous = Future.succeededFuture();

  public ScrapeShell(Context context, Bus bus, MetricsVerticle.Parts parts) {
    this.context = context;
    this.bus = bus;
    this.parts = parts;
    this.stalls = new DiskStallShell(context.owner(), bus);
  }

  /** Leaves out the parts of the node that a stalled disk blocks. */
  public Future<String> text() {
    Future<ClusterImage> image =
        bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
            .otherwise(ClusterImage.EMPTY); // A node that only shows the dashboard.
    List<Future<String>> texts =
        List.of(
            node(),
            resources(),
            stalls.states().map(DiskMetrics::text),
            setAside(),
            damage(),
            image.map(parts.settings()).map(it -> it.map(RetentionMetrics::text).orElse("")),
            image.compose(this::controller),
            image.compose(this::topics),
            image.compose(this::validation),
            transactions().map(TransactionMetrics::text),
            groups(),
            lags(),
            shares(),
            mirrors(),
            connectors(),
            tiers(),
            quotas(),
            pushed());
    return stalls.unlessStalled(Future.all(texts).map(all -> join(texts)), disks -> join(texts));
  }

  private static String join(List<Future<String>> texts) {
    return texts.stream()
        .filter(Future::succeeded)
        .map(Future::result)
        .collect(Collectors.joining());
  }

  private Future<String> node() {
    Future<List<LogMeasures>> measures = measures(MeasureLogs.WITH_PARTITIONS);
    Future<List<Traffic>> traffic =
        askDataLoops(NetworkAddresses.TRAFFIC_MEASURE, new MeasureTraffic(Errors.AS_BEFORE, false));
    return Future.all(measures, traffic)
        .map(all -> NodeMetrics.text(measures.result(), traffic.result(), JvmMetrics.read()));
  }

  /** Empty on a node that stops. */
  private Future<String> resources() {
    return bus.request(
            ResourcesVerticle.RESOURCES_MEASURE, new ResourcesVerticle.MeasureResources())
        .map(ResourceMetrics::text)
        .otherwise("");
  }

  /** Empty on a node that isn't a broker. */
  private Future<String> setAside() {
    return bus.request(SetAsideAddresses.SET_ASIDE_LIST, SetAsideMetrics.QUESTION)
        .map(SetAsideMetrics::text)
        .otherwise("");
  }

  /** Empty on a node that isn't a broker. */
  private Future<String> damage() {
    return askShards(LogAddresses.LOG_DESCRIBE_DAMAGE, new DescribeDamage(Optional.empty()))
        .map(all -> all.isEmpty() ? "" : DamageMetrics.text(DescribeDamage.Report.ofAll(all)))
        .otherwise("");
  }

  /** Empty on a node that isn't a controller. */
  private Future<String> controller(ClusterImage image) {
    return bus.request(RaftAddresses.RAFT_REPORT, new RaftReport.Asked())
        .map(report -> new ControllerMetrics(report, image).text())
        .otherwise("");
  }

  private Future<String> topics(ClusterImage image) {
    return askDataLoops(NetworkAddresses.TOPIC_TRAFFIC, new NetworkAddresses.CountTopics())
        .map(loops -> TopicMetrics.text(loops, image));
  }

  /** Empty on a node that isn't a broker. */
  private Future<String> validation(ClusterImage image) {
    return bus.request(
            ValidationAddresses.VALIDATION_COUNT, new ValidationAddresses.CountFindings())
        .map(counts -> ValidationMetrics.text(counts, image))
        .otherwise("");
  }

  /** Empty on a node that isn't a broker, or loads groups. */
  private Future<String> groups() {
    return bus.request(GroupAddresses.GROUP_MEASURE, new MeasureGroups())
        .map(found -> new GroupMetrics(found, Clock.SYSTEM.timestampMs()).text())
        .otherwise("");
  }

  /** Empty whenever {@link #groups} is. */
  private Future<String> lags() {
    return inTurn(
            ListOffsetsInUse.SLICES,
            slice -> bus.request(GroupAddresses.GROUP_OFFSETS_IN_USE, new ListOffsetsInUse(slice)))
        .map(slices -> slices.stream().flatMap(List::stream).toList())
        .compose(
            groups -> parts.lags().apply(groups).map(LagMetrics::text),
            refused -> Future.succeededFuture(""));
  }

  /** Empty on a node that isn't a broker. */
  private Future<String> mirrors() {
    return bus.request(MirrorAddresses.MIRROR_PROGRESS, new DescribeMirrorsRequest())
        .map(progress -> MirrorMetrics.text(progress.mirrors()))
        .otherwise("");
  }

  /** Empty on a node that knows no worker of Kafka Connect. */
  private Future<String> connectors() {
    return parts
        .connectors()
        .get()
        .map(known -> known.isEmpty() ? "" : ConnectMetrics.text(known.get()));
  }

  /** Empty on a node without a bucket. */
  private Future<String> tiers() {
    return bus.request(LogAddresses.TIER_STATUS, MeasureTiers.UNCHECKED)
        .map(TierMetrics::text)
        .otherwise("");
  }

  /** Empty on a node without Kafka listeners. */
  private Future<String> quotas() {
    return bus.request(QuotaAddresses.QUOTA_MEASURE, QuotaMetrics.QUESTION)
        .map(QuotaMetrics::text)
        .otherwise("");
  }

  /** Empty on a node that isn't a broker. */
  private Future<String> shares() {
    return askShards(ShareAddresses.SHARE_MEASURE, new MeasureShares())
        .map(shards -> shards.isEmpty() ? "" : new ShareMetrics(shards).text())
        .otherwise("");
  }

  /** Empty on a node that isn't a broker. Many series are written on a worker thread. */
  private Future<String> pushed() {
    return bus.request(TelemetryAddresses.TELEMETRY_LIST, new ListPushed())
        .compose(
            pushed ->
                pushed.clients().isEmpty()
                    ? Future.succeededFuture(PushedMetrics.text(pushed))
                    : context.executeBlocking(() -> PushedMetrics.text(pushed)))
        .otherwise("");
  }

  /** Asks all log shards. */
  public Future<List<LogMeasures>> measures(MeasureLogs question) {
    return askShards(LogAddresses.LOG_MEASURE, question);
  }

  private Future<TransactionMetrics> transactions() {
    FindOpenTransactions question = new FindOpenTransactions(TransactionMetrics.MOST_NAMED);
    return bus.request(TransactionAddresses.TRANSACTION_MEASURE, new MeasureTransactions())
        .map(Optional::of)
        .otherwise(Optional.empty())
        .compose(
            coordinator ->
                askShards(LogAddresses.LOG_OPEN_TRANSACTIONS, question)
                    .map(
                        shards ->
                            new TransactionMetrics(
                                coordinator, shards, Clock.SYSTEM.timestampMs())));
  }

  private <Q, R> Future<List<R>> askShards(Address<Q, R> address, Q question) {
    return inTurn(parts.shards(), shard -> bus.request(address.at(shard), question));
  }

  private <Q, R> Future<List<R>> askDataLoops(Address<Q, R> address, Q question) {
    return bus.request(NetworkAddresses.NODE_PARTS, new NetworkAddresses.AskParts())
        .compose(node -> inTurn(node.dataLoops(), loop -> bus.request(address.at(loop), question)));
  }

  /**
   * Asks one question at a time in the whole scrape, so that the other event loops serve clients
   * between two of them.
   */
  private <R> Future<List<R>> inTurn(int count, IntFunction<Future<R>> ask) {
    Future<List<R>> answers = previous.transform(done -> Future.succeededFuture(new ArrayList<>()));
    for (int i = 0; i < count; i++) {
      int index = i;
      answers = answers.compose(all -> ask.apply(index).map(all::add).map(all));
    }
    previous = answers;
    return answers;
  }
}
