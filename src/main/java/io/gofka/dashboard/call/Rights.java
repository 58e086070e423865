package io.gofka.dashboard.call;

/**
 * What those who can open the page may do.
 *
 * @param records whether they may see the content of records
 * @param commands whether they may change something
 * @param remedy why something isn't allowed, and what to do about it
 */
public record Rights(boolean records, boolean commands, String remedy) {
  private static final String NODE_REMEDY =
      "This page only shows figures: http.address is open to other machines, or http.commands is"
          + " false. To allow everything to everybody who can open the page, set http.commands:"
          + " true in the configuration of this node and restart it.";

  /** The rights at a node, where {@code http.commands} also decides about records. */
  public Rights(boolean commands) {
    this(commands, commands, NODE_REMEDY);
  }

  public boolean allows(Access access) {
    return switch (access) {
      case FIGURES -> true;
      case RECORDS -> records;
      case COMMAND -> commands;
    };
  }

  /**
   * @param what that needs the access, as begin of a sentence
   * @throws Refused when it isn't allowed
   */
  public void require(Access access, String what) {
    if (!allows(access)) {
      throw new Refused(Refused.Kind.FORBIDDEN, what + " is not allowed here. " + remedy);
    }
  }
}
