package io.gofka.cli.access;

import io.gofka.cli.text.Bytes;
import io.gofka.common.SettingValues;
import io.gofka.common.Units;
import io.gofka.tools.admin.Quota;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The words of the command {@code quotas}: first whom a quota is for, then limits. Mistakes are
 * {@link IllegalArgumentException}s.
 *
 * @param entity names by their types; empty for the default of a type
 */
record QuotaWords(Map<String, Optional<String>> entity, List<String> limits) {
  static final String ENTITIES =
      "user=NAME, client-id=NAME, ip=ADDRESS, default-user, default-client-id or default-ip";

  private static final int SHORT_BYTES = 1_024;

  static QuotaWords of(List<String> words) {
    Map<String, Optional<String>> entity = new TreeMap<>();
    List<String> limits = new ArrayList<>();
    for (String word : words) {
      String[] parts = word.split("=", 2);
      boolean isDefault = parts.length == 1 && word.startsWith(Quota.DEFAULT);
      String type = isDefault ? word.substring(Quota.DEFAULT.length()) : parts[0];
      if (!Quota.TYPES.contains(type) || (!isDefault && parts.length == 1)) {
        limits.add(word);
      } else if (entity.put(type, isDefault ? Optional.empty() : Optional.of(parts[1])) != null) {
        throw new IllegalArgumentException("A quota is for one " + type + ", not for several");
      }
    }
    if (entity.isEmpty()) {
      throw new IllegalArgumentException("Say whom the quota is for: " + ENTITIES);
    }
    return new QuotaWords(entity, limits);
  }

  /** The limits, when they are written NAME=VALUE. */
  SortedMap<String, Double> values() {
    SortedMap<String, Double> values = new TreeMap<>();
    for (String limit : limits) {
      String[] parts = limit.split("=", 2);
      Optional<Double> value = parts.length == 2 ? number(parts[0], parts[1]) : Optional.empty();
      values.put(
          parts[0],
          value.orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "A limit is written NAME=NUMBER, not '"
                          + limit
                          + "'"
                          + (parts.length == 2
                              ? SettingValues.unitHint(parts[0], parts[1])
                              : ""))));
    }
    if (values.isEmpty()) {
      throw new IllegalArgumentException("Name a limit, such as producer_byte_rate=1MiB");
    }
    return values;
  }

  private static Optional<Double> number(String name, String text) {
    if (text.matches("\\d{1,18}(\\.\\d{1,18})?")) {
      return Optional.of(Double.parseDouble(text));
    }
    return isSize(name) ? Units.sizeBytes(text).map(Long::doubleValue) : Optional.empty();
  }

  private static boolean isSize(String name) {
    return name.endsWith("_byte_rate");
  }

  /** An entity as it is written. */
  static String text(Map<String, Optional<String>> entity) {
    return Quota.text(entity);
  }

  static String text(String name, double value) {
    String number = BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    return isSize(name) && value >= SHORT_BYTES
        ? number + " (" + Bytes.text((long) value) + "/s)"
        : number;
  }
}
