package io.gofka.broker.api;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ContentCheck;
import io.gofka.platform.config.SchemaValidation;

/** For handlers in tests whose topics don't validate. */
public final class NoValidation implements ContentCheck.Factory {
  @Override
  public ContentCheck begin(
      TopicIdPartition partition, SchemaValidation settings, String clientId) {
    throw new AssertionError(partition + " validates its records");
  }
}
