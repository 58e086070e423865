package io.gofka.node;

import static io.gofka.platform.config.BrokerAclKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND;
import static io.gofka.platform.config.BrokerAclKeys.SUPER_USERS;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageShell;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerSaslKeys;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.acl.AclAuthorizer;
import io.gofka.platform.security.acl.AclIndex;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;

/**
 * The one authorizer of a node. It follows the ACLs and user groups in the metadata on the control
 * loop, and may be asked on any thread.
 */
final class NodePermissions {
  private static final Logger LOG = Loggers.of(NodePermissions.class);

  private final Vertx vertx;
  private final Bus bus;
  private final EventLoops loops;
  private final BrokerConfig config;
  private final long startedMs = Clock.SYSTEM.timestampMs();
  private final Promise<String> broken;
  private final Optional<AclAuthorizer> authorizer;

  /** Changes that arrive while the first index is built. */
  private final List<ImageChange> early = new ArrayList<>();

  /** The image that the index was made from; null until there is one. */
  private ClusterImage indexed;

  private AclIndex index;

  /** Null until an ACL names a user group. */
  private UserGroupWarnings groupWarnings;

  NodePermissions(
      Vertx vertx, Bus bus, EventLoops loops, BrokerConfig config, Promise<String> broken) {
    this.config = config;
    this.vertx = vertx;
    this.bus = bus;
    this.loops = loops;
    this.broken = broken;
    this.authorizer =
        !config.hasAuthorizer()
            ? Optional.empty()
            : Optional.of(
                new AclAuthorizer(
                    config.get(SUPER_USERS), config.get(ALLOW_EVERYONE_IF_NO_ACL_FOUND)));
  }

  /** Until {@link #load} has completed, it only allows super users. */
  Authorizer authorizer() {
    return authorizer.isPresent() ? authorizer.get() : Authorizer.ALLOW_ALL;
  }

  /**
   * Completes when the authorizer has all ACLs that were committed before this call; waits as long
   * as there is no active controller. Fails with a {@link StartException} if nobody could use the
   * node.
   */
  Future<Void> load() {
    return authorizer.isEmpty()
        ? Future.succeededFuture()
        : loops.callOnControlLoop(() -> catchUp().compose(caughtUp -> follow()));
  }

  /**
   * Sends a command that changes nothing. Like every command, it is answered only when this node's
   * image has everything that the active controller has decided before.
   */
  Future<Void> catchUp() {
    return ForwardingVerticle.ask(
            bus, Commands.CREATE_PARTITIONS, new CreatePartitionsRequest(), Principal.ANONYMOUS)
        .<Void>mapEmpty()
        .recover(
            cause -> {
              if (cause instanceof ApiException failed
                  && failed.errorCode() == ErrorCode.REQUEST_TIMED_OUT) {
                LOG.info("This node waits for the current metadata: {}", failed.getMessage());
                return catchUp();
              }
              return Future.failedFuture(cause);
            });
  }

  private Future<Void> follow() {
    return new ImageShell(bus)
        .follow(first -> {}, this::onChange)
        .compose(
            image ->
                vertx
                    .executeBlocking(() -> indexOf(image))
                    .compose(built -> loops.callOnControlLoop(() -> begin(image, built))));
  }

  private static AclIndex indexOf(ClusterImage image) {
    AclIndex index = AclIndex.EMPTY;
    for (AclImage stored : image.acls().values()) {
      index = index.plus(stored.acl());
    }
    return index;
  }

  private Future<Void> begin(ClusterImage image, AclIndex built) {
    indexed = image;
    index = built;
    early.forEach(this::apply);
    early.clear();
    publish();
    if (authorizer.orElseThrow().locksEverybodyOut(index)) {
      return Future.failedFuture(
          new StartException(
              "authorizer.class.name is set, but there are neither super.users nor ACLs, so nobody"
                  + " could use this node or create an ACL. Name an administrator, as in"
                  + " super.users: User:admin"));
    }
    return Future.succeededFuture();
  }

  private void publish() {
    authorizer.orElseThrow().use(index.withListedGroups(indexed.groupsByUser()));
    if (groupWarnings == null && index.namesGroups()) {
      groupWarnings = new UserGroupWarnings(BrokerSaslKeys.hasGroupsClaim(config), startedMs);
    }
    if (groupWarnings != null) {
      groupWarnings.after(index, indexed).forEach(LOG::warn);
    }
  }

  private void onChange(ImageChange change) {
    if (indexed == null) {
      early.add(change);
      return;
    }
    try {
      apply(change);
      publish();
    } catch (RuntimeException bug) { // The node must not go on with outdated permissions.
      LOG.error("A change of the ACLs can't be applied", bug);
      broken.tryComplete("A change of the ACLs can't be applied: " + bug);
    }
  }

  private void apply(ImageChange change) {
    ClusterImage next = change.image();
    if (next.metadataOffset() <= indexed.metadataOffset()) {
      return;
    }
    for (UUID id : change.changedAcls()) {
      AclImage before = indexed.acls().get(id);
      AclImage after = next.acls().get(id);
      if (before != null) {
        index = index.minus(before.acl());
      }
      if (after != null) {
        index = index.plus(after.acl());
      }
    }
    indexed = next;
  }
}
