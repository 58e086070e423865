package io.gofka.cli.login;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;

/**
 * Which profile a command uses. Only {@code --profile} in the same command line joins a profile
 * with another address, so that its login goes nowhere else by accident.
 */
public final class ProfileOption {
  static final String OPTION = "--profile";
  private static final String VARIABLE = "GOFKA_PROFILE";

  @Option(
      names = OPTION,
      paramLabel = "PROFILE",
      description =
          "Use an address and login saved by 'gofka profiles'. Default: GOFKA_PROFILE, or the default profile.")
  @SuppressWarnings("unused") // It is read by its name, since it may precede a subcommand.
  private String profile;

  /**
   * @param address the option with the address that the command connects to
   */
  static Optional<String> choose(
      Function<String, Optional<String>> options, Map<String, String> environment, String address) {
    Optional<String> named = options.apply(OPTION);
    if (named.isPresent() && options.apply(LoginOptions.CONFIG).isPresent()) {
      throw new IllegalArgumentException("Give either " + OPTION + " or " + LoginOptions.CONFIG);
    }
    List<String> places = List.of(address, LoginOptions.BOOTSTRAP, LoginOptions.CONFIG);
    if (named.isPresent() || places.stream().anyMatch(place -> options.apply(place).isPresent())) {
      return named;
    }
    Optional<String> other =
        places.stream()
            .map(LoginOptions::variableOf)
            .filter(name -> !environment.getOrDefault(name, "").isEmpty())
            .findFirst();
    String ofVariable = environment.getOrDefault(VARIABLE, "");
    if (ofVariable.isEmpty()) {
      return other.isPresent() ? Optional.empty() : Profiles.of(environment).defaultName();
    }
    if (other.isPresent()) {
      throw new IllegalArgumentException(
          "Both %s and %s name a cluster. Unset one, or give %s"
              .formatted(VARIABLE, other.get(), OPTION));
    }
    return Optional.of(ofVariable);
  }
}
