package io.gofka.cli.login;

import io.gofka.cli.oauth.ProfileLogin;
import io.gofka.common.OwnerOnlyFiles;
import io.gofka.common.ShellCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The user's named clusters: for each a {@link CommandConfig} in {@code NAME.properties}, which
 * only its owner may read, and the file {@code default} with the name of one. {@code NAME.tokens}
 * has the tokens of {@code gofka login}.
 */
public record Profiles(Path folder) {
  private static final String SUFFIX = ".properties";
  private static final String TOKENS = ".tokens";
  private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,99}");

  @FunctionalInterface
  private interface Access<T> {
    T run() throws IOException;
  }

  public static Profiles of(Map<String, String> environment) {
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    String config = environment.getOrDefault("XDG_CONFIG_HOME", "");
    Path base = config.isEmpty() ? Path.of(home, ".config") : Path.of(config);
    return new Profiles(base.resolve("gofka").resolve("profiles"));
  }

  public List<String> names() {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    return access(
        () -> {
          try (Stream<Path> files = Files.list(folder)) {
            return files
                .map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(SUFFIX))
                .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                .filter(NAME.asMatchPredicate())
                .sorted()
                .toList();
          }
        });
  }

  /** For showing it, whoever else may read it. */
  public CommandConfig peek(String name) {
    return CommandConfig.read(existing(name));
  }

  /** For connecting with it. */
  CommandConfig read(String name) {
    Path file = existing(name);
    CommandConfig config = CommandConfig.read(file);
    if (config.hasSecrets() && !access(() -> OwnerOnlyFiles.hasPrivateMode(file))) {
      throw new IllegalArgumentException(
          "Other users may read the secrets of profile '%s'. Run: %s"
              .formatted(name, ShellCommand.of("chmod 600 %s", file)));
    }
    if (config.bootstrap().isEmpty()) { // Its login would go to any address.
      throw new IllegalArgumentException(file + ": bootstrap.servers is missing");
    }
    return config;
  }

  /** The login of a profile that {@link CommandConfig#hasIssuer has an issuer}. */
  public ProfileLogin issuerLogin(String name, CommandConfig config) {
    try {
      return new ProfileLogin(name, config.values(), folder.resolve(name + TOKENS));
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(file(name) + ": " + wrong.getMessage(), wrong);
    }
  }

  /** Whether tokens of {@code gofka login} are saved. */
  public boolean hasTokens(String name) {
    return Files.exists(file(name).resolveSibling(name + TOKENS));
  }

  /** Refuses a name that is taken. */
  public Path add(String name, Map<String, String> values) {
    Path file = file(name);
    Properties properties = new Properties();
    properties.putAll(values);
    return access(
        () -> {
          Path written = newFile();
          try {
            try (OutputStream out = Files.newOutputStream(written)) {
              properties.store(out, null);
            }
            return Files.move(written, file);
          } catch (FileAlreadyExistsException taken) {
            throw new IllegalArgumentException(
                "There is a profile '%s' already. Remove it first, or edit %s"
                    .formatted(name, file),
                taken);
          } finally {
            Files.deleteIfExists(written);
          }
        });
  }

  public void remove(String name) {
    Path file = existing(name);
    if (defaultName().equals(Optional.of(name))) {
      setDefault(Optional.empty());
    }
    for (String suffix : List.of(TOKENS, TOKENS + ".new", TOKENS + ".lock")) {
      access(() -> Files.deleteIfExists(folder.resolve(name + suffix)));
    }
    access(() -> Files.deleteIfExists(file));
  }

  public Optional<String> defaultName() {
    return Optional.of(folder.resolve("default"))
        .filter(Files::exists)
        .map(file -> new String(SmallFiles.read(file), StandardCharsets.UTF_8).strip())
        .filter(name -> !name.isEmpty());
  }

  public void setDefault(Optional<String> name) {
    name.ifPresent(this::read);
    access(
        () ->
            Files.move(
                Files.writeString(newFile(), name.orElse("") + "\n"),
                folder.resolve("default"),
                StandardCopyOption.ATOMIC_MOVE));
  }

  /** Java makes temporary files so that only their owner can read them. */
  private Path newFile() throws IOException {
    return Files.createTempFile(Files.createDirectories(folder), ".new", "");
  }

  private Path existing(String name) {
    if (!Files.exists(file(name))) {
      List<String> names = names();
      throw new IllegalArgumentException(
          "There is no profile '%s'; %s"
              .formatted(
                  name,
                  names.isEmpty()
                      ? "add it with 'gofka profiles add'"
                      : "there are " + String.join(", ", names)));
    }
    return file(name);
  }

  private Path file(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "The name of a profile has letters a-z, digits, '.', '_' and '-'; not '" + name + "'");
    }
    return folder.resolve(name + SUFFIX);
  }

  private <T> T access(Access<T> access) {
    try {
      return access.run();
    } catch (IOException failed) {
      throw new IllegalArgumentException(
          "The profiles in " + folder + " can't be read or written: " + failed, failed);
    }
  }
}
