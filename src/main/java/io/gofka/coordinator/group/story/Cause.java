package io.gofka.coordinator.group.story;

import java.util.Locale;

/**
 * One reason for a rebalance. Clients choose most of the strings, so they are cut to {@link
 * #MAX_LENGTH} and lose their control characters; null becomes empty.
 *
 * @param memberId empty if no member is concerned; so are {@code clientId} and {@code clientHost}
 * @param detail what else is known, in a few words: the reason that the client gave, or the topics
 *     that changed; may be empty
 */
public record Cause(Kind kind, String memberId, String clientId, String clientHost, String detail) {
  public static final int MAX_LENGTH = 160;

  /** What happened. */
  public enum Kind {
    JOINED("joined"),
    /** A member of a classic group sent JoinGroup again, with the same subscription. */
    REJOINED("asked for a rebalance"),
    LEFT("left"),
    SESSION_EXPIRED("sent no heartbeat within its session timeout"),
    /** The member didn't join again, or didn't give up its partitions, in time. */
    REBALANCE_TIMED_OUT("did not follow a rebalance within its rebalance timeout"),
    SUBSCRIPTION_CHANGED("changed its subscription"),
    TOPICS_CHANGED("the subscribed topics changed"),
    SETTINGS_CHANGED("the settings changed"),
    /** By an administrator, or because the member broke the protocol. */
    REMOVED("was removed"),
    /** Between the classic and the consumer protocol. */
    PROTOCOL_CHANGED("the group protocol changed"),
    /** The log has refused the assignment. */
    NOT_SAVED("the assignment could not be saved"),
    /** The coordinator took over a group that was not settled. */
    COORDINATOR_CHANGED("the coordinator changed");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    /** The name in metrics and JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Cause {
    memberId = printable(memberId);
    clientId = printable(clientId);
    clientHost = printable(clientHost);
    detail = printable(detail);
  }

  /** A cause that concerns no member. */
  public static Cause of(Kind kind, String detail) {
    return new Cause(kind, "", "", "", detail);
  }

  public Cause withoutDetail() {
    return new Cause(kind, memberId, clientId, clientHost, "");
  }

  public Who who() {
    return new Who(memberId, "", clientId, clientHost);
  }

  /** For people: {@code billing#4f2a at 10.0.0.7 left (the consumer is being closed)}. */
  public String text() {
    Who who = who();
    String unnamed = kind == Kind.LEFT ? "a member " : "";
    return (memberId.isEmpty() ? unnamed : who.name() + " at " + who.host() + " ")
        + kind.words
        + (detail.isEmpty() ? "" : " (" + detail + ")");
  }

  static String printable(String text) {
    return printable(text, MAX_LENGTH);
  }

  static String printable(String text, int maxLength) {
    if (text == null) {
      return "";
    }
    String cut = text.length() > maxLength ? text.substring(0, maxLength - 3) + "..." : text;
    for (int i = 0; i < cut.length(); i++) {
      if (Character.isISOControl(cut.charAt(i))) {
        return cut.replaceAll("\\p{Cc}", " ");
      }
    }
    return cut;
  }
}
