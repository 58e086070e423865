package io.gofka.system.docker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * A file for Docker Compose.
 *
 * @param services by name, in the order of the file
 * @param volumes that it declares
 */
public record ComposeFile(Map<String, Service> services, List<String> volumes) {
  public static final Path FOLDER = Path.of("docker").toAbsolutePath();

  /** Reads files in docker/; each one adds to those before it. */
  public static ComposeFile read(String... names) {
    try {
      Map<?, ?> file = Map.of();
      for (String name : names) {
        var yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
        file = merged(file, yaml.load(Files.readString(FOLDER.resolve(name))));
      }
      Map<String, Service> services = new LinkedHashMap<>();
      map(file, "services")
          .forEach((key, value) -> services.put(key, new Service(key, (Map<?, ?>) value)));
      return new ComposeFile(services, List.copyOf(map(file, "volumes").keySet()));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** As Compose does it with maps, single values and commands; it would join other lists. */
  private static Map<?, ?> merged(Map<?, ?> first, Map<?, ?> second) {
    Map<Object, Object> all = new LinkedHashMap<>(first);
    second.forEach(
        (key, value) ->
            all.put(
                key,
                all.get(key) instanceof Map<?, ?> old && value instanceof Map<?, ?> added
                    ? merged(old, added)
                    : value));
    return all;
  }

  /** Those that run a node, and not the command line or another program. */
  public List<Service> nodes() {
    return services.values().stream()
        .filter(service -> !service.values().containsKey("entrypoint"))
        .toList();
  }

  private static Map<String, Object> map(Map<?, ?> values, String key) {
    Map<String, Object> found = new LinkedHashMap<>();
    if (values.get(key) instanceof Map<?, ?> entries) {
      entries.forEach((name, value) -> found.put(name.toString(), value));
    }
    return found;
  }

  /**
   * A container.
   *
   * @param values as the file has them
   */
  public record Service(String name, Map<?, ?> values) {
    public Map<String, String> environment() {
      Map<String, String> environment = new LinkedHashMap<>();
      map(values, "environment").forEach((key, value) -> environment.put(key, value.toString()));
      return environment;
    }

    /** Names of the services that have to be healthy before. */
    public List<String> startsAfter() {
      return List.copyOf(map(values, "depends_on").keySet());
    }

    /** Ports of this machine that lead to ports of the container, by the former. */
    public Map<Integer, Integer> published() {
      Map<Integer, Integer> ports = new LinkedHashMap<>();
      for (String port : strings("ports")) {
        String[] parts = port.split(":", -1);
        ports.put(Integer.valueOf(parts[1]), Integer.valueOf(parts[2]));
      }
      return ports;
    }

    /** The elements of a list in the file. */
    public List<String> strings(String key) {
      return values.get(key) instanceof List<?> list
          ? list.stream().map(Object::toString).toList()
          : List.of();
    }
  }
}
