package io.gofka.streams.state;

/** What an entry of a {@link StateFormat#TIMED} state is. The codes are stored. */
public enum EntryKind {
  /**
   * One for each partition: the time that its operator has reached, and the next sequence number.
   */
  PROGRESS(0, false),
  /**
   * The state of a key in {@code process}, or how far the subscribers of a foreign key are
   * answered.
   */
  STATE(1, false),
  /** The rest is the name of a map and a key in it. */
  MAP_ENTRY(2, false),
  /** The rest is the name of a timer, the value its time, and then a 1 for the wall clock. */
  TIMER_NAME(3, false),
  /** The key is a foreign key, the rest the key of a row that names it. */
  SUBSCRIPTION(4, false),
  /** The time is the window's last millisecond, the rest its start. */
  OPEN_WINDOW(16, true),
  /** The same, kept for queries. */
  CLOSED_WINDOW(17, true),
  /** The aggregate of one timestamp, for sliding windows. */
  SLICE(18, true),
  /** The rest is its name. */
  TIMER(19, true),
  /** A timer by the wall clock. The rest is its name. */
  WALL_CLOCK_TIMER(31, true),
  /**
   * A record that waits in {@code sorted}; the rest is a sequence number. Or a slice that waits for
   * a sliding window.
   */
  HELD(20, true),
  /** A record in a join of streams. The rest is a sequence number. */
  LEFT(21, true),
  RIGHT(22, true);

  private static final EntryKind[] BY_CODE = new EntryKind[32];

  static {
    for (EntryKind kind : values()) {
      BY_CODE[kind.code] = kind;
    }
  }

  final byte code;
  final boolean hasTime;

  EntryKind(int code, boolean hasTime) {
    this.code = (byte) code;
    this.hasTime = hasTime;
  }

  static EntryKind of(int code) {
    if (code < 0 || code >= BY_CODE.length || BY_CODE[code] == null) {
      throw new UnknownFormatException("a changelog has an entry of kind " + code);
    }
    return BY_CODE[code];
  }
}
