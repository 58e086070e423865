package io.gofka.cli.tiered;

import io.gofka.protocol.message.VerifyTierRequest;
import io.gofka.protocol.message.VerifyTierResponse;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Asks brokers for all pages of a topic's check, one after the other. */
final class TopicCheck {
  private final String topic;
  private final boolean readsContent;
  private final Function<VerifyTierRequest, VerifyTierResponse> ask;
  private String folder = "";
  private int partitionCount = 1; // Until the first answer.

  TopicCheck(
      String topic, boolean readsContent, Function<VerifyTierRequest, VerifyTierResponse> ask) {
    this.topic = topic;
    this.readsContent = readsContent;
    this.ask = ask;
  }

  /**
   * @param partitions empty for all
   * @param onPage gets each page with its partition
   */
  void run(List<Integer> partitions, BiConsumer<Integer, VerifyTierResponse> onPage) {
    if (partitions.isEmpty()) {
      for (int partition = 0; partition < partitionCount; partition++) {
        check(partition, onPage);
      }
    } else {
      partitions.stream().distinct().forEach(partition -> check(partition, onPage));
    }
  }

  /** Stops at the end that the first page names, because uploads may be faster than the check. */
  private void check(int partition, BiConsumer<Integer, VerifyTierResponse> onPage) {
    long offset = 0;
    long endOffset = Long.MAX_VALUE;
    while (offset < endOffset) {
      var request = new VerifyTierRequest().topic(topic).folder(folder).content(readsContent);
      VerifyTierResponse page = ask.apply(request.partition(partition).fromOffset(offset));
      folder = page.folder();
      partitionCount = page.partitionCount();
      offset = page.nextOffset();
      endOffset = Math.min(endOffset, page.endOffset());
      onPage.accept(partition, page);
    }
  }
}
