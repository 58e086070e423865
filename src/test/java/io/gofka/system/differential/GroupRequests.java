package io.gofka.system.differential;

import io.gofka.system.differential.ObservedGroup.Member;
import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The families of groups. They differ in the protocols of their members. */
final class GroupRequests implements Requests {
  private final Session session;
  private final ObservedGroup group;
  private final ConsumerGroupRequests consumers;
  private final List<Requests> parts = new ArrayList<>();

  private GroupRequests(Session session) {
    this.session = session;
    this.group = new ObservedGroup(session);
    this.consumers = new ConsumerGroupRequests(session, group);
    parts.add(new CommittedOffsetRequests(session, group));
    parts.add(new GroupAdminRequests(session, group));
  }

  static GroupRequests withoutMembers(Session session) {
    return new GroupRequests(session);
  }

  static GroupRequests classic(Session session) {
    var requests = new GroupRequests(session);
    requests.parts.add(new ClassicGroupRequests(session, requests.group, false));
    return requests;
  }

  static GroupRequests consumer(Session session) {
    var requests = new GroupRequests(session);
    requests.parts.add(requests.consumers);
    return requests;
  }

  static GroupRequests mixed(Session session) {
    GroupRequests requests = consumer(session);
    requests.parts.add(new ClassicGroupRequests(session, requests.group, true));
    return requests;
  }

  @Override
  public void prepare() {
    session.cluster().createTopic(session.name("a"), 3, Map.of());
    session.createTopic(session.name("b"), 2, Map.of());
    group.allIds().forEach(group::refresh);
    parts.forEach(Requests::prepare);
  }

  @Override
  public List<Action> actions() {
    return Stream.concat(
            parts.stream()
                .flatMap(part -> part.actions().stream())
                .map(it -> new Action(2 * it.weight(), () -> perform(it))),
            Stream.of(new Action(1, this::deleteOrCreateTopic)))
        .toList();
  }

  /** A change to the classic protocol is the same only if a member leaves a stable group. */
  private void perform(Action action) {
    boolean hadConsumers = !group.members(it -> !it.isClassic()).isEmpty();
    List<Member> stableMembers = group.is("Stable") ? group.members() : List.of();
    action.body().run();
    if (hadConsumers
        && group.members(it -> !it.isClassic()).isEmpty()
        && !stableMembers.containsAll(group.members())) {
      group.startAgain("Change to the classic protocol");
    }
  }

  private void deleteOrCreateTopic() {
    boolean isMixed = group.isConsumerGroup() && !group.members(Member::isClassic).isEmpty();
    if (isMixed || group.is("Assigning") || group.is("Reconciling")) {
      Deviation.requireRow(GroupDeviations.EPOCH_FOR_EACH_CAUSE);
      return;
    }
    String topic = session.name("b");
    if (session.partitions(topic).isEmpty()) {
      session.createTopic(topic, session.draw().between(1, 3), Map.of());
    } else {
      session.cluster().deleteTopics(List.of(topic));
      session.awaitMetadata();
    }
    for (String groupId : group.allIds()) {
      Await.until(
          "the topic's offsets are deleted", () -> !group.committedTopics(groupId).contains(topic));
      group.refresh(groupId);
    }
    session.asAdministrator(consumers::confirmAll);
  }

  @Override
  public void cleanUp() {
    group.deleteWithMembers();
    group.allIds().forEach(group::delete);
  }
}
