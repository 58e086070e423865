package io.gofka.node.config.environment;

import io.gofka.common.SimilarName;
import io.gofka.node.config.GivenSettings;
import io.gofka.node.config.Setting;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Says what becomes of a variable that is no setting. Other programs use variables, too, so it is
 * only noted, and only when its name resembles that of a setting or has a prefix that is Gofka's
 * alone. It is a mistake when it looks like a misspelt setting about who gets in, where data lies
 * or where clients connect, and that setting isn't made.
 */
final class UnknownVariables {
  /**
   * Variables of Apache Kafka's scripts and images, of start scripts for Gofka, and of its command
   * line.
   */
  private static final Pattern SCRIPTS =
      Pattern.compile(
          "(KAFKA|GOFKA)_(.+_)?(OPTS|HOME|MODE|DEBUG|VERSION|CONFIG_PATH|LOG4J_.*)"
              + "|KAFKA_(DAEMON_)?(USER|GROUP)|KAFKA_(URL|DIR|BOOTSTRAP)"
              + "|GOFKA_(PAGE|PROFILE|TOKEN_FILE|(REGISTRY|CONNECT)(_LOGIN|_CA|_CERT|_PASSWORD(_FILE)?|_TOKEN_FILE)?)"
              + "|GOFKA_(.+_)?(USER|GROUP|URL|DIR|BOOTSTRAP)"
              + "|GOFKA_(PASSWORD(_FILE)?|SASL_MECHANISM|TLS(_CA|_CERT|_KEY)?|COMMAND_CONFIG|REGISTRY_LOGIN)");

  private static final Pattern OURS_ALONE = Pattern.compile("(KRAFT|VISUALIZER|KAFKA|GOFKA)_.+");

  private static final Set<String> VITAL =
      Set.of(
          "kafka.listeners",
          "kafka.advertised.listeners",
          "kafka.listener.security.protocol.map",
          "kafka.process.roles",
          "kafka.controller.quorum.voters",
          "kafka.log.dir",
          "kafka.log.dirs",
          "kafka.ssl.client.auth",
          "kafka.sasl.enabled.mechanisms",
          "kafka.authorizer.class.name",
          "kafka.allow.everyone.if.no.acl.found",
          "kafka.super.users",
          "server.data_dir",
          "server.cluster.peers",
          "server.cluster.secret");

  private final Map<String, String> keys;
  private final Environment environment;
  private final GivenSettings given;

  /**
   * @param keys of all settings, by their variables
   */
  UnknownVariables(Map<String, String> keys, Environment environment, GivenSettings given) {
    this.keys = keys;
    this.environment = environment;
    this.given = given;
  }

  /**
   * @param name of the variable without the prefix of Gofka or Bitnami
   */
  void report(Variable variable, String name) {
    if (name.matches("KAFKA_(NODE_ID|BROKER_ID|CONTROLLER_QUORUM_VOTERS)_COMMAND")) {
      given.refuse(
          variable.where(),
          "only the start script of the image runs commands; set "
              + name.replaceFirst("_COMMAND$", ""));
      return;
    }
    if (SCRIPTS.matcher(variable.name()).matches() && !name.endsWith("_DIR")) {
      return;
    }
    Optional<String> near = similar(name);
    if (near.isPresent()) {
      String question = "did you mean " + writtenLike(variable.name(), near.get()) + "?";
      if (differsAtOnePlace(name, near.get()) && isVitalAndUnset(near.get())) {
        given.refuse(variable.where(), "there is no such setting; " + question);
      } else {
        given.note("The environment variable " + variable + " is ignored; " + question);
      }
    } else if (OURS_ALONE.matcher(variable.name()).matches()
        && !SCRIPTS.matcher(variable.name()).matches()) {
      String lower = name.toLowerCase(Locale.ROOT);
      String setting =
          lower.startsWith("kafka_") ? lower.replace('_', '.') : lower.replaceFirst("_", ".");
      given.note(variable.ignored("there is no setting " + setting));
    }
  }

  private Optional<String> similar(String name) {
    Map<String, String> lowerCase = new HashMap<>();
    keys.keySet().forEach(known -> lowerCase.put(known.toLowerCase(Locale.ROOT), known));
    BitnamiUsers.VARIABLES.forEach(known -> lowerCase.put(known.toLowerCase(Locale.ROOT), known));
    return SimilarName.among(lowerCase.keySet(), name.toLowerCase(Locale.ROOT)).map(lowerCase::get);
  }

  /** By at most two letters; a name with another word in it is meant for something else. */
  private static boolean differsAtOnePlace(String one, String other) {
    int shorter = Math.min(one.length(), other.length());
    int start = 0;
    while (start < shorter && one.charAt(start) == other.charAt(start)) {
      start++;
    }
    int rest = Math.max(one.length(), other.length()) - start - 2;
    return rest <= 0 || one.regionMatches(one.length() - rest, other, other.length() - rest, rest);
  }

  private String writtenLike(String written, String known) {
    if (written.startsWith(BitnamiImage.PREFIX) && keys.containsKey(known)) {
      return known.replaceFirst("^KAFKA_", BitnamiImage.PREFIX);
    }
    return (written.startsWith(EnvironmentSettings.PREFIX) ? EnvironmentSettings.PREFIX : "")
        + known;
  }

  private boolean isVitalAndUnset(String variable) {
    String key = keys.get(variable);
    if (key == null) {
      return environment.get(variable).isEmpty() && new BitnamiImage(environment, given).isMeant();
    }
    // The image's own file has defaults for some of them.
    return VITAL.contains(key)
        && given.find(key).filter(it -> it.form() != Setting.Form.YAML).isEmpty();
  }
}
