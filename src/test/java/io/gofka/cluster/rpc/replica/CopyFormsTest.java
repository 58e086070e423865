package io.gofka.cluster.rpc.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.CopyBatches;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CopyFormsTest {
  @Test
  void questionArrivesAsItWasAsked() {
    var forms = new CopyForms();
    var partition = new TopicIdPartition(new UUID(1, 2), "orders", 3);
    for (CopyBatches question :
        List.of(
            new CopyBatches(partition, 4, 5, true),
            new CopyBatches(partition, 4, 5, false).fromSetAside())) {
      assertEquals(question, forms.question(forms.request(question)));
    }
  }

  @Test
  void answerArrivesAsItWasGiven() {
    var forms = new CopyForms();
    var question = new CopyBatches(new TopicIdPartition(new UUID(1, 2), "orders", 3), 4, 5, true);
    var source = new CopyBatches.Source(6, 7, 8, 10, true, -9);
    var copy = CopyBatches.Copy.none(4, source);

    assertEquals(copy, forms.answer(forms.reply(copy), question));
  }
}
