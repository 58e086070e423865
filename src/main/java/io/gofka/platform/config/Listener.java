package io.gofka.platform.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An address at which a node listens, or that clients are told to connect to.
 *
 * @param name of the listener, which stands for a security protocol
 * @param host name or address; empty for all interfaces of this machine
 * @param port 0 to let the operating system choose one
 */
public record Listener(String name, String host, int port) {
  private static final Pattern FORM =
      Pattern.compile(
          "(?<name>[A-Za-z0-9_.-]+)://(?:\\[(?<v6>[0-9a-fA-F:.]*(?:%[\\w.-]*)?)]"
              + "|(?<host>[^:/\\[\\]]*|[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*)):(?<port>\\d{1,5})");

  private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

  static final String TEXT =
      "of NAME://host:port, as in PLAINTEXT://localhost:9092; names and ports must be unique,"
          + " but a specific IPv4 address and a specific IPv6 address may share a port";

  static final String ADVERTISED_TEXT =
      "of NAME://host:port, each name once, with a host and a port";

  public Listener {
    if (port < 0 || port > 65535) {
      throw new IllegalArgumentException("no port: " + port);
    }
  }

  /**
   * Parses addresses to listen at, of the form {@code PLAINTEXT://host:port}.
   *
   * @throws IllegalArgumentException when an entry has another form, or two can't be bound together
   */
  static List<Listener> parse(List<?> entries) {
    List<Listener> listeners = parseAdvertised(entries);
    for (int i = 0; i < listeners.size(); i++) {
      for (Listener other : listeners.subList(0, i)) {
        if (!listeners.get(i).fitsBeside(other)) {
          throw new IllegalArgumentException(listeners.get(i) + " collides with " + other);
        }
      }
    }
    return listeners;
  }

  /**
   * Parses addresses for clients. They may have the same port, because they can belong to other
   * machines or to a proxy.
   *
   * @throws IllegalArgumentException when an entry has another form, or a name occurs twice
   */
  static List<Listener> parseAdvertised(List<?> entries) {
    List<Listener> listeners = new ArrayList<>();
    for (Object entry : entries) {
      Listener listener = parse((String) entry);
      if (listeners.stream().anyMatch(other -> listener.name.equals(other.name))) {
        throw new IllegalArgumentException(listener.name + " occurs twice");
      }
      listeners.add(listener);
    }
    return List.copyOf(listeners);
  }

  /**
   * Two listeners may share a port only if one has an IPv4 address and the other an IPv6 address.
   * Host names may resolve to the same address, and a listener on all interfaces uses the port of
   * both families.
   */
  private boolean fitsBeside(Listener other) {
    boolean twoFamilies = (isIpv4() && other.isIpv6()) || (isIpv6() && other.isIpv4());
    return port == 0
        || port != other.port
        || (twoFamilies && !anyInterface() && !other.anyInterface());
  }

  private boolean isIpv4() {
    return IPV4.matcher(host).matches();
  }

  private boolean isIpv6() {
    return host.contains(":");
  }

  /**
   * The ports in the text of a setting.
   *
   * @throws IllegalArgumentException when the text is not allowed
   */
  public static Set<Integer> portsOf(String listeners) {
    return parse((List<?>) ConfigType.LIST.parse(listeners)).stream()
        .map(Listener::port)
        .collect(Collectors.toSet());
  }

  private static Listener parse(String entry) {
    Matcher matcher = FORM.matcher(entry);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("not of the form NAME://host:port: " + entry);
    }
    String host = matcher.group("v6") == null ? matcher.group("host") : matcher.group("v6");
    String name = matcher.group("name").toUpperCase(Locale.ROOT);
    return new Listener(name, host, Integer.parseInt(matcher.group("port")));
  }

  /** Whether it stands for all interfaces of the machine; clients can't connect to such a host. */
  public boolean anyInterface() {
    return host.isEmpty() || host.equals("0.0.0.0") || host.equals("::");
  }

  @Override
  public String toString() {
    return name + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  // Written out: linking the derived one is a noticeable part of the start of a node.
  @Override
  public boolean equals(Object other) {
    return other instanceof Listener that
        && name.equals(that.name)
        && host.equals(that.host)
        && port == that.port;
  }

  @Override
  public int hashCode() {
    return 31 * (31 * name.hashCode() + host.hashCode()) + port;
  }
}
