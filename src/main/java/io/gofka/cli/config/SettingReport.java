package io.gofka.cli.config;

import io.gofka.cli.text.SettingText;
import io.gofka.cli.text.TextTable;
import io.gofka.client.ConfigResource;
import io.gofka.client.GofkaException;
import io.gofka.client.Setting.Source;
import io.gofka.client.admin.DescribedSetting;
import io.gofka.common.ErrorCode;
import io.gofka.common.SimilarName;
import io.gofka.platform.config.BrokerConfigs;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Shows settings.
 *
 * @param owner whose settings, such as {@code topic orders}
 * @param settings by their names, in their order
 */
record SettingReport(String owner, Map<String, DescribedSetting> settings) {
  /** Stands for the value of a secret. */
  static final String HIDDEN = "(hidden)";

  private static final int MEANING_WIDTH = 80;

  /** Kafka's brokers describe their settings in HTML. */
  private static final Pattern TAG = Pattern.compile("</?[a-z]+[^>]*>");

  /**
   * @param names the settings to show with their whole meaning; none for a table
   * @param all whether the table has the settings with default values, too
   * @throws GofkaException.Refused when there is no setting of such a name
   */
  void print(List<String> names, boolean all, boolean json, PrintWriter out) {
    requireKnown(names);
    Map<String, DescribedSetting> shown = new TreeMap<>(settings);
    if (names.isEmpty()) {
      shown.values().removeIf(described -> !all && described.setting().source() == Source.DEFAULT);
    } else {
      shown.keySet().retainAll(names);
    }
    if (json) {
      out.println(json(shown).encodePrettily());
    } else if (!names.isEmpty()) {
      shown.forEach((name, described) -> printWhole(name, described, out));
    } else if (shown.isEmpty()) {
      out.println("All settings of " + owner + " have their default values; --all shows them.");
    } else {
      printTable(shown, out);
    }
    out.flush();
  }

  /**
   * @throws GofkaException.Refused when there is no setting of such a name
   */
  void requireKnown(Collection<String> names) {
    names.forEach(this::check);
  }

  private void check(String name) {
    if (!settings.containsKey(name)) {
      // The cluster lists only the values that are set for all brokers, so this is no typo.
      if (owner.equals(ConfigResource.allBrokers().toString())
          && BrokerConfigs.KEYS.find(name).isPresent()) {
        throw new GofkaException.Refused(
            "'%s' isn't set for all brokers".formatted(name), ErrorCode.INVALID_CONFIG.toString());
      }
      List<String> meant = SimilarName.ofSetting(settings.keySet(), name);
      throw new GofkaException.Refused(
          "There is no setting '%s' for %s; %s"
              .formatted(
                  name,
                  owner,
                  meant.isEmpty()
                      ? "--all shows those that there are"
                      : "did you mean '" + String.join("' or '", meant) + "'?"),
          ErrorCode.INVALID_CONFIG.toString());
    }
  }

  private void printTable(Map<String, DescribedSetting> shown, PrintWriter out) {
    TextTable table = new TextTable("SETTING", "VALUE", "SOURCE", "MEANING");
    shown.forEach(
        (name, described) ->
            table.add(
                name,
                value(name, described),
                source(described) + (described.readOnly() ? ", read-only" : ""),
                firstSentence(described)));
    table.print(out);
  }

  private void printWhole(String name, DescribedSetting described, PrintWriter out) {
    out.println(name + " = " + value(name, described));
    out.println("  Source: " + source(described));
    if (described.readOnly()) {
      out.println("  Read-only: change it in the broker's file, and restart the broker.");
    }
    String meaning = TAG.matcher(described.setting().documentation()).replaceAll("");
    String lines = meaning.replaceAll("(.{1," + MEANING_WIDTH + "})(\\s+|$)", "  $1\n");
    lines.stripTrailing().lines().forEach(out::println);
  }

  private static String value(String name, DescribedSetting described) {
    if (described.secret() && described.setting().source() != Source.DEFAULT) {
      return HIDDEN;
    }
    return described.setting().value().map(value -> SettingText.shown(name, value)).orElse("-");
  }

  /** Own settings have the name of what they belong to, such as topic. */
  private String source(DescribedSetting described) {
    return switch (described.setting().source()) {
      case OWN -> owner.startsWith("all") ? owner : owner.replaceFirst(" .*", "");
      case BROKER -> "one broker";
      case ALL_BROKERS -> "all brokers";
      case FILE -> "file";
      case DEFAULT -> "default";
    };
  }

  private static String firstSentence(DescribedSetting described) {
    String text =
        TAG.matcher(described.setting().documentation()).replaceAll("").replaceAll("\\s+", " ");
    String first = text.replaceFirst("\\.( .*|$)", "");
    return first.length() <= MEANING_WIDTH ? first : first.substring(0, MEANING_WIDTH - 3) + "...";
  }

  private JsonObject json(Map<String, DescribedSetting> shown) {
    JsonObject all = new JsonObject();
    shown.forEach(
        (name, described) ->
            all.put(
                name,
                new JsonObject()
                    .put("value", described.setting().value().orElse(null))
                    .put("source", source(described))
                    .put("readOnly", described.readOnly())
                    .put("secret", described.secret())
                    .put("meaning", described.setting().documentation())));
    return new JsonObject().put("settings", all);
  }
}
