package io.gofka.broker.validation;

import io.gofka.platform.bus.Address;
import java.util.Map;
import java.util.UUID;

/** What metrics and the dashboard ask about schema validation. */
public final class ValidationAddresses {
  /**
   * The counts by topic id, for the topics with a finding; some may be deleted. Answered by
   * ValidationVerticle. No errors.
   */
  public static final Address<CountFindings, Map<UUID, ValidationCounts.OfTopic>> VALIDATION_COUNT =
      new Address<>("validation.count");

  /** The request of {@link #VALIDATION_COUNT}. */
  public record CountFindings() {}

  private ValidationAddresses() {}
}
