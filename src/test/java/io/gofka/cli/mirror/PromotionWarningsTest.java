package io.gofka.cli.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.mirror.plan.MirrorPlan.Kind;
import io.gofka.protocol.message.DescribeMirrorsResponse.MirrorProblem;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Acl.Operation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PromotionWarningsTest {
  private static Acl onPrefix(String prefix, boolean allows, Operation operation) {
    return new Acl("User:shop", Acl.ALL, allows, operation, Acl.Type.TOPIC, prefix, true);
  }

  private static MirrorProblem problem(Kind kind, String topic, String message) {
    return new MirrorProblem().kind(kind.name()).topic(topic).message(message);
  }

  @Test
  void forceNamesEachProblemOnceThatLeavesAGroupWithoutOffsetsInThePromotedTopics() {
    Set<String> promoted = Set.of("a", "b");
    List<MirrorProblem> problems =
        List.of(
            problem(Kind.TOPICS_LEFT_OUT, "", "left out"),
            problem(Kind.GROUPS_UNREADABLE, "", "unreadable"),
            problem(Kind.OFFSET_REFUSED, "a", "refused"),
            problem(Kind.OFFSET_REFUSED, "b", "refused"),
            problem(Kind.OFFSET_REFUSED, "c", "not promoted"),
            problem(Kind.STEP_FAILED, "", "failed"),
            problem(Kind.PAUSED, "", "paused"));

    assertEquals(
        List.of("left out", "unreadable", "refused", "failed"),
        PromotionWarnings.ofProblems(promoted, problems, true));
    assertEquals(List.of("left out"), PromotionWarnings.ofProblems(promoted, problems, false));
  }

  @Test
  void schemasThatArePromotedBeforeOtherTopicsAreNamed() {
    String warning =
        PromotionWarnings.ofSchemaIds(List.of("_schemas"), List.of("b", "a")).orElse("");

    assertTrue(warning.startsWith("_schemas is promoted before a, b. "), warning);
    assertEquals(
        Optional.empty(), PromotionWarnings.ofSchemaIds(List.of("_schemas", "a"), List.of()));
    assertEquals(
        Optional.empty(), PromotionWarnings.ofSchemaIds(List.of("a"), List.of("_schemas")));
  }

  @Test
  void topicsWithoutAWriterAreNamed() {
    List<Acl> acls =
        List.of(
            onPrefix("a", true, Operation.WRITE),
            onPrefix("b", true, Operation.ALL),
            onPrefix("c", true, Operation.READ),
            onPrefix("d", false, Operation.WRITE));

    String warning = PromotionWarnings.ofWriters(List.of("a1", "b1", "c1", "d1"), acls).orElse("");

    assertTrue(warning.startsWith("No ACL here allows writing to c1, d1. "), warning);
    assertEquals(Optional.empty(), PromotionWarnings.ofWriters(List.of("a1", "b1"), acls));
    assertEquals(Optional.empty(), PromotionWarnings.ofWriters(List.of("_schemas"), acls));
  }
}
