package io.gofka.protocol;

import java.util.Arrays;
import java.util.Optional;

/**
 * What a PromoteMirror request does. The client takes each step, so no broker goes on with a
 * promotion that the user has given up.
 */
public enum PromotionStep {
  /** Compares both clusters, copies group offsets, and says what a promotion has to wait for. */
  CHECK(0),
  /** Ends the copy of all topics, or of none if one is stopped or unsure. */
  END(1),
  END_BY_FORCE(2),
  /** Asks whether the broker knows the topics as promoted. */
  CONFIRM(3),
  /** A comparison has shown that unsure topics missed no deletion. */
  VERIFIED(4),
  /** Reads where the promoted topics end at the source. */
  RECHECK(5);

  private final byte code;

  PromotionStep(int code) {
    this.code = (byte) code;
  }

  public byte code() {
    return code;
  }

  public static Optional<PromotionStep> of(byte code) {
    return Arrays.stream(values()).filter(step -> step.code == code).findFirst();
  }
}
