package io.gofka.broker.api.scrub;

import io.gofka.broker.api.BrokerContext;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.platform.bus.Address;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Asks all log shards the same question about one topic, or about all topics. */
record TopicShards(BrokerContext broker) {
  /**
   * @param topic null for all topics
   * @throws ApiException UNKNOWN_TOPIC_OR_PARTITION
   */
  <Q, R> Future<List<R>> ask(
      Address<Q, R> address, String topic, Function<Optional<String>, Q> question) {
    if (topic != null && !broker.image().get().topicsByName().containsKey(topic)) {
      throw new ApiException(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
          "the broker knows no topic '" + ClientName.shown(topic) + "'");
    }
    Q asked = question.apply(Optional.ofNullable(topic));
    List<Future<R>> answers =
        IntStream.range(0, broker.shards().count())
            .mapToObj(shard -> broker.bus().request(address.at(shard), asked))
            .toList();
    return Future.all(answers).map(all -> all.<R>list());
  }
}
