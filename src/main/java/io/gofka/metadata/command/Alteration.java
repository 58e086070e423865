package io.gofka.metadata.command;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.platform.config.ConfigOp;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.AlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A requested change to the settings of one resource. */
public sealed interface Alteration {
  ConfigResource resource();

  /** Changes single settings (KIP-339). */
  record Change(ConfigResource resource, List<ConfigOp> operations) implements Alteration {
    public Change {
      operations = List.copyOf(operations);
    }
  }

  /**
   * Replaces all overrides.
   *
   * @param overrides null values are possible, but refused later
   */
  record Replacement(ConfigResource resource, Map<String, String> overrides) implements Alteration {
    public Replacement {
      overrides = Collections.unmodifiableMap(new TreeMap<>(overrides));
    }
  }

  /**
   * @throws ApiException INVALID_REQUEST when a setting occurs more than once, or an operation is
   *     unknown or lacks its value
   */
  static Change of(IncrementalAlterConfigsRequest.AlterConfigsResource wanted) {
    requireEachOnce(
        wanted.configs().stream().map(IncrementalAlterConfigsRequest.AlterableConfig::name));
    return new Change(
        resource(wanted.resourceType(), wanted.resourceName()),
        wanted.configs().stream()
            .map(config -> ConfigOp.of(config.name(), config.configOperation(), config.value()))
            .toList());
  }

  /**
   * @throws ApiException INVALID_REQUEST when a setting occurs more than once, or has no value
   */
  static Replacement of(AlterConfigsRequest.AlterConfigsResource wanted) {
    requireEachOnce(wanted.configs().stream().map(AlterConfigsRequest.AlterableConfig::name));
    Map<String, String> overrides = new TreeMap<>();
    for (AlterConfigsRequest.AlterableConfig config : wanted.configs()) {
      if (config.value() == null) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST, "Null value not supported for: " + config.name());
      }
      overrides.put(config.name(), config.value());
    }
    return new Replacement(resource(wanted.resourceType(), wanted.resourceName()), overrides);
  }

  private static ConfigResource resource(byte typeCode, String name) {
    return new ConfigResource(ConfigResource.Type.of(typeCode), name);
  }

  private static void requireEachOnce(Stream<String> names) {
    Set<String> seen = new HashSet<>();
    names.forEach(
        name -> {
          if (!seen.add(name)) {
            throw new ApiException(
                ErrorCode.INVALID_REQUEST,
                "configuration " + name + " occurs twice in the request");
          }
        });
  }
}
