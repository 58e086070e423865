package io.gofka.coordinator.group.story;

/**
 * A member as a story names it. The strings are cut like those of a {@link Cause}.
 *
 * @param instanceId empty unless the member is static
 */
public record Who(String memberId, String instanceId, String clientId, String clientHost) {
  /** Where a partition comes from or goes to if it has no owner. */
  public static final Who NOBODY = new Who("", "", "", "");

  private static final int ID_END = 4;

  public Who {
    memberId = Cause.printable(memberId);
    instanceId = Cause.printable(instanceId);
    clientId = Cause.printable(clientId);
    clientHost = Cause.printable(clientHost);
  }

  public Cause cause(Cause.Kind kind, String detail) {
    return new Cause(kind, memberId, clientId, clientHost, detail);
  }

  /** Without the slash that Java puts before an address. */
  public String host() {
    return clientHost.startsWith("/") ? clientHost.substring(1) : clientHost;
  }

  /**
   * For people: the client id with the end of the member id, because many members can have the same
   * client id.
   */
  public String name() {
    if (equals(NOBODY)) {
      return "nobody";
    }
    return clientId + "#" + memberId.substring(Math.max(0, memberId.length() - ID_END));
  }

  /** A static member that comes back with a new member id is still the same one. */
  String identity() {
    return instanceId.isEmpty() ? "member " + memberId : "instance " + instanceId;
  }

  int estimatedBytes() {
    return 4 * StoryStore.OBJECT_BYTES
        + memberId.length()
        + instanceId.length()
        + clientId.length();
  }
}
