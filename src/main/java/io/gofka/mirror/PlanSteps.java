package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.client.GofkaException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.mirror.plan.MirrorPlan;
import io.gofka.mirror.plan.MirrorPlan.Kind;
import io.gofka.mirror.plan.MirrorPlan.Problem;
import io.gofka.mirror.plan.Step;
import io.gofka.mirror.plan.TopicUpdates;
import io.gofka.platform.security.acl.Acl;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Function;

/**
 * Carries out the steps of one plan in this cluster. What fails holds up no other step, and is left
 * to the next plan. Confined to the event loop of the client.
 */
final class PlanSteps {
  private static final int MAX_COMMITS_IN_FLIGHT = 64;
  private static final int MAX_ACLS_PER_REQUEST = 1_000;

  /** No commit begins later than this, so that missing coordinators don't hold up the topics. */
  private static final long MAX_COMMITTING_MS = 30_000;

  private final String mirror;
  private final BrokerContext broker;
  private final Clock clock;
  private final MirrorLinks links;
  private final MirrorPlan plan;
  private final List<Problem> failures = new ArrayList<>();

  /** The steps for the offsets of groups that haven't succeeded yet, by group. */
  private final Map<String, Integer> openByGroup = new HashMap<>();

  PlanSteps(String mirror, BrokerContext broker, Clock clock, MirrorLinks links, MirrorPlan plan) {
    this.mirror = mirror;
    this.broker = broker;
    this.clock = clock;
    this.links = links;
    this.plan = plan;
    for (Step step : plan.steps()) {
      if (step instanceof Step.CommitOffsets commit) {
        openByGroup.merge(commit.group(), 1, Integer::sum);
      } else if (step instanceof Step.SetStartOffsets set) {
        openByGroup.merge(set.group(), 1, Integer::sum);
      }
    }
  }

  /** Completes with the failures. ACLs come first, so that they protect a new topic at once. */
  Future<List<Problem>> carryOut(long timestampMs) {
    Future<Void> done =
        MirrorRound.future(steps(Step.ChangeAcls.class).call(this::change).onItem().ignoreAsUni());
    for (UpdateMirrorCommand command : TopicUpdates.of(mirror, plan, timestampMs)) {
      done = done.compose(before -> send(command));
    }
    return done.compose(before -> MirrorRound.future(changeGroups())).map(failures);
  }

  /** As in the plan, less those whose commits were not made. */
  OptionalInt copiedGroups() {
    int missing = (int) openByGroup.values().stream().filter(open -> open > 0).count();
    return plan.copiedGroups().stream().map(planned -> planned - missing).findAny();
  }

  private <T extends Step> Multi<T> steps(Class<T> type) {
    return Multi.createFrom().items(plan.steps().stream().filter(type::isInstance).map(type::cast));
  }

  private boolean isOutdated() {
    var current = broker.image().get().mirrors().mirror(mirror);
    return current.isEmpty() || current.get().version() != plan.version();
  }

  private void fail(String topic, String what, String cause) {
    failures.add(new Problem(Kind.STEP_FAILED, topic, what + " can't be changed here: " + cause));
  }

  private Future<Void> send(UpdateMirrorCommand command) {
    if (isOutdated()) {
      return Future.succeededFuture();
    }
    return ForwardingVerticle.ask(
            broker.bus(), Commands.UPDATE_MIRROR, command, Principal.ofMirror(mirror))
        .onSuccess(
            reply ->
                reply
                    .refusals()
                    .forEach(it -> fail(it.name(), "Topic " + it.name(), it.errorMessage())))
        .onFailure(cause -> fail("", "Topics", cause.getMessage()))
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  private Uni<Void> change(Step.ChangeAcls acls) {
    return inBatches(acls.created(), links::createAcls)
        .chain(() -> inBatches(acls.deleted(), links::deleteAcls))
        .onFailure()
        .invoke(cause -> fail("", "ACLs", cause.getMessage()))
        .onFailure()
        .recoverWithNull();
  }

  private Uni<Void> inBatches(List<Acl> acls, Function<List<Acl>, Uni<Void>> request) {
    return Multi.createFrom()
        .iterable(acls)
        .group()
        .intoLists()
        .of(MAX_ACLS_PER_REQUEST)
        .filter(batch -> !isOutdated())
        .call(request::apply)
        .onItem()
        .ignoreAsUni();
  }

  private Uni<Void> changeGroups() {
    long deadlineMs = clock.nowMs() + MAX_COMMITTING_MS;
    return Multi.createFrom()
        .iterable(plan.steps())
        .filter(step -> clock.nowMs() < deadlineMs && !isOutdated())
        .onItem()
        .transformToUni(step -> changeGroup(step).onFailure().recoverWithNull())
        .merge(MAX_COMMITS_IN_FLIGHT)
        .onItem()
        .ignoreAsUni();
  }

  /** Does nothing for a step that changes no group. */
  private Uni<Void> changeGroup(Step step) {
    return switch (step) {
      case Step.CommitOffsets commit ->
          links
              .commit(commit)
              .invoke(() -> openByGroup.merge(commit.group(), -1, Integer::sum))
              .onFailure()
              .invoke(cause -> onRefused(commit, cause));
      case Step.SetStartOffsets set when isCopying(set.topicId()) ->
          links
              .setStartOffsets(set)
              .invoke(() -> openByGroup.merge(set.group(), -1, Integer::sum))
              .onFailure(cause -> !code(cause).equals(ErrorCode.NON_EMPTY_GROUP.toString()))
              .invoke(
                  cause ->
                      fail(
                          "",
                          "The start offsets of share group " + set.group(),
                          cause.getMessage()));
      case Step.SetGroupSetting set ->
          links.setGroupSetting(set).onFailure().invoke(cause -> onRefused(set, cause));
      case Step.SetStartOffsets _,
          Step.CreateTopic _,
          Step.AddPartitions _,
          Step.SetSettings _,
          Step.StopTopic _,
          Step.SetCompleteAt _,
          Step.MarkUnsure _,
          Step.ChangeAcls _ ->
          Uni.createFrom().voidItem();
    };
  }

  private boolean isCopying(UUID topicId) {
    var topic = broker.image().get().mirrors().topic(topicId);
    return topic.filter(it -> it.state() == MirroredTopicImage.State.COPYING).isPresent();
  }

  private static String code(Throwable cause) {
    return cause instanceof GofkaException refused ? refused.code().orElse("") : "";
  }

  private void onRefused(Step.SetGroupSetting step, Throwable cause) {
    String message =
        "Share group %s doesn't get the source's %s=%s: %s"
            .formatted(step.group(), step.name(), step.value(), cause.getMessage());
    failures.add(new Problem(Kind.GROUP_SETTINGS_OMITTED, "", message));
  }

  private void onRefused(Step.CommitOffsets step, Throwable cause) {
    String code = code(cause);
    if (code.equals(ErrorCode.GROUP_ID_NOT_FOUND.toString())) {
      String message =
          "Group %s is a share group here, which takes no offsets. Delete it, or leave it out with --groups."
              .formatted(step.group());
      step.offsets().keySet().stream()
          .map(partition -> new Problem(Kind.OFFSET_REFUSED, partition.topic(), message))
          .distinct()
          .forEach(failures::add);
    } else if (!code.equals(ErrorCode.NON_EMPTY_GROUP.toString())
        && !code.equals(ErrorCode.INVALID_UPDATE_VERSION.toString())) {
      // These two only say that the group has changed since it was read.
      fail("", "The offsets of group " + step.group(), cause.getMessage());
    }
  }
}
