package io.gofka.common.kerberos;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The options of the JDK's {@code Krb5LoginModule} in a JAAS text.
 *
 * @param keytab empty for the default keytab of krb5.conf
 * @param ticketCache empty for the ticket cache of the process's user
 * @param service Kafka's option {@code serviceName}
 * @param rereadsConfig whether krb5.conf is read again for each new ticket
 */
public record KerberosOptions(
    Optional<String> principal,
    boolean usesKeytab,
    Optional<Path> keytab,
    boolean usesTicketCache,
    Optional<Path> ticketCache,
    Optional<String> service,
    boolean rereadsConfig,
    boolean debug) {
  public static final String MECHANISM = "GSSAPI";
  public static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";
  public static final String SERVICE_SETTING = "sasl.kerberos.service.name";
  public static final String DEFAULT_SERVICE = "kafka";

  /** With the system's library, the JDK ignores the keytab and the principal of these options. */
  public static final String NATIVE_PROPERTY = "sun.security.jgss.native";

  private static final Set<String> FOLLOWED =
      Set.of(
          "principal",
          "useKeyTab",
          "keyTab",
          "useTicketCache",
          "ticketCache",
          "serviceName",
          "refreshKrb5Config",
          "debug");

  /** Gofka never asks for a password, always renews tickets, and knows which side it is. */
  private static final Set<String> NOT_NEEDED =
      Set.of(
          "storeKey",
          "doNotPrompt",
          "renewTGT",
          "renewTicket",
          "isInitiator",
          "client",
          "useFirstPass",
          "tryFirstPass",
          "storePass",
          "clearPass");

  /**
   * @throws IllegalArgumentException whose message begins with the name of a wrong option
   */
  public static KerberosOptions of(Map<String, String> options) {
    for (String name : options.keySet()) {
      if (!FOLLOWED.contains(name) && !NOT_NEEDED.contains(name)) {
        throw new IllegalArgumentException(name + ", which Krb5LoginModule doesn't have");
      }
    }
    return new KerberosOptions(
        text(options, "principal"),
        isTrue(options, "useKeyTab"),
        file(options, "keyTab", "useKeyTab"),
        isTrue(options, "useTicketCache"),
        file(options, "ticketCache", "useTicketCache"),
        text(options, "serviceName"),
        isTrue(options, "refreshKrb5Config"),
        isTrue(options, "debug"));
  }

  private static Optional<String> text(Map<String, String> options, String name) {
    return Optional.ofNullable(options.get(name)).filter(value -> !value.isBlank());
  }

  private static boolean isTrue(Map<String, String> options, String name) {
    return Boolean.parseBoolean(options.get(name));
  }

  private static Optional<Path> file(Map<String, String> options, String name, String flag) {
    Optional<String> file = text(options, name);
    if (file.isPresent() && !isTrue(options, flag)) {
      throw new IllegalArgumentException(name + ", which needs " + flag + "=true");
    }
    if (file.filter(text -> text.indexOf('\0') >= 0).isPresent()) {
      throw new IllegalArgumentException(name + ", which is no path");
    }
    return file.map(text -> Path.of(text.replaceFirst("(?i)^FILE:", "")).normalize());
  }

  /** As the module takes them, with absolute paths. */
  public Map<String, String> forModule() {
    Map<String, String> options = new TreeMap<>();
    principal.ifPresent(name -> options.put("principal", name));
    keytab.ifPresent(file -> options.put("keyTab", absolute(file)));
    ticketCache.ifPresent(file -> options.put("ticketCache", absolute(file)));
    service.ifPresent(name -> options.put("serviceName", name));
    options.put("useKeyTab", String.valueOf(usesKeytab));
    options.put("useTicketCache", String.valueOf(usesTicketCache));
    options.put("refreshKrb5Config", String.valueOf(rereadsConfig));
    options.put("debug", String.valueOf(debug));
    options.values().removeIf("false"::equals);
    return options;
  }

  private static String absolute(Path file) {
    return file.toAbsolutePath().toString();
  }

  /** As a value of {@code sasl.jaas.config}, with absolute paths. */
  public String text() {
    return forModule().entrySet().stream()
        .map(it -> it.getKey() + "=\"" + it.getValue().replaceAll("[\\\\\"]", "\\\\$0") + '"')
        .collect(Collectors.joining(" ", MODULE + " required ", ";"));
  }
}
