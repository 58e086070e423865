package io.gofka.cli.mirror;

import io.gofka.common.Counts;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.MirrorPlan.Kind;
import io.gofka.protocol.message.DescribeMirrorsResponse.MirrorProblem;
import io.gofka.tools.admin.Acl;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What will go wrong after a promotion, apart from records that are not copied yet. */
final class PromotionWarnings {
  private static final int MAX_NAMED = 5;

  /** The problems of the mirror that are shown, although they hold up no promotion. */
  private static final Set<String> NOTED =
      Set.of(Kind.TOPICS_LEFT_OUT.name(), Kind.GROUP_SETTINGS_OMITTED.name());

  /**
   * These problems can leave a group without its offsets. A planned promotion checks the offsets.
   */
  private static final Set<String> NOTED_WITH_FORCE =
      Set.of(Kind.GROUPS_UNREADABLE.name(), Kind.OFFSET_REFUSED.name(), Kind.STEP_FAILED.name());

  private PromotionWarnings() {}

  /**
   * @param problems of the mirror's last round
   */
  static List<String> ofProblems(
      Set<String> promoted, List<MirrorProblem> problems, boolean isForced) {
    return problems.stream()
        .filter(
            it -> NOTED.contains(it.kind()) || (isForced && NOTED_WITH_FORCE.contains(it.kind())))
        .filter(it -> it.topic().isEmpty() || promoted.contains(it.topic()))
        .map(MirrorProblem::message)
        .distinct()
        .toList();
  }

  /**
   * @param staying the topics that are still copied afterwards
   */
  static Optional<String> ofSchemaIds(Collection<String> promoted, Collection<String> staying) {
    return promoted.contains(TopicImage.SCHEMAS) && !staying.isEmpty()
        ? Optional.of(
            ("_schemas is promoted before %s. Register no schema at the source from now on: its id"
                    + " would mean another schema here.")
                .formatted(names(staying)))
        : Optional.empty();
  }

  /**
   * A mirror that copies ACLs also copies the removal of the right to write, which locks a source.
   */
  static Optional<String> ofWriters(Collection<String> promoted, List<Acl> acls) {
    List<Acl> writers =
        acls.stream()
            .filter(Acl::allows)
            .filter(
                it -> it.operation() == Acl.Operation.WRITE || it.operation() == Acl.Operation.ALL)
            .toList();
    List<String> locked =
        promoted.stream()
            .filter(topic -> !topic.equals(TopicImage.SCHEMAS)) // The nodes write it themselves.
            .filter(topic -> writers.stream().noneMatch(it -> it.covers(Acl.Type.TOPIC, topic)))
            .toList();
    return locked.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("No ACL here allows writing to %s. If you have removed such ACLs at the source, the"
                    + " mirror has removed them here too: add them after the promotion.")
                .formatted(names(locked)));
  }

  static String names(Collection<String> topics) {
    String named = String.join(", ", topics.stream().sorted().limit(MAX_NAMED).toList());
    return topics.size() > MAX_NAMED
        ? named + " and " + Counts.of(topics.size() - MAX_NAMED, "more topic")
        : named;
  }
}
