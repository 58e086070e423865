package io.gofka.metadata.raft.shell;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.Role;
import io.gofka.common.Uuids;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.formation.AcceptorState;
import io.gofka.metadata.raft.formation.DiscoveredFormation;
import io.gofka.metadata.raft.formation.Formation;
import io.gofka.metadata.raft.formation.FormationEffect;
import io.gofka.metadata.raft.formation.FormationEffect.AskAll;
import io.gofka.metadata.raft.formation.FormationEffect.AskPromise;
import io.gofka.metadata.raft.formation.FormationEffect.Form;
import io.gofka.metadata.raft.formation.FormationEffect.Join;
import io.gofka.metadata.raft.formation.FormationEffect.Waits;
import io.gofka.metadata.raft.formation.QuorumFormation;
import io.gofka.metadata.raft.storage.IdentityFile;
import io.gofka.metadata.raft.storage.PromiseFile;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.disk.Disk;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Answers requests for this node's status, and decides whether a new controller forms a quorum or
 * joins a cluster. The only writer of the identity file. Shell of {@link Formation}.
 */
public final class FormationVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(FormationVerticle.class);

  /**
   * In the metadata directory: the node must not start, because a recovery has replaced its quorum.
   */
  public static final String REPLACED_FILE = "replaced";

  /**
   * The node's identity and configuration at its start.
   *
   * @param numericId the configured {@code server.id}
   * @param incarnationId id of this process
   * @param address where other nodes reach it
   * @param peers the configured controllers, by node id
   * @param controllers their number, if discovery has to find them; then {@code peers} are ignored
   * @param whyNotToForm present when the node may only join a cluster that exists
   */
  public record Start(
      String nodeId,
      OptionalInt numericId,
      UUID incarnationId,
      Set<Role> roles,
      HostPort address,
      SortedMap<String, HostPort> peers,
      OptionalInt controllers,
      Optional<String> whyNotToForm) {
    /** For a node that is configured with the addresses of the others. */
    public Start(
        String nodeId,
        UUID incarnationId,
        Set<Role> roles,
        HostPort address,
        SortedMap<String, HostPort> peers) {
      this(
          nodeId,
          OptionalInt.empty(),
          incarnationId,
          roles,
          address,
          peers,
          OptionalInt.empty(),
          Optional.empty());
    }

    public Start {
      roles = Set.copyOf(roles);
      peers = controllers.isPresent() ? new TreeMap<>() : new TreeMap<>(peers);
    }
  }

  private final Disk disk;
  private final Start self;
  private final Clock clock;
  private final SplittableRandom random;
  private final Promise<ReplicaIdentity> settled = Promise.promise();
  private final SortedMap<String, HostPort> contacts;
  private ReplicaIdentity identity;
  private Optional<FormationShell> formation = Optional.empty();

  /** Present if discovery has to find the other controllers. */
  private Optional<DiscoveredFormation> discovered = Optional.empty();

  private Optional<PromiseShell> promises = Optional.empty();
  private Future<Void> written = Future.succeededFuture();
  private Optional<ReplicaIdentity> beingWritten = Optional.empty();

  /** Why the node must not take part in the cluster; empty while it may. */
  private String strayed = "";

  private String leaderNodeId = "";
  private boolean looked;
  private boolean hasFound;
  private Future<Void> noNamesake = Future.succeededFuture();

  /**
   * @param identity as stored on disk
   */
  public FormationVerticle(Bus bus, Disk disk, Start self, ReplicaIdentity identity) {
    this(bus, disk, self, identity, Clock.SYSTEM, new SplittableRandom());
  }

  /**
   * @param random for the pauses between attempts to form the quorum
   */
  public FormationVerticle(
      Bus bus,
      Disk disk,
      Start self,
      ReplicaIdentity identity,
      Clock clock,
      SplittableRandom random) {
    super(bus);
    this.clock = clock;
    this.random = random;
    this.disk = disk;
    this.self = self;
    this.contacts = new TreeMap<>(self.peers());
    this.identity = identity;
  }

  @Override
  public Future<?> start() {
    return Future.all(
            handlers.serve(RaftAddresses.NODE_STATUS, asked -> Future.succeededFuture(status())),
            handlers.listen(
                RaftAddresses.LEADERSHIP_CHANGED, now -> leaderNodeId = now.leaderNodeId()),
            handlers.listen(RaftAddresses.QUORUM_REPLACED, this::onReplaced),
            handlers.listen(PlatformAddresses.NODES_FOUND, found -> lookForNamesake(found.nodes())))
        .compose(
            served ->
                self.controllers().isPresent()
                    ? vertx.executeBlocking(() -> PromiseFile.read(disk)).compose(this::discover)
                    : Future.succeededFuture());
  }

  private Future<Void> discover(AcceptorState stored) {
    DiscoveredFormation core =
        new DiscoveredFormation(
            new DiscoveredFormation.Self(
                new ReplicaKey(self.nodeId(), identity.directoryId()),
                self.incarnationId(),
                self.address(),
                identity.clusterId(),
                self.controllers().getAsInt()),
            identity.standing(),
            stored,
            random);
    PromiseShell shell = new PromiseShell(vertx, bus, clock, disk, self.nodeId(), core, stored);
    discovered = Optional.of(core);
    promises = Optional.of(shell);
    return Future.all(
            shell.start(),
            handlers.listen(
                PlatformAddresses.NODES_FOUND,
                found -> {
                  if (contacts.size() < KnownPeers.MAX_CONTACTS) {
                    contacts.putAll(found.controllers());
                  }
                  core.onFound(found.nodes().stream().map(FoundNode::address).toList());
                }))
        .mapEmpty();
  }

  /** Only once, because of two processes with one name the later one has to give way. */
  private void lookForNamesake(List<FoundNode> found) {
    if (!found.isEmpty() && !hasFound && self.roles().contains(Role.CONTROLLER)) {
      hasFound = true;
      noNamesake = new NamesakeShell(bus, self, this::giveWay).search(found);
    }
  }

  /** The other controllers: configured ones, or those that discovery has found up to now. */
  public SortedMap<String, HostPort> contacts() {
    return new TreeMap<>(contacts);
  }

  @Override
  public Future<?> stop() {
    formation.ifPresent(FormationShell::stop);
    return super.stop()
        .eventually(() -> promises.map(PromiseShell::stop).orElseGet(Future::succeededFuture))
        .eventually(() -> written);
  }

  /**
   * Decides whether a controller with a new directory forms a quorum or joins a cluster; completes
   * when that is on disk. Called on this verticle's loop, when connections to other nodes are
   * possible.
   */
  public Future<ReplicaIdentity> settle() {
    if (!looked) {
      looked = true;
      Future<Void> configured = new NamesakeShell(bus, self, this::giveWay).search();
      noNamesake = noNamesake.compose(none -> configured);
    }
    if (identity.standing() != Standing.NEW) {
      settled.tryComplete(identity);
    } else if (formation.isEmpty()) {
      LOG.info(
          "{} has an empty metadata directory and looks for the other controllers: {}",
          self.nodeId(),
          others());
      FormationShell shell =
          new FormationShell(
              vertx, bus, clock, self.nodeId(), undecided(), this::askPromise, this::onDecision);
      formation = Optional.of(shell);
      shell.start();
    }
    return settled.future();
  }

  private Formation undecided() {
    return discovered.isPresent()
        ? discovered.get()
        : new QuorumFormation(
            new QuorumFormation.Self(
                self.nodeId(), identity.directoryId(), identity.clusterId(), self.peers()));
  }

  private void askPromise(FormationEffect.AskPromise ask) {
    promises.orElseThrow().ask(ask, formation.orElseThrow()::perform);
  }

  private void onDecision(FormationEffect decision) {
    switch (decision) {
      case Form _ when self.whyNotToForm().isPresent() ->
          settled.tryFail(new IllegalStateException(self.whyNotToForm().get()));
      case Form form -> {
        LOG.info(
            "{} forms the quorum of {}, together with {}",
            self.nodeId(),
            form.voters().voters().keySet(),
            form.directories().keySet());
        settle(identity.formed(form.voters(), form.directories()));
      }
      case Join join -> {
        tellOf(join);
        settle(identity.joined());
      }
      case AskAll _, AskPromise _, Waits _ ->
          throw new IllegalStateException("not a decision: " + decision);
    }
  }

  private String others() {
    return self.controllers().isPresent()
        ? "there are to be " + self.controllers().getAsInt()
        : self.peers().entrySet().stream()
            .filter(peer -> !peer.getKey().equals(self.nodeId()))
            .map(peer -> peer.getKey() + " at " + peer.getValue())
            .collect(Collectors.joining(", "));
  }

  /**
   * Stores the id of this node's cluster. Called on this verticle's loop; may be repeated.
   *
   * @return completes when the id is on disk; fails with {@link ErrorCode#INCONSISTENT_CLUSTER_ID}
   *     when the node belongs to another cluster. Then all later calls fail, too, requests for the
   *     status get no answer, and {@link RaftAddresses#METADATA_LOG_BROKEN} stops the node.
   */
  public Future<Void> onClusterId(String clusterId) {
    return onClusterId(clusterId, Optional.empty());
  }

  /** The same with the cluster's last recovery, which must be this node's, too. */
  public Future<Void> onClusterId(String clusterId, Optional<Recovery> recovery) {
    if (!strayed.isEmpty()) {
      return refusal();
    }
    ReplicaIdentity latest = beingWritten.orElse(identity);
    if (clusterId.isEmpty()) {
      return written;
    }
    if (clusterId.equals(latest.clusterId())) {
      return recovery.equals(latest.recovery())
          ? written
          : stray(Recovery.describe(latest.recovery()), Recovery.describe(recovery));
    }
    return latest.clusterId().isEmpty()
        ? keep(latest.of(clusterId, recovery))
        : stray("cluster " + latest.clusterId(), "cluster " + clusterId);
  }

  /** Stops the node, so that the data of one cluster doesn't get into the other. */
  private Future<Void> stray(String own, String told) {
    String why =
        "%s belongs to %s, but received metadata of %s".formatted(self.nodeId(), own, told);
    LOG.error("{}: it stops and takes part in neither", why);
    return standAside(new ApiException(ErrorCode.INCONSISTENT_CLUSTER_ID, why));
  }

  /** Stops the node for good: with other old nodes, it could form a second cluster for clients. */
  private void onReplaced(NodeStatus witness) {
    if (!strayed.isEmpty() || isStopped()) {
      return;
    }
    String why =
        "The quorum of %s was replaced: node %s belongs to %s. Run `gofka metadata recover` on this node. If the plan doesn't include it, see docs/disaster-recovery.md"
            .formatted(self.nodeId(), witness.nodeId(), Recovery.describe(witness.recovery()));
    strayed = why;
    written =
        written
            .otherwiseEmpty()
            .compose(
                before ->
                    vertx.<Void>executeBlocking(
                        () -> {
                          disk.replace(REPLACED_FILE, why.getBytes(StandardCharsets.UTF_8));
                          return null;
                        }))
            .onFailure(
                cause ->
                    LOG.error(
                        "{} can't be written to {}", REPLACED_FILE, disk.description(), cause));
    var _ = standAside(new ApiException(ErrorCode.INCONSISTENT_CLUSTER_ID, why));
  }

  /** Leaves the cluster and stops the node. */
  private Future<Void> standAside(ApiException why) {
    strayed = why.getMessage();
    bus.announce(RaftAddresses.METADATA_LOG_BROKEN, new ReplicatedLog.LogBroken(strayed));
    settled.tryFail(why);
    return handlers.withdraw().compose(withdrawn -> refusal());
  }

  private Future<Void> giveWay(String why) {
    return strayed.isEmpty() && !isStopped()
        ? standAside(new ApiException(ErrorCode.DUPLICATE_BROKER_REGISTRATION, why))
            .otherwiseEmpty()
        : Future.succeededFuture();
  }

  private Future<Void> refusal() {
    return Future.failedFuture(new ApiException(ErrorCode.INCONSISTENT_CLUSTER_ID, strayed));
  }

  private NodeStatus status() {
    return new NodeStatus(
        identity.clusterId(),
        self.nodeId(),
        identity.directoryId(),
        self.incarnationId(),
        self.roles(),
        self.address(),
        identity.standing(),
        identity.formedWith(),
        self.controllers().isPresent() ? firstVoters() : self.peers(),
        leaderNodeId,
        identity.recovery());
  }

  /** What a controller needs to know that has taken part, but didn't learn the result. */
  private SortedMap<String, HostPort> firstVoters() {
    SortedMap<String, HostPort> voters = new TreeMap<>();
    identity
        .firstVoters()
        .ifPresent(
            first -> first.voters().values().forEach(v -> voters.put(v.nodeId(), v.address())));
    return voters;
  }

  private void tellOf(Join join) {
    if (join.lostDirectory().isPresent()) {
      noNamesake.onSuccess(found -> tellOfLoss(join.peer(), join.lostDirectory().get()));
    } else {
      LOG.info(
          "{} forms no new quorum, because {} belongs to an existing cluster. It joins when an"
              + " active controller of that cluster answers.",
          self.nodeId(),
          join.peer());
    }
  }

  private void tellOfLoss(String peer, UUID lostDirectory) {
    if (strayed.isEmpty()) {
      LOG.error(
          "The metadata directory of {} was emptied: {} knows it with directory id {}, now it is"
              + " {}. It follows the cluster without a vote. {}",
          self.nodeId(),
          peer,
          Uuids.toBase64(lostDirectory),
          Uuids.toBase64(identity.directoryId()),
          LostVote.renewedByHand(self.numericId()).remedy());
    }
  }

  private void settle(ReplicaIdentity decided) {
    keep(decided).map(kept -> decided).onComplete(settled);
  }

  /**
   * Writes the identity; it is used only once it is on disk. A failed write doesn't prevent later
   * ones.
   */
  private Future<Void> keep(ReplicaIdentity changed) {
    beingWritten = Optional.of(changed);
    written =
        written
            .otherwiseEmpty()
            .compose(
                before ->
                    vertx.<Void>executeBlocking(
                        () -> {
                          IdentityFile.write(disk, changed);
                          return null;
                        }))
            .onSuccess(done -> identity = changed)
            .onFailure(
                cause -> LOG.error("{} can't be written to {}", changed, disk.description(), cause))
            .onComplete(done -> beingWritten = beingWritten.filter(last -> !last.equals(changed)));
    return written;
  }
}
