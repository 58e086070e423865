package io.gofka.dashboard.admission;

import io.gofka.dashboard.call.Refused;

/** The part of a user's share that a request, an answer or a connection holds. */
public final class Claim {
  private final HttpBudget budget;
  private final String user;
  private long heldBytes;
  private boolean released;

  Claim(HttpBudget budget, String user) {
    this.budget = budget;
    this.user = user;
  }

  /** The refusal of a request for which the user's share has no room. */
  static Refused busy() {
    return new Refused(
        Refused.Kind.BUSY,
        "Nothing was done: other requests and unread answers leave too little of this node's memory"
            + " for this request. Try again in a second.");
  }

  /**
   * Claims more memory, but no more than a single request may have.
   *
   * @throws Refused when the user's share has no room
   */
  public void grow(long bytes) {
    require(Math.min(heldBytes + bytes, budget.maxClaimBytes()));
  }

  /**
   * Raises the claim to what a request turns out to need.
   *
   * @throws Refused when the user's share has no room, or never has so much
   */
  public void raiseTo(long bytes) {
    if (bytes > budget.maxClaimBytes()) {
      throw new Refused(
          Refused.Kind.TOO_LARGE,
          "Nothing was done: this request needs %s bytes of memory, and this node gives a request %s. Send fewer records at once, or give the node more heap."
              .formatted(bytes, budget.maxClaimBytes()));
    }
    require(Math.max(heldBytes, bytes));
  }

  /** Moves the memory to a claim that outlives the request. Its taker must release it. */
  public Claim handOver() {
    Claim next = new Claim(budget, user);
    next.set(heldBytes);
    release();
    return next;
  }

  /** Work that goes on after its request has timed out can't claim more. */
  public void release() {
    released = true;
    set(0);
  }

  void require(long bytes) {
    if (!trySet(bytes)) {
      throw busy();
    }
  }

  boolean trySet(long bytes) {
    boolean fits = bytes <= heldBytes || (!released && budget.hasRoom(user, bytes - heldBytes));
    if (fits) {
      set(bytes);
    }
    return fits;
  }

  /** For memory that is taken already. */
  void set(long bytes) {
    if (bytes != heldBytes) {
      budget.add(user, bytes - heldBytes);
      heldBytes = bytes;
    }
  }
}
