package io.gofka.node.config;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Handles {@code advertised.listeners} without {@code listeners}. Some images of Kafka then listen
 * on the advertised ports; a Gofka node accepts only clients on its own machine until {@code
 * listeners} is set. Users who bring such a configuration get a hint.
 */
public final class AdvertisedOnly {
  private static final String NAME = NodeConfigReader.KAFKA + "advertised.listeners";
  private static final Pattern HOST = Pattern.compile("://[^,]*:(?=\\d+\\s*(,|$))");
  private static final Pattern THIS_MACHINE =
      Pattern.compile("://(localhost|127\\.[\\d.]+|\\[::1]):", Pattern.CASE_INSENSITIVE);

  private AdvertisedOnly() {}

  /**
   * The value of {@code listeners} that opens all advertised ports; empty when it is set already.
   */
  static Optional<String> remedy(NodeValues values) {
    if (!values.isSet(NAME) || values.kafka("listeners").isPresent()) {
      return Optional.empty();
    }
    Setting advertised = values.setting(NAME);
    String listeners = onAllAddresses(advertised.value());
    return Optional.of(
        advertised.form().assignment(NodeConfigReader.KAFKA + "listeners", listeners));
  }

  /** Listeners with the same names and ports. */
  public static String onAllAddresses(String advertised) {
    return HOST.matcher(advertised).replaceAll("://0.0.0.0:");
  }

  /**
   * A hint for the log when clients on other machines are told an address at which the node doesn't
   * listen.
   */
  static Optional<String> note(NodeValues values) {
    boolean elsewhere =
        values.isSet(NAME)
            && Arrays.stream(values.setting(NAME).value().split(",", -1))
                .anyMatch(listener -> !THIS_MACHINE.matcher(listener).find());
    return remedy(values)
        .filter(setting -> elsewhere)
        .map(
            setting ->
                "advertised.listeners is for clients on other machines, but the node accepts only"
                    + " clients on this machine, because listeners isn't set. To accept others, set"
                    + " "
                    + setting
                    + ".");
  }
}
