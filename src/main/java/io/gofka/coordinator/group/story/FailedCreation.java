package io.gofka.coordinator.group.story;

/**
 * Why a topic that a group needs can't be created.
 *
 * @param reason in one line, without a full stop
 */
public record FailedCreation(String topic, String reason) {
  private static final int MAX_REASON_LENGTH = 300;

  public FailedCreation {
    reason = Cause.printable(reason.replaceFirst("\\.$", ""), MAX_REASON_LENGTH);
  }
}
