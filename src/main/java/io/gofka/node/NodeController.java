package io.gofka.node;

import static io.gofka.platform.config.BrokerClusterKeys.CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS;
import static io.gofka.platform.config.BrokerClusterKeys.METADATA_LOG_MAX_RECORD_BYTES_BETWEEN_SNAPSHOTS;
import static io.gofka.platform.config.BrokerClusterKeys.METADATA_LOG_MAX_SNAPSHOT_INTERVAL_MS;

import io.gofka.common.Loggers;
import io.gofka.metadata.controller.ControllerSettings;
import io.gofka.metadata.controller.ControllerVerticle;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.node.FileVoteRenewal;
import io.gofka.metadata.node.FileVoteRenewal.Stage;
import io.gofka.metadata.node.VoteRenewalVerticle;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.core.RaftSettings;
import io.gofka.metadata.raft.shell.FileMetadataDirectory;
import io.gofka.metadata.raft.shell.FormationVerticle;
import io.gofka.metadata.raft.shell.LostVote;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.metadata.raft.shell.RaftShell;
import io.gofka.metadata.raft.storage.RaftStorage;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.metadata.record.RecoverySetting;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.ServerSettings;
import io.vertx.core.Future;
import java.util.Optional;
import org.slf4j.Logger;

/** A node's part in the quorum of controllers. */
final class NodeController {
  private static final Logger LOG = Loggers.of(NodeController.class);

  /** Number of heartbeats that a Raft leader sends within one election timeout. */
  private static final int HEARTBEATS_PER_TIMEOUT = 5;

  private static final int MIN_ELECTION_TIMEOUT_MS = 100;

  private final NodeContext node;
  private final NodeConfig config;
  private final FileMetadataDirectory metadata;
  private final FormationVerticle formation;
  private volatile Optional<ControllerVerticle> verticle = Optional.empty();

  NodeController(NodeContext node, NodeDirectories directories) {
    this.node = node;
    this.config = node.config();
    this.metadata = directories.metadata();
    ServerSettings server = config.server();
    this.formation =
        new FormationVerticle(
            node.bus(),
            metadata.disk(),
            new FormationVerticle.Start(
                server.nodeId(),
                server.id(),
                node.incarnationId(),
                server.roles(),
                server.hostPort(),
                server.peers(),
                server.controllersToFind(),
                directories.whyNotToForm()),
            metadata.identity());
  }

  /** Starts what every node needs: it knows its identity and which cluster it belongs to. */
  Future<Void> identify() {
    return node.stages()
        .control(formation)
        .compose(next -> node.stages().loops().callOnControlLoop(this::watchMetadataLog))
        .compose(next -> node.stages().loops().callOnControlLoop(this::followClusterId));
  }

  /**
   * Without its metadata log, a broker would stay registered but serve nothing; so the node stops.
   */
  private Future<Void> watchMetadataLog() {
    return node.bus()
        .listen(RaftAddresses.METADATA_LOG_BROKEN, log -> node.broken().tryComplete(log.why()));
  }

  private Future<Void> followClusterId() {
    return node.bus()
        .listen(
            ImageAddresses.METADATA_CHANGED,
            change ->
                formation
                    .onClusterId(change.image().clusterId(), RecoverySetting.in(change.image()))
                    .onFailure(cause -> LOG.debug("Already logged by the verticle", cause)));
  }

  /** Waits until the quorum is formed, and takes part in it. */
  Future<Void> start() {
    return node.stages()
        .loops()
        .callOnControlLoop(formation::settle)
        .recover(aside -> Future.failedFuture(new StartException(aside.getMessage())))
        .compose(identity -> readRenewal(identity).compose(renewal -> start(identity, renewal)));
  }

  private Future<Void> start(ReplicaIdentity identity, Optional<Stage> renewal) {
    var self = new ReplicaKey(config.server().nodeId(), identity.directoryId());
    ReplicatedLog log = replicatedLog(identity, renewal.isPresent());
    verticle = Optional.of(new ControllerVerticle(node.bus(), log, config.kafka(), settings()));
    return node.stages()
        .control(verticle.get())
        .compose(
            started ->
                renewal.isEmpty()
                    ? Future.succeededFuture()
                    : node.stages()
                        .control(
                            new VoteRenewalVerticle(
                                node.bus(), metadata.disk(), self, renewal.get())));
  }

  /** See {@link ControllerVerticle#allowRequiredLevel}. Does nothing without that role. */
  void allowRequiredLevel() {
    verticle.ifPresent(ControllerVerticle::allowRequiredLevel);
  }

  /** Only a directory that has joined a quorum can be the replacement of a damaged directory. */
  private Future<Optional<Stage>> readRenewal(ReplicaIdentity identity) {
    return identity.firstVoters().isPresent()
        ? Future.succeededFuture(Optional.empty())
        : node.vertx().executeBlocking(() -> FileVoteRenewal.read(metadata.disk()));
  }

  private ControllerSettings settings() {
    return new ControllerSettings(
        Optional.of(node.incarnationId()),
        config.get(NodeKeys.KRAFT_TIMEOUT),
        config.get(NodeKeys.GRACE_PERIOD),
        config.kafka().get(METADATA_LOG_MAX_RECORD_BYTES_BETWEEN_SNAPSHOTS),
        config.kafka().get(METADATA_LOG_MAX_SNAPSHOT_INTERVAL_MS),
        config.find(NodeKeys.CLUSTER_ID));
  }

  private ReplicatedLog replicatedLog(ReplicaIdentity identity, boolean renewsVote) {
    ServerSettings server = config.server();
    int timeoutMs =
        Math.max(
            MIN_ELECTION_TIMEOUT_MS, config.kafka().get(CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS));
    RaftSettings settings =
        RaftSettings.of(
                new ReplicaKey(server.nodeId(), identity.directoryId()),
                server.hostPort(),
                timeoutMs,
                timeoutMs / HEARTBEATS_PER_TIMEOUT)
            .wanting(server.controllersToFind().orElse(0));
    return new RaftShell(
        node.vertx(),
        node.bus(),
        settings,
        new LostVote(server.id(), renewsVote),
        identity,
        formation.contacts(),
        () -> RaftStorage.open(metadata.disk()));
  }
}
