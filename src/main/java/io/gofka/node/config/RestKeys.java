package io.gofka.node.config;

import io.gofka.common.http.RestAddress;
import io.gofka.platform.config.ConfigKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and checks the settings that all REST servers have. */
record RestKeys(
    ConfigKey<RestAddress> url,
    ConfigKey<String> user,
    ConfigKey<String> password,
    ConfigKey<String> token,
    ConfigKey<Path> ca) {
  /** Empty without a URL. */
  Optional<RestAddress> address(NodeConfig config) {
    String secret = config.find(password).orElse("");
    return config
        .find(url)
        .map(at -> config.find(user).map(name -> at.withLogin(name, secret)).orElse(at))
        .map(at -> config.find(token).map(at::withToken).orElse(at))
        .map(at -> config.find(ca).map(at::withCa).orElse(at));
  }

  /**
   * Settings that would have no effect.
   *
   * @param further settings that need the URL, too
   */
  List<Mistake> check(NodeValues values, ConfigKey<?>... further) {
    if (values.isSet(token.name()) && values.isSet(user.name())) {
      return List.of(
          Mistake.refused(values.setting(token.name()), "", user.name() + " is set too"));
    }
    return Stream.concat(Stream.of(user, password, token, ca), Stream.of(further))
        .flatMap(key -> needs(values, key, key.equals(password) ? user : url).stream())
        .toList();
  }

  private static Optional<Mistake> needs(NodeValues values, ConfigKey<?> key, ConfigKey<?> other) {
    return values.isSet(key.name()) && !values.isSet(other.name())
        ? Optional.of(Mistake.needs(values.setting(key.name()), other))
        : Optional.empty();
  }
}
