package io.gofka.streams.status;

import io.gofka.client.Admin;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Plan;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.TopicNames;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.streams.topology.Graph;
import io.gofka.streams.topology.InternalTopics;
import io.gofka.streams.topology.NameKind;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Deletes the offsets and the internal topics of an application.
 *
 * <p>The group goes first: the broker refuses that while an instance runs. Then the identity is
 * replaced, so that no state folder takes a new changelog for the one that it has followed.
 * Changelogs go late, because an instance that finds state without offsets stops, and so reads no
 * records that are left in a repartition topic. {@code APP.streams} goes last, because it names the
 * others. So a reset that fails halfway can be repeated.
 */
public final class Reset implements Plan {
  private record Deletion(String topic, long records, Plan plan) {}

  private final Applications applications;
  private final Admin admin;
  private final String name;
  private final Optional<Application> planned;
  private final List<Deletion> deletions;

  private Reset(
      Applications applications,
      String name,
      Optional<Application> planned,
      List<Deletion> deletions) {
    this.applications = applications;
    this.admin = applications.kafka().admin();
    this.name = name;
    this.planned = planned;
    this.deletions = deletions;
  }

  /**
   * Fails with {@link GofkaException.Refused} while an instance runs. The plan for an application
   * that has never run, or has been reset, does nothing.
   */
  public static Uni<Plan> plan(Gofka kafka, String application) {
    return plan(new Applications(kafka), application).map(plan -> plan);
  }

  public static Uni<Reset> plan(Applications applications, String name) {
    Admin admin = applications.kafka().admin();
    return requireStopped(applications, name)
        .chain(() -> applications.read(name))
        .chain(
            found ->
                Multi.createFrom()
                    .iterable(found.map(Reset::topicsOf).orElse(List.of()))
                    .onItem()
                    .transformToUniAndConcatenate(
                        topic -> Applications.ifThere(deletion(admin, topic)))
                    .collect()
                    .asList()
                    .map(
                        all ->
                            new Reset(
                                applications,
                                name,
                                found,
                                all.stream().flatMap(Optional::stream).toList())));
  }

  /** In the order of deletion. All begin with {@code APP.}, whatever the records say. */
  static List<String> topicsOf(Application app) {
    List<String> used =
        app.versions().stream()
            .flatMap(version -> version.graph().internalTopics().stream())
            .toList();
    Stream<String> named =
        app.names().stream()
            .filter(Reset::isValid)
            .flatMap(
                name ->
                    Stream.concat(
                        InternalTopics.withFill(app.name(), name).stream(),
                        InternalTopics.waitingOf(app.name(), name).stream()
                            .filter(used::contains)));
    Stream<String> unnamed =
        Stream.of(InternalTopics.queries(app.name()), InternalTopics.dropCounts(app.name()));
    return Stream.concat(
            Stream.concat(named, unnamed)
                .filter(topic -> topic.length() <= TopicNames.MAX_LENGTH)
                .distinct()
                .sorted(
                    Comparator.comparing(InternalTopics::isChangelog)
                        .thenComparing(topic -> topic)),
            Stream.of(InternalTopics.streams(app.name())))
        .toList();
  }

  /** Only the table of a topic has a name with dots. */
  private static boolean isValid(Graph.Name name) {
    String plain = name.kind() == NameKind.TABLE ? name.name().replace('.', '-') : name.name();
    return Applications.NAME.matcher(plain).matches();
  }

  private static Uni<Deletion> deletion(Admin admin, String topic) {
    return Uni.combine()
        .all()
        .unis(
            admin.offsets(topic, Position.earliest()),
            admin.offsets(topic, Position.latest()),
            admin.planDeleteTopic(topic))
        .asTuple() // The first Mutiny of Quarkus 3 has no with().
        .map(all -> new Deletion(topic, sum(all.getItem2()) - sum(all.getItem1()), all.getItem3()));
  }

  private static long sum(Map<Integer, Long> offsets) {
    return offsets.values().stream().mapToLong(Long::longValue).sum();
  }

  private static Uni<Void> requireStopped(Applications applications, String name) {
    return applications
        .members(name)
        .invoke(
            members -> {
              if (members > 0) {
                throw new GofkaException.Refused(
                    "%s can't be reset while it has %s. Stop all first; one that was killed, or has an instance id, counts until its session times out"
                        .formatted(name, Counts.of(members, "running instance")),
                    ErrorCode.NON_EMPTY_GROUP.toString());
              }
            })
        .replaceWithVoid();
  }

  /** Those that it deletes, in that order; none when there is nothing to reset. */
  public List<String> topics() {
    return deletions.stream().map(Deletion::topic).toList();
  }

  @Override
  public Uni<Void> apply() {
    if (planned.isEmpty()) {
      return requireUnchanged();
    }
    return requireStopped(applications, name)
        .chain(this::requireUnchanged)
        .chain(() -> Applications.ifThere(admin.planDeleteGroup(name)))
        .chain(group -> group.map(Plan::apply).orElse(Uni.createFrom().voidItem()))
        .chain(this::replaceIdentity)
        .onItem()
        .transformToMulti(none -> Multi.createFrom().iterable(deletions))
        .onItem()
        .transformToUniAndConcatenate(
            deletion -> requireStopped(applications, name).chain(deletion.plan()::apply))
        .onItem()
        .ignoreAsUni();
  }

  private Uni<?> replaceIdentity() {
    EncodedRecord reset =
        new StatusRecords(name).reset(UUID.randomUUID(), Clock.SYSTEM.timestampMs());
    Topic<byte[], byte[]> topic = Topic.of(reset.topic(), Codec.bytes(), Codec.bytes());
    // The question fails at once if another reset has deleted the topic.
    return admin
        .offsets(topic.name(), Position.latest())
        .chain(
            () -> applications.kafka().send(topic.record(reset.key(), reset.value()).partition(0)));
  }

  /** A topic that was made since the plan would stay, with state of before the reset. */
  private Uni<Void> requireUnchanged() {
    return applications
        .read(name)
        .invoke(
            now -> {
              if (now.isPresent()
                  && !(now.flatMap(Application::identity)
                          .equals(planned.flatMap(Application::identity))
                      && now.map(Reset::topicsOf).equals(planned.map(Reset::topicsOf)))) {
                throw new GofkaException.Refused(
                    name + " has changed since the reset was planned; plan it again", null);
              }
            })
        .replaceWithVoid();
  }

  /** Empty for an application without outputs. */
  public Optional<String> warning() {
    return planned.stream()
        .flatMap(app -> app.versions().stream())
        .map(AppVersion::graph)
        .filter(Reset::hasOutput)
        .findAny()
        .map(
            any ->
                "applications that read its outputs get the results again, and count them twice or as late");
  }

  private static boolean hasOutput(Graph graph) {
    return graph.vertices().stream()
        .map(Graph.Vertex::writes)
        .anyMatch(topic -> !topic.isEmpty() && !graph.internalTopics().contains(topic));
  }

  @Override
  public String toString() {
    return summary() + warning().map(text -> "; " + text).orElse("");
  }

  /** What it deletes. */
  public String summary() {
    if (planned.isEmpty()) {
      return name + " has nothing to reset";
    }
    int unread = planned.get().unreadVersions().size();
    return "deletes the offsets of %s, and %s with %s"
            .formatted(
                name,
                Counts.of(deletions.size(), "internal topic"),
                Counts.of(deletions.stream().mapToLong(Deletion::records).sum(), "record"))
        + (unread == 0
            ? ""
            : "; the topics of " + Counts.of(unread, "version") + " that can't be read may stay");
  }
}
