package io.gofka.node.description;

import static io.gofka.platform.config.BrokerAclKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND;
import static io.gofka.platform.config.BrokerAclKeys.SUPER_USERS;
import static io.gofka.platform.config.BrokerSaslKeys.GOFKA_MIRROR_ALLOWED_HOSTS;
import static io.gofka.platform.config.BrokerSaslKeys.GOFKA_MIRROR_ALLOWED_TOKEN_URLS;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.cluster.rpc.report.ReportAddresses;
import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.common.internals.Contexts;
import io.gofka.dashboard.login.LoginRule;
import io.gofka.log.message.MeasureLogs;
import io.gofka.log.message.MeasureLogs.SyncMeasures;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.NodeValues;
import io.gofka.node.config.Setting;
import io.gofka.node.metrics.ResourceMetrics;
import io.gofka.node.metrics.ResourcesVerticle;
import io.gofka.node.metrics.ScrapeShell;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.watch.DiskAddresses;
import io.gofka.platform.disk.watch.DiskStates;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.SyncTrouble;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedCertificate;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedDirectory;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNodeSetting;
import io.gofka.protocol.message.DescribeNodesResponse.KnownVisualizer;
import io.gofka.tools.doctor.Runtimes;
import io.gofka.tools.doctor.SecretValues;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Describes this node. */
final class OwnDescription {
  /** Longer values are cut, so that every value fits into a string of the protocol. */
  private static final int MAX_VALUE_CHARS = 4_000;

  /** Metrics and threads together fit into one message between nodes. */
  private static final int MAX_TEXT_BYTES = 8 * 1024 * 1024;

  private static final long METRICS_TIMEOUT_MS = 10_000;

  /** A stalled disk may block the log shards, and the description has to report that stall. */
  private static final long SHARDS_TIMEOUT_MS = 1_000;

  private final Context context;
  private final Bus bus;
  private final NodeConfig config;
  private final Clock clock;
  private final DescriptionVerticle.Http http;
  private DefaultPasswords checkedPasswords = new DefaultPasswords(List.of(), List.of());
  private Future<List<String>> usersWithDefault = Future.succeededFuture(List.of());

  OwnDescription(
      Context context, Bus bus, NodeConfig config, Clock clock, DescriptionVerticle.Http http) {
    this.context = context;
    this.bus = bus;
    this.config = config;
    this.clock = clock;
    this.http = http;
  }

  Future<DescribedNode> describe(boolean withDetails) {
    long beganMs = clock.nowMs();
    DescribedNode node = new DescribedNode().timestampMs(clock.timestampMs());
    LoginRule logins = http.logins().get();
    node.name(config.server().nodeId())
        .platform(Runtimes.describe())
        .hasAuthorizer(logins.hasAuthorizer())
        .allowsWithoutAcl(logins.config().get(ALLOW_EVERYONE_IF_NO_ACL_FOUND))
        .anonymousIsSuperUser(logins.config().get(SUPER_USERS).contains(Principal.ANONYMOUS))
        .allowsCommands(http.allowsCommands())
        .mirrorsSendSecretsAnywhere(mirrorsSendSecretsAnywhere())
        .allowsChaos(config.get(NodeKeys.CHAOS_ENABLED))
        .ports(OwnPorts.of(config, logins.config(), http.port(), logins.isRequired()));
    OwnLogins.addTo(node, config, logins);
    return bus.request(
            ResourcesVerticle.RESOURCES_MEASURE, new ResourcesVerticle.MeasureResources())
        .compose(resources -> addVisualizers(addResources(node, resources)))
        .compose(done -> addDiskHealth(node))
        .compose(done -> addSyncTrouble(node))
        .compose(done -> addDefaultPasswords(node, DefaultPasswords.of(logins)))
        .compose(done -> withDetails ? addDetails(node) : Future.succeededFuture())
        .map(done -> node.durationMs(clock.nowMs() - beganMs));
  }

  private boolean mirrorsSendSecretsAnywhere() {
    return config.server().isBroker()
        && config.kafka().find(GOFKA_MIRROR_ALLOWED_HOSTS).isEmpty()
        && (config.mirrorReferences().allowsAny()
            || config.kafka().get(GOFKA_MIRROR_ALLOWED_TOKEN_URLS).stream()
                .anyMatch(url -> url.startsWith("file:")));
  }

  /** The names go only to the log: a client that may describe the node could log in with them. */
  private Future<?> addDefaultPasswords(DescribedNode node, DefaultPasswords passwords) {
    if (!passwords.equals(checkedPasswords)) {
      checkedPasswords = passwords;
      usersWithDefault =
          context.executeBlocking(passwords::users, false).onSuccess(OwnDescription::warnOf);
    }
    return usersWithDefault.map(users -> node.hasDefaultPassword(!users.isEmpty()));
  }

  private static void warnOf(List<String> users) {
    if (!users.isEmpty()) {
      Loggers.of(OwnDescription.class)
          .warn("These users have the default password of Bitnami's image: {}", users);
    }
  }

  private static DescribedNode addResources(DescribedNode node, ResourceMetrics resources) {
    Map<String, Disks.Space> disks = new TreeMap<>(resources.disks());
    resources.silentDisks().forEach(path -> disks.put(path, new Disks.Space(-1, -1)));
    disks.forEach((path, space) -> node.directories().add(directory(path, space)));
    resources
        .certificateEnds()
        .forEach(
            (user, end) ->
                node.certificates()
                    .add(new DescribedCertificate().usedBy(user).validUntilMs(end.toEpochMilli())));
    return node.release(resources.version());
  }

  private static DescribedDirectory directory(String path, Disks.Space space) {
    return new DescribedDirectory()
        .path(path)
        .totalBytes(space.totalBytes())
        .usableBytes(space.usableBytes());
  }

  private Future<?> addDiskHealth(DescribedNode node) {
    return bus.request(DiskAddresses.DISK_STATES, new DiskAddresses.CurrentStates())
        .otherwise(DiskStates.NONE) // The files are in memory.
        .onSuccess(
            disks -> node.directories().forEach(it -> it.diskHealth(disks.of(it.path()).code())));
  }

  private Future<?> addSyncTrouble(DescribedNode node) {
    var shards = new ScrapeShell(context, bus, http.metrics());
    return Contexts.timeout(shards.measures(MeasureLogs.WITHOUT_PARTITIONS), SHARDS_TIMEOUT_MS)
        .otherwise(List.of())
        .map(SyncMeasures::byDirectory)
        .onSuccess(all -> node.directories().forEach(it -> addSyncTrouble(it, all)));
  }

  private static void addSyncTrouble(DescribedDirectory directory, Map<String, SyncMeasures> all) {
    SyncMeasures syncs = all.getOrDefault(directory.path(), SyncMeasures.NONE);
    var trouble = new SyncTrouble(syncs.slowMeanMs(), syncs.wasJournalDamaged());
    if (!trouble.equals(SyncTrouble.NONE)) {
      directory.unknownTaggedFields(GofkaField.SYNC_TROUBLE.of(trouble));
    }
  }

  private Future<?> addVisualizers(DescribedNode node) {
    return bus.request(ReportAddresses.VISUALIZERS, new ReportAddresses.Visualizers())
        .otherwise(Map.of()) // The node has no connections to other nodes.
        .map(
            known ->
                node.visualizers(
                    known.entrySet().stream()
                        .map(each -> visualizer(each.getKey(), each.getValue()))
                        .toList()));
  }

  private static KnownVisualizer visualizer(String name, HostPort address) {
    return new KnownVisualizer().name(name).host(address.host()).port(address.port());
  }

  /** The threads matter most when a part of the node is stuck, so they don't wait for metrics. */
  private Future<?> addDetails(DescribedNode node) {
    node.settings(config.values().all().stream().map(OwnDescription::withoutSecrets).toList());
    return Future.join(
        context
            .executeBlocking(ThreadDump::text, false)
            .map(threads -> node.threads(bytes(threads))),
        Contexts.timeout(new ScrapeShell(context, bus, http.metrics()).text(), METRICS_TIMEOUT_MS)
            .otherwise(cause -> "# A part of the node doesn't answer: " + cause + "\n")
            .map(metrics -> node.metrics(bytes(metrics))));
  }

  private static DescribedNodeSetting withoutSecrets(Setting setting) {
    String kafkaName = setting.key().replaceFirst("^kafka\\.", "");
    boolean isSensitive =
        !kafkaName.equals(setting.key())
            && !NodeValues.KAFKA_NODE_SETTINGS.contains(kafkaName)
            && BrokerConfigs.isSensitive(kafkaName);
    String value =
        isSensitive ? SecretValues.HIDDEN : SecretValues.shown(setting.key(), setting.value());
    return new DescribedNodeSetting()
        .name(setting.key())
        .value(value.substring(0, Math.min(value.length(), MAX_VALUE_CHARS)));
  }

  private static ByteBuf bytes(String text) {
    byte[] all = text.getBytes(UTF_8);
    return Unpooled.wrappedBuffer(all, 0, Math.min(all.length, MAX_TEXT_BYTES));
  }
}
