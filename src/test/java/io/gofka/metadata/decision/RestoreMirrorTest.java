package io.gofka.metadata.decision;

import static io.gofka.metadata.decision.MirrorController.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.protocol.message.AlterMirrorRequest;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The mirror without a source that {@code gofka backup restore} creates. */
class RestoreMirrorTest {
  private final MirrorController controller = new MirrorController(1);

  private static AlterMirrorRequest restore(String name) {
    return request(MirrorAction.CREATE_RESTORE, name)
        .source("20270102T030405.678Z-01")
        .sourceClusterId("own");
  }

  @Test
  void restoredTopicRefusesEveryProducerIdFromBeforeItsRestoreAndNoLaterId() {
    var unused = controller.ask(MirrorController.newMirror("earlier"));
    long lastGiven = controller.image.nextProducerId();
    unused = controller.ask(restore("m"));
    long firstNew = controller.image.nextProducerId();
    var partition = new TopicIdPartition(controller.promoted("t"), "t", 0);
    unused = controller.ask(request(MirrorAction.REMOVE, "m"));
    unused = controller.ask(restore("later"));

    assertTrue(
        TopicWriters.refusalOf(controller.image, partition, lastGiven)
            .orElseThrow()
            .contains("restored from a backup"));
    assertEquals(Optional.empty(), TopicWriters.refusalOf(controller.image, partition, firstNew));
  }

  @Test
  void restoreGetsNoSource() {
    var _ = controller.ask(restore("m"));
    assertTrue(
        controller
            .refused(ErrorCode.POLICY_VIOLATION, request(MirrorAction.SET, "m").source("old:9092"))
            .contains("unfinished restore"));
  }
}
