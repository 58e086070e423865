package io.gofka.coordinator.group.epoch;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What a member has now, as far as the coordinator knows.
 *
 * @param memberEpoch 0 before its first assignment; {@link #AWAY} for a static member that has left
 * @param previousEpoch the oldest epoch that the member may still use, because answers get lost
 * @param assigned each unit with the member epoch in which it was assigned (KIP-1251)
 * @param revoking the same for units that it was told to give up, and may still use
 */
public record Current<U>(
    int memberEpoch,
    int previousEpoch,
    State state,
    Map<U, Integer> assigned,
    Map<U, Integer> revoking) {
  /** The epoch with which a member joins. */
  public static final int JOINING = 0;

  /** The epoch with which a member leaves. */
  public static final int LEAVING = -1;

  /** The epoch with which a static member leaves that will come back. */
  public static final int AWAY = -2;

  /** The ordinals are the codes in the records of consumer and share groups. */
  public enum State {
    /** It has all of its target in its epoch. */
    STABLE,
    /** It has to confirm that it has given up units. */
    UNREVOKED,
    /** Other members still have units of its target. */
    UNRELEASED;

    /** An unknown code makes the coordinator look at the member again. */
    public static State of(int code) {
      return code >= 0 && code < values().length ? values()[code] : UNRELEASED;
    }

    @SuppressWarnings("EnumOrdinal")
    public byte code() {
      return (byte) ordinal();
    }
  }

  public Current {
    assigned = Collections.unmodifiableMap(assigned);
    revoking = Collections.unmodifiableMap(revoking);
  }

  /** Of a member that has just joined. */
  public static <U> Current<U> none() {
    return new Current<>(JOINING, LEAVING, State.STABLE, Map.of(), Map.of());
  }

  /** Whether the member may be using this unit. */
  public boolean holds(U unit) {
    return assigned.containsKey(unit) || revoking.containsKey(unit);
  }

  /** All units that the member may be using. */
  public Set<U> held() {
    Set<U> held = new TreeSet<>(assigned.keySet());
    held.addAll(revoking.keySet());
    return held;
  }

  /** Adds these assigned units to the revocation that is under way. */
  Current<U> alsoRevoking(Predicate<U> isRevoked) {
    Map<U, Integer> kept = new TreeMap<>();
    Map<U, Integer> revoked = new TreeMap<>(revoking);
    assigned.forEach((unit, since) -> (isRevoked.test(unit) ? revoked : kept).put(unit, since));
    return new Current<>(memberEpoch, previousEpoch, state, kept, revoked);
  }

  /** The same units in another epoch, for a process that uses none of them now. */
  Current<U> unusedIn(int epoch) {
    Map<U, Integer> kept = new TreeMap<>();
    assigned.keySet().forEach(unit -> kept.put(unit, JOINING));
    return new Current<>(epoch, JOINING, State.STABLE, kept, Map.of());
  }
}
