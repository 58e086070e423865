package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.MetadataResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * What one broker knows of topics, by their names.
 *
 * @param clusterId empty if the broker doesn't tell it
 * @param errors of the topics that it names but doesn't describe
 */
public record TopicListing(
    String clusterId, Map<String, TopicLayout> topics, Map<String, ErrorCode> errors) {
  static TopicListing of(MetadataResponse response) {
    AdminCalls.check(response.errorCode(), "the topics can't be listed", null);
    String clusterId = Objects.requireNonNullElse(response.clusterId(), "");
    var listing = new TopicListing(clusterId, new HashMap<>(), new HashMap<>());
    for (var topic : response.topics()) {
      if (topic.errorCode() == ErrorCode.NONE.code()) {
        listing.topics.put(topic.name(), TopicLayout.of(topic));
      } else {
        listing.errors.put(topic.name(), ErrorCode.of(topic.errorCode()));
      }
    }
    return listing;
  }
}
