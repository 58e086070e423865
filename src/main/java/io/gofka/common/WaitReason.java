package io.gofka.common;

import java.util.Arrays;
import java.util.Optional;

/** Why a partition without an in-sync replica gets no leader. The codes are part of ElectByLogs. */
public enum WaitReason {
  /** Running brokers have yet to report their logs. The wait ends by itself. */
  REPORTS_DUE(1),
  /** No running broker can read a log of the partition. */
  NO_LOG(2),
  /** An absent or unreadable replica may have committed records that all other replicas lack. */
  LAST_COPY(3),
  /**
   * An absent replica may have records that the other replicas have lost in a crash. The wait ends
   * by itself.
   */
  CRASH(4),
  /** The logs have different records at the same offsets, and either branch may be committed. */
  DIVERGED(5);

  private final byte code;

  WaitReason(int code) {
    this.code = (byte) code;
  }

  public byte code() {
    return code;
  }

  /** Empty for a code of a later release. */
  public static Optional<WaitReason> of(byte code) {
    return Arrays.stream(values()).filter(reason -> reason.code == code).findAny();
  }
}
