package io.gofka.tools.clusterfile.format;

import io.gofka.tools.clusterfile.ClusterFile.Connector;
import io.gofka.tools.clusterfile.Settings;
import io.gofka.tools.clusterfile.format.YamlValue.Fields;
import io.gofka.tools.connect.ConnectorSecrets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the section {@code connectors}. Gofka resolves the references in {@code secrets}. Those in
 * {@code settings} go to the worker as they are, for its own config providers.
 */
final class ConnectorSection {
  static final String SECRETS = "secrets";
  static final List<String> KEYS = List.of(ClusterFileReader.SETTINGS, SECRETS);

  private static final String CLASS = io.gofka.tools.connect.Connector.CLASS;
  private static final String NAME = io.gofka.tools.connect.Connector.NAME;

  private ConnectorSection() {}

  static SortedMap<String, Connector> read(Map<String, YamlValue> section) {
    SortedMap<String, Connector> connectors = new TreeMap<>();
    section.forEach((name, value) -> connectors.put(name, connector(name, value)));
    return connectors;
  }

  private static Connector connector(String name, YamlValue value) {
    ClusterFileReader.requireName(name, value);
    Fields fields = value.fields(KEYS);
    Settings settings =
        ClusterFileReader.settings(
            value, fields.map(ClusterFileReader.SETTINGS), ConnectorSection::plain);
    Settings secrets =
        ClusterFileReader.settings(
            value, fields.map(SECRETS), (setting, text) -> AccessSections.reference(text));
    if (!settings.lines().containsKey(CLASS)) {
      value.refuse("connector " + name + " needs the setting " + CLASS);
    }
    secrets.lines().keySet().stream()
        .filter(settings.lines()::containsKey)
        .forEach(both -> value.refuse(both + " is in both settings and secrets"));
    return new Connector(settings, secrets.values());
  }

  private static String plain(String setting, String text) {
    if (setting.equals(NAME)) {
      throw new IllegalArgumentException(
          "leave out the setting name; the connector's key is its name");
    }
    if (ConnectorSecrets.isSecret(setting, text) || ConnectorSecrets.isMasked(text)) {
      throw new IllegalArgumentException(
          setting + " has a secret; write it below 'secrets', as a reference such as ${env:NAME}");
    }
    return text;
  }
}
