package io.gofka.metadata.decision;

import static io.gofka.common.ErrorCode.INVALID_REQUEST;
import static io.gofka.common.ErrorCode.POLICY_VIOLATION;
import static io.gofka.metadata.decision.MirrorController.newMirror;
import static io.gofka.metadata.decision.MirrorController.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIds;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorRequest.AlterMirrorConfig;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MirrorDecisionsTest {
  private static final List<AlterMirrorConfig> LOGIN =
      List.of(
          new AlterMirrorConfig()
              .key("sasl.jaas.config")
              .value(Unpooled.wrappedBuffer("hush".getBytes(UTF_8))));

  private final MirrorController controller = new MirrorController(1);

  private static AlterMirrorRequest set() {
    return request(MirrorAction.SET, "m");
  }

  @Test
  void firstMirrorMovesTheProducerIdsOnce() {
    controller.ask(newMirror("m"));
    long next = controller.image.nextProducerId();
    assertTrue(next >= ProducerIds.FIRST_HIGH_ID && next < 1L << 52);
    controller.ask(newMirror("second"));
    assertEquals(next, controller.image.nextProducerId());
    MirrorController other = new MirrorController(2);
    other.ask(newMirror("m"));
    assertTrue(Math.abs(other.image.nextProducerId() - next) > 1L << 32);
  }

  @Test
  void mistakesAreRefusedWithoutRepeatingSecrets() {
    var path =
        new AlterMirrorConfig()
            .key("ssl.keystore.location")
            .value(Unpooled.wrappedBuffer("hush".getBytes(UTF_8)));
    for (AlterMirrorRequest mistake :
        List.of(
            newMirror(""),
            newMirror("a b"),
            newMirror("m").action((byte) 9),
            newMirror("m").source(null),
            newMirror("m").source("a:1,"),
            newMirror("m").source("me:hush@old:9092"),
            newMirror("m").sourceClusterId(""),
            newMirror("m").sourceClusterId("a-cluster"),
            newMirror("m").topics("("),
            newMirror("m").exclude("["),
            newMirror("m").exclude("(?!not-re2).*"),
            newMirror("m").groups("*"),
            newMirror("m").acls((byte) 2),
            newMirror("m").throttleBytesPerSecond(-2),
            newMirror("m").clientProperties(List.of(path)),
            newMirror("m").clientProperties(List.of(LOGIN.get(0), LOGIN.get(0))))) {
      assertFalse(
          (controller.refused(INVALID_REQUEST, mistake) + mistake.clientProperties())
              .contains("hush"));
    }
    controller.refused(ErrorCode.RESOURCE_NOT_FOUND, set());
    controller.ask(newMirror("m"));
    controller.refused(ErrorCode.DUPLICATE_RESOURCE, newMirror("m"));
    controller.refused(INVALID_REQUEST, set().sourceClusterId("third"));
    controller.refused(INVALID_REQUEST, request(MirrorAction.REMOVE, "m").topics("a"));
  }

  @Test
  void setChangesOnlyWhatItNames() {
    controller.ask(
        newMirror("m")
            .topics("t.*")
            .exclude("x")
            .clientProperties(LOGIN)
            .throttleBytesPerSecond(5)
            .acls((byte) 1));
    controller.promoted("t");
    controller.ask(set().groups("g"));
    assertEquals(
        new MirrorImage(
            "m",
            "old:9092",
            "other",
            "t.*",
            "x",
            "g",
            Set.of("t"),
            Map.of("sasl.jaas.config", "hush"),
            true,
            5,
            controller.image.metadataOffset()),
        controller.mirror());
  }

  @Test
  void anotherAddressNeedsTheLoginAgain() {
    controller.ask(newMirror("m").clientProperties(LOGIN));
    controller.refused(INVALID_REQUEST, set().source("old:9092,new:9092"));
    controller.ask(set().source(" old:9092"));
    controller.ask(set().source("new:9092").clientProperties(List.of()));
    assertEquals("new:9092", controller.mirror().source());
    assertEquals(Map.of(), controller.mirror().clientProperties());
  }

  @Test
  void oneMirrorAtMostCopiesAcls() {
    controller.ask(newMirror("first").acls((byte) 1));
    controller.refused(POLICY_VIOLATION, newMirror("m").acls((byte) 1));
    controller.ask(newMirror("m"));
    controller.refused(POLICY_VIOLATION, set().acls((byte) 1));
    controller.ask(request(MirrorAction.SET, "first").acls((byte) 0));
    controller.ask(set().acls((byte) 1));
    assertTrue(controller.mirror().acls());
  }

  @Test
  void removalDeletesReadOnlyTopicsOnlyOnRequestAndKeepsPromotedOnes() {
    controller.ask(newMirror("m"));
    UUID promoted = controller.promoted("promoted");
    UUID copying = controller.copying("copying");
    assertTrue(
        controller
            .refused(POLICY_VIOLATION, request(MirrorAction.REMOVE, "m"))
            .contains("'copying'"));
    controller.ask(request(MirrorAction.REMOVE_WITH_TOPICS, "m"));
    assertEquals(Set.of("local", "promoted"), controller.image.topicsByName().keySet());
    assertTrue(TopicWriters.of(controller.image, promoted).beganWithMirror());
    assertFalse(TopicWriters.of(controller.image, copying).beganWithMirror());
    controller.ask(newMirror("m"));
    assertEquals(List.of(), controller.image.mirrors().topicsOf("m"));
  }

  @Test
  void commandsForAnEarlierVersionOrAnEarlierMirrorOfTheNameAreRefused() {
    controller.ask(newMirror("m"));
    UpdateMirrorCommand first = controller.update();
    controller.ask(set().topics("t"));
    controller.refused(ErrorCode.INVALID_UPDATE_VERSION, first);
    controller.ask(request(MirrorAction.REMOVE, "m"));
    controller.refused(ErrorCode.RESOURCE_NOT_FOUND, first);
    controller.ask(newMirror("m"));
    controller.refused(ErrorCode.INVALID_UPDATE_VERSION, first);
  }
}
