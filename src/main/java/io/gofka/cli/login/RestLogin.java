package io.gofka.cli.login;

import io.gofka.common.http.RestAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the options that all REST servers have into the properties of a profile. */
record RestLogin(Options options, Keys keys) {
  /** Names in the command line and the environment. */
  record Options(
      String url, String user, String passwordFile, String passwordVariable, String tokenFile) {}

  /** Names in a file. The value of {@code user} is {@code user:password}. */
  record Keys(String url, String user, String token) {}

  boolean isSecret(String property, String value) {
    return property.equals(keys.url())
        ? value.contains("@")
        : property.equals(keys.user()) || property.equals(keys.token());
  }

  /** The URL, and the file's properties unless the options name another URL than the file. */
  Map<String, String> forUrl(LoginOptions.Given all) {
    Map<String, String> values = new HashMap<>();
    Optional<String> named = all.value(options.url());
    Map<String, String> ofFile = all.config().values();
    if (named.isEmpty() || named.get().equals(ofFile.get(keys.url()))) {
      values.putAll(ofFile);
    }
    named.ifPresent(given -> values.put(keys.url(), given));
    return values;
  }

  /** The logins that the options give. May ask for the password. */
  Map<String, String> logins(LoginOptions.Given all) {
    Map<String, String> logins = new HashMap<>();
    Optional<String> user = all.value(options.user());
    if (user.isEmpty() && all.value(options.passwordFile()).isPresent()) {
      throw new IllegalArgumentException(options.passwordFile() + " needs " + options.user());
    }
    all.value(options.tokenFile())
        .ifPresent(file -> logins.put(keys.token(), Passwords.of(Path.of(file))));
    if (user.isPresent()) {
      String name = user.get();
      String password = all.password(name, options.passwordFile(), options.passwordVariable());
      logins.put(keys.user(), name + ":" + password);
    }
    return logins;
  }

  /** Empty if the properties have no login. */
  Optional<RestAddress> withLogin(RestAddress address, Map<String, String> values) {
    return Optional.ofNullable(values.get(keys.token()))
        .map(address::withToken)
        .or(
            () ->
                Optional.ofNullable(values.get(keys.user()))
                    .map(both -> both.split(":", 2))
                    .map(both -> address.withLogin(both[0], both.length > 1 ? both[1] : "")));
  }
}
