package io.gofka.mirror.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.Batches;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicRolesTest {
  @ParameterizedTest
  @CsvSource({
    "connect-offsets, true, false",
    "_connect-cluster-offsets, true, false",
    "mm2-offsets.east.internal, true, false",
    "east.checkpoints.internal, true, false",
    "shop-counts-changelog, false, true",
    "shop.totals.changelog, false, true",
    "shop.customers.rightfillstate, false, true",
    "shop.streams, false, true",
    "shop-words-repartition, false, false",
    "carbon-offsets, false, false"
  })
  void nameTellsTheRole(String topic, boolean hasPositions, boolean isChangelog) {
    assertEquals(
        List.of(hasPositions, isChangelog),
        List.of(TopicRoles.isNamedForPositions(topic), TopicRoles.isChangelog(topic)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ["lines",{"filename":"/in.txt"}] | true
          ["clock",null] | true
          {"schema":null,"payload":["lines",{"filename":"/in.txt"}]} | true
          ["north","south"] | false
          {"id":7} | false
          """)
  void keyTellsTheOffsetsOfKafkaConnect(String key, boolean isOffset) {
    var batch = new RecordBatchBuilder(new UnpooledByteBufAllocator(false), 128);
    batch.add(0, Optional.of(Batches.utf8(key)), Optional.empty());
    assertEquals(isOffset, TopicRoles.hasConnectOffset(new RecordBatch(batch.build(), 0)));
  }

  @Test
  void applicationIsTheLongestGroupThatAnInternalTopicBeginsWith() {
    assertEquals(
        Set.of("shop-eu", "totals"),
        TopicRoles.applications(
            Set.of("shop", "shop-eu", "totals", "billing"),
            List.of("shop-eu-counts-changelog", "totals.streams", "billing-orders", "x.streams")));
  }
}
