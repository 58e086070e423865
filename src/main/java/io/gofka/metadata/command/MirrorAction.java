package io.gofka.metadata.command;

import java.util.Arrays;
import java.util.Optional;

/** What an AlterMirror request does. */
public enum MirrorAction {
  CREATE(0),
  SET(1),
  REMOVE(2),
  /** Also deletes the topics that are not promoted. */
  REMOVE_WITH_TOPICS(3),
  /** Creates a mirror whose records come from {@code gofka backup restore}. */
  CREATE_RESTORE(4);

  private final byte code;

  MirrorAction(int code) {
    this.code = (byte) code;
  }

  public byte code() {
    return code;
  }

  public static Optional<MirrorAction> of(byte code) {
    return Arrays.stream(values()).filter(action -> action.code == code).findFirst();
  }
}
