package io.gofka.node.config.environment;

import io.gofka.node.config.GivenSettings;
import io.gofka.node.config.LoginKeys;
import io.gofka.node.config.Setting;
import io.gofka.node.config.file.JaasFile;
import io.gofka.platform.config.SecurityProtocol;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the JAAS file in the variables with which Kafka's scripts give options to the JVM. */
final class JaasOption {
  /** In the order in which they reach Kafka's JVM: the last one applies. */
  static final List<String> VARIABLES =
      List.of(
          "JAVA_TOOL_OPTIONS",
          "JDK_JAVA_OPTIONS",
          "KAFKA_HEAP_OPTS",
          "KAFKA_JVM_PERFORMANCE_OPTS",
          "KAFKA_JMX_OPTS",
          "KAFKA_LOG4J_OPTS",
          "KAFKA_OPTS",
          "EXTRA_ARGS");

  private static final String KEY = LoginKeys.JAAS_FILE.name();

  private static final Pattern OPTION =
      Pattern.compile("-D" + Pattern.quote(JaasFile.PROPERTY) + "==?[\"']?([^\\s\"']+)");

  private JaasOption() {}

  /** Sets {@code login.jaas_file}, unless the user has done that. */
  static void read(Environment environment, GivenSettings given) {
    if (given.find(KEY).isPresent() && !given.find(KEY).equals(JaasFile.ofJvm())) {
      return;
    }
    for (String name : VARIABLES) {
      Optional<Variable> options = environment.get(name);
      Matcher option = OPTION.matcher(options.map(Variable::value).orElse(""));
      while (option.find()) {
        given.put(options.orElseThrow().sets(KEY, option.group(1)));
      }
    }
  }

  /** Kafka opens the file only for a mechanism without a setting, so others name a missing one. */
  static void dropIfMissingAndUnused(GivenSettings given) {
    Optional<Setting> named =
        given.find(KEY).filter(it -> it.value().startsWith("/") && !Environment.exists(it.value()));
    List<String> listeners = given.listeners(SecurityProtocol::sasl);
    if (named.isPresent()
        && !listeners.isEmpty()
        && listeners.stream().allMatch(listener -> hasOwnLogins(given, listener))) {
      given.remove(KEY);
      given.note(
          "%s: %s doesn't exist, and each SASL listener has logins without it."
              .formatted(named.get().where(), named.get().value()));
    }
  }

  private static boolean hasOwnLogins(GivenSettings given, String listener) {
    return given.mechanisms(listener).stream()
        .allMatch(
            mechanism ->
                given.kafka(settingOf(listener, mechanism)).isPresent()
                    || (mechanism.startsWith("SCRAM-") && given.hasKey(LoginKeys::isUser)));
  }

  /** Kafka's name for the JAAS text of a mechanism. */
  static String settingOf(String listener, String mechanism) {
    return GivenSettings.ofListener(
        listener, mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config");
  }
}
