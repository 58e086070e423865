package io.gofka.node.config;

import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.platform.config.KeyBuilder;
import io.gofka.platform.config.ValueForm;
import io.gofka.platform.config.ValueRule;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The forms of the node's own settings. A parser throws IllegalArgumentException for a value that
 * isn't allowed.
 */
final class NodeKeyForms {
  static final String POSITIVE_DURATION = Durations.TEXT + ", more than 0";

  static final ValueRule DURATION_RULE =
      new ValueRule(
          POSITIVE_DURATION,
          text -> Durations.parseMs((String) text) != 0,
          ValueForm.Simple.DURATION);

  private NodeKeyForms() {}

  static KeyBuilder<Boolean> ofSwitch(String name, String defaultText) {
    return ofForm(name, defaultText, "true or false", NodeKeyForms::bool);
  }

  static KeyBuilder<Integer> ofNumber(String name, String defaultText, int least, int most) {
    String allowed = "a whole number from " + least + " to " + most;
    return ofForm(name, defaultText, allowed, text -> number(text, least, most));
  }

  static KeyBuilder<Integer> ofPort(String name, String defaultText, int least) {
    String allowed = "a port, from " + least + " to 65535";
    return ofForm(name, defaultText, allowed, text -> number(text, least, 65535));
  }

  static KeyBuilder<String> ofText(String name) {
    return ofForm(name, null, "a text", text -> text);
  }

  static KeyBuilder<String> ofToken(String name) {
    return ofForm(name, null, "a text without spaces", NodeKeyForms::token);
  }

  static KeyBuilder<Path> ofPath(String name) {
    return ofForm(name, null, "a path", NodeKeyForms::path);
  }

  static KeyBuilder<String> ofHost(String name, String defaultText) {
    return ofForm(name, defaultText, "a host name or an address", NodeKeyForms::host);
  }

  static KeyBuilder<Long> ofDuration(String name, long defaultMs) {
    return ofForm(name, Durations.format(defaultMs), POSITIVE_DURATION, NodeKeyForms::positiveMs)
        .form(ValueForm.Simple.DURATION);
  }

  static String name(String text) {
    return matching(text, "[A-Za-z0-9._-]{1,249}");
  }

  static String clusterId(String text) {
    return matching(text, "\\p{Graph}{1,249}");
  }

  static String token(String text) {
    return matching(text, "\\p{Graph}+");
  }

  static String host(String text) {
    return matching(text, "[A-Za-z0-9._-]{1,255}|[0-9a-fA-F:.%]{2,64}");
  }

  static String discovery(String text) {
    return matching(text.toLowerCase(Locale.ROOT), "hazelcast");
  }

  static String logFormat(String text) {
    return matching(text.toLowerCase(Locale.ROOT), "text|json");
  }

  static HostPort multicast(String text) {
    HostPort address = HostPort.parse(text);
    matching(address.host(), "2(2[4-9]|3[0-9])(\\.[0-9]{1,3}){3}|[fF][fF][0-9a-fA-F:]+");
    number(Integer.toString(address.port()), 1, 65535);
    return address;
  }

  private static String matching(String text, String form) {
    if (!text.matches(form)) {
      throw new IllegalArgumentException("not of the form " + form + ": " + text);
    }
    return text;
  }

  static int number(String text, int least, int most) {
    int number = Integer.parseInt(text);
    if (number < least || number > most) {
      throw new IllegalArgumentException("not from " + least + " to " + most + ": " + text);
    }
    return number;
  }

  static long positiveMs(String text) {
    long ms = Durations.parseMs(text);
    if (ms == 0) {
      throw new IllegalArgumentException("no time at all: " + text);
    }
    return ms;
  }

  private static boolean bool(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default -> throw new IllegalArgumentException("neither true nor false: " + text);
    };
  }

  static Path path(String text) {
    try {
      if (text.isEmpty() || text.indexOf(',') >= 0) {
        throw new IllegalArgumentException("no path, or several");
      }
      return Path.of(text);
    } catch (InvalidPathException noPath) {
      throw new IllegalArgumentException(noPath.getMessage(), noPath);
    }
  }

  static Set<Role> roles(String text) {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (String role : text.split(",", -1)) {
      roles.add(Role.valueOf(role.trim().toUpperCase(Locale.ROOT)));
    }
    if (roles.size() > 1 && roles.contains(Role.VISUALIZER)) {
      throw new IllegalArgumentException("a visualizer has no other role");
    }
    return roles;
  }

  /** Names of users; each may begin with {@code User:}. */
  static List<String> users(String text) {
    return Arrays.stream(text.split(",", -1))
        .map(name -> matching(name.trim().replaceFirst("^User:", ""), ".+"))
        .toList();
  }

  static List<String> hosts(String text) {
    return Arrays.stream(text.split(",", -1)).map(String::trim).map(NodeKeyForms::host).toList();
  }

  /** Without a slash at its end. */
  static String httpPath(String text) {
    String path = text.replaceFirst("/$", "");
    if (!path.matches("(/[\\w~-][\\w.~-]*)*")
        || path.matches("/(api|live|js|lib|metrics|health|topics|groups|nodes)(/.*)?")
        || path.matches("/(flow|events|transactions|raft|security|chaos)")) {
      throw new IllegalArgumentException(text);
    }
    return path;
  }

  static List<HostPort> addresses(String text) {
    return Arrays.stream(text.split(",", -1)).map(HostPort::parse).distinct().toList();
  }

  /** Addresses that may lack a port. */
  static List<HostPort> addresses(String text, int defaultPort) {
    return Arrays.stream(text.split(",", -1))
        .map(String::trim)
        .map(
            each ->
                each.matches("[A-Za-z0-9._-]{1,255}")
                    ? new HostPort(each, defaultPort)
                    : HostPort.parse(each))
        .distinct()
        .toList();
  }

  static Map<String, HostPort> peers(String text) {
    Map<String, HostPort> peers = new LinkedHashMap<>();
    for (String entry : text.split(",", -1)) {
      int separator = entry.indexOf('=');
      if (separator < 0) {
        throw new IllegalArgumentException("not of the form id=host:port: " + entry);
      }
      String id = name(entry.substring(0, separator).trim());
      if (peers.put(id, HostPort.parse(entry.substring(separator + 1))) != null) {
        throw new IllegalArgumentException(id + " occurs twice");
      }
    }
    return peers;
  }
}
