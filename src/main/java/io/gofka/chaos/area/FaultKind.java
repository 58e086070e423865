package io.gofka.chaos.area;

import com.fasterxml.jackson.annotation.JsonValue;
import io.gofka.chaos.fault.Fault;
import io.gofka.common.Role;
import io.gofka.dashboard.area.node.OnPurpose;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** The faults that people can order. */
enum FaultKind {
  KILL("kill", "is killed"),
  PAUSE("pause", "is paused"),
  FENCE("fence", "is fenced"),
  CUT_LINK("cut-link", "is cut off"),
  SLOW_LINK("slow-link", "has a slow network"),
  SLOW_DISK("slow-disk", "has a slow disk"),
  FULL_DISK("full-disk", "has a full disk"),
  HANG_DISK("hang-disk", "has a hung disk"),
  LOSE_DISK("lose-disk", "has a wiped disk"),
  DAMAGE_RECORD("damage-record", "has a damaged record"),
  ELECTION("election", "is asked to step down");

  private final String word;
  private final String predicate;

  FaultKind(String word, String predicate) {
    this.word = word;
    this.predicate = predicate;
  }

  /** As in calls and reports. */
  @JsonValue
  String word() {
    return word;
  }

  /** Continues a sentence that begins with the node's name. */
  String predicate() {
    return predicate;
  }

  /** The node's state, such as “killed” or “hung disk”. */
  String done() {
    return OnPurpose.stateOf(predicate);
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
