package io.gofka.chaos.area;

import com.fasterxml.jackson.annotation.JsonValue;
import io.gofka.chaos.fault.Fault;
import io.gofka.common.Role;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** The faults that people can order. */
enum FaultKind {
  KILL("kill", "killed"),
  PAUSE("pause", "paused"),
  FENCE("fence", "fenced"),
  CUT_LINK("cut-link", "cut off"),
  SLOW_LINK("slow-link", "slowed"),
  SLOW_DISK("slow-disk", "given a slow disk"),
  FULL_DISK("full-disk", "given a full disk"),
  HANG_DISK("hang-disk", "given a hung disk"),
  LOSE_DISK("lose-disk", "left without its disk"),
  DAMAGE_RECORD("damage-record", "given a damaged record"),
  ELECTION("election", "asked to step down");

  private final String word;
  private final String done;

  FaultKind(String word, String done) {
    this.word = word;
    this.done = done;
  }

  /** As in calls and reports. */
  @JsonValue
  String word() {
    return word;
  }

  /** What was done to the node, as in “Broker 2 is …”. */
  String done() {
    return done;
  }

  boolean isLink() {
    return this == CUT_LINK || this == SLOW_LINK;
  }

  /** Whether it needs somebody who owns the node's process. */
  boolean isOfProcess() {
    return this == KILL || this == PAUSE || this == LOSE_DISK;
  }

  boolean destroysData() {
    return this == LOSE_DISK || this == DAMAGE_RECORD;
  }

  /** Whether it has no duration, and can't be undone. */
  boolean isInstant() {
    return this == ELECTION || this == DAMAGE_RECORD;
  }

  /** The same fault inside a node; empty when it isn't one of those. */
  Optional<Fault.Kind> inNode(Role role) {
    return switch (this) {
      case KILL, PAUSE, LOSE_DISK, DAMAGE_RECORD, ELECTION -> Optional.empty();
      case FENCE ->
          Optional.of(
              role == Role.CONTROLLER ? Fault.Kind.FENCE_CONTROLLER : Fault.Kind.FENCE_BROKER);
      case CUT_LINK -> Optional.of(Fault.Kind.CUT_LINK);
      case SLOW_LINK -> Optional.of(Fault.Kind.SLOW_LINK);
      case SLOW_DISK -> Optional.of(Fault.Kind.SLOW_DISK);
      case FULL_DISK -> Optional.of(Fault.Kind.FULL_DISK);
      case HANG_DISK -> Optional.of(Fault.Kind.HANG_DISK);
    };
  }

  static FaultKind of(Fault.Kind kind) {
    return switch (kind) {
      case FENCE_BROKER, FENCE_CONTROLLER -> FENCE;
      case CUT_LINK -> CUT_LINK;
      case SLOW_LINK -> SLOW_LINK;
      case SLOW_DISK -> SLOW_DISK;
      case FULL_DISK -> FULL_DISK;
      case HANG_DISK -> HANG_DISK;
    };
  }

  static Optional<FaultKind> of(String word) {
    return Arrays.stream(values()).filter(kind -> kind.word.equals(word)).findFirst();
  }

  static String words() {
    return Arrays.stream(values()).map(FaultKind::word).collect(Collectors.joining(", "));
  }
}
