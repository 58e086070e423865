package io.gofka.tools.clusterfile.format;

import static io.gofka.tools.clusterfile.format.ClusterFileReader.SETTINGS;

import io.gofka.common.Scram;
import io.gofka.common.SettingValues;
import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclWords;
import io.gofka.tools.admin.AclWords.Resource;
import io.gofka.tools.admin.Quota;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Settings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Writes a cluster file. The same content gives the same text. YAML is written in ASCII, with
 * escapes, so that no shell or code page changes a name.
 */
public final class ClusterFileWriter {
  private ClusterFileWriter() {}

  public static String yaml(ClusterFile file) {
    DumperOptions options = new DumperOptions();
    options.setAllowUnicode(false);
    options.setSplitLines(false);
    options.setIndicatorIndent(2);
    options.setIndentWithIndicator(true);
    StringWriter text = new StringWriter();
    new Yaml(options).serialize(node(json(file)), text);
    return text.toString();
  }

  /** {@code owns} comes last: a file that is cut off then owns nothing, and deletes nothing. */
  public static JsonObject json(ClusterFile file) {
    JsonObject json = new JsonObject();
    put(json, "topics", each(file.topics(), ClusterFileWriter::topic));
    put(json, "groups", each(file.groups(), ClusterFileWriter::withSettings));
    put(json, "users", each(file.users(), ClusterFileWriter::user));
    put(json, "user-groups", each(file.userGroups(), ClusterFileWriter::userGroup));
    put(json, "acls", acls(file.acls().keySet()));
    put(json, "quotas", all(file.quotas().values(), ClusterFileWriter::quota));
    put(json, "registry", withSettings(file.registry()));
    put(json, "schemas", each(file.schemas(), ClusterFileWriter::subject));
    put(json, "connectors", each(file.connectors(), ClusterFileWriter::connector));
    JsonObject owns = new JsonObject();
    for (Kind kind : Kind.values()) {
      put(owns, kind.section(), new JsonArray(file.owns().of(kind)));
    }
    return put(json, "owns", owns);
  }

  /** Leaves an empty map or list out. */
  private static JsonObject put(JsonObject json, String key, Iterable<?> value) {
    return value.iterator().hasNext() ? json.put(key, value) : json;
  }

  private static <T> JsonObject each(Map<String, T> named, Function<T, JsonObject> form) {
    JsonObject json = new JsonObject();
    named.forEach((name, value) -> json.put(name, form.apply(value)));
    return json;
  }

  private static <T> JsonArray all(Collection<T> items, Function<T, ?> form) {
    return new JsonArray(items.stream().map(form).toList());
  }

  private static JsonObject topic(ClusterFile.Topic topic) {
    JsonObject json = new JsonObject();
    topic.partitions().ifPresent(count -> json.put("partitions", count));
    topic.replicas().ifPresent(count -> json.put("replicas", count));
    return put(json, SETTINGS, values(topic.settings()));
  }

  /** Without units, which Connect doesn't read. */
  private static JsonObject connector(ClusterFile.Connector connector) {
    JsonObject settings = new JsonObject();
    connector.settings().values().forEach((name, value) -> settings.put(name, typed(value)));
    JsonObject secrets = new JsonObject();
    connector.secrets().forEach((name, reference) -> secrets.put(name, reference));
    return put(JsonObject.of(SETTINGS, settings), ConnectorSection.SECRETS, secrets);
  }

  private static JsonObject withSettings(Settings settings) {
    return put(new JsonObject(), SETTINGS, values(settings));
  }

  private static JsonObject values(Settings settings) {
    JsonObject json = new JsonObject();
    settings
        .values()
        .forEach((name, value) -> json.put(name, typed(SettingValues.withUnit(name, value))));
    return json;
  }

  /** Numbers and switches need no quotes, if every reader of YAML gets the same text back. */
  private static Object typed(String text) {
    if (text.matches("true|false")) {
      return Boolean.valueOf(text);
    }
    return text.matches("0|-?[1-9]\\d{0,14}") ? Long.valueOf(text) : text;
  }

  private static JsonObject user(ClusterFile.User user) {
    JsonObject json = new JsonObject().put("password", user.passwordReference());
    if (user.mechanisms().size() < Scram.values().length) {
      json.put("mechanisms", all(user.mechanisms(), Scram::mechanism));
    }
    return user.iterations() == Scram.MIN_ITERATIONS
        ? json
        : json.put("iterations", user.iterations());
  }

  private static JsonObject userGroup(ClusterFile.UserGroup group) {
    return put(new JsonObject(), "members", new JsonArray(group.members()));
  }

  /** ACLs that differ only in their operation share an entry. */
  private static JsonArray acls(Collection<Acl> acls) {
    Map<Acl, List<Acl>> entries = new LinkedHashMap<>();
    for (Acl it : acls) {
      Acl shared =
          new Acl(
              it.principal(),
              it.host(),
              it.allows(),
              Acl.Operation.ANY,
              it.type(),
              it.name(),
              it.isPrefix());
      entries.computeIfAbsent(shared, key -> new ArrayList<>()).add(it);
    }
    return all(entries.values(), ClusterFileWriter::aclEntry);
  }

  private static JsonObject aclEntry(List<Acl> acls) {
    Acl first = acls.get(0);
    boolean exact = !acls.stream().allMatch(ClusterFileWriter::hasShortForm);
    JsonObject json =
        new JsonObject()
            .put("principal", first.principal())
            .put(
                first.allows() ? "allow" : "deny", all(acls, acl -> AclWords.word(acl.operation())))
            .put(
                AccessSections.key(first.type()),
                first.type() == Acl.Type.CLUSTER ? true : exact ? first.name() : shortName(first));
    if (exact) {
      json.put("pattern", first.isPrefix() ? "prefixed" : "literal");
    }
    return first.host().equals(Acl.ALL) ? json : json.put("host", first.host());
  }

  private static String shortName(Acl acl) {
    return acl.name() + (acl.isPrefix() && acl.type() != Acl.Type.CLUSTER ? Acl.ALL : "");
  }

  private static boolean hasShortForm(Acl acl) {
    return Resource.of(acl.type(), shortName(acl)).isOf(acl)
        && AclWords.applies(acl.operation(), acl.type())
        && AccessSections.isHost(acl.host());
  }

  private static JsonObject quota(ClusterFile.Limits quota) {
    JsonObject json = new JsonObject();
    for (String type : Quota.TYPES) {
      if (quota.entity().containsKey(type)) {
        quota
            .entity()
            .get(type)
            .ifPresentOrElse(
                name -> json.put(type, name), () -> json.put(Quota.DEFAULT + type, true));
      }
    }
    return json.put("limits", values(quota.limits()));
  }

  private static JsonObject subject(ClusterFile.Subject subject) {
    return put(
        withSettings(subject.settings()),
        "versions",
        all(subject.versions(), ClusterFileWriter::version));
  }

  private static JsonObject version(ClusterFile.SchemaVersion version) {
    Schema schema = version.schema();
    JsonObject json = new JsonObject();
    version.numbers().ifPresent(it -> json.put("version", it.version()).put("id", it.id()));
    json.put("type", schema.type().name());
    put(json, "references", all(schema.references(), ClusterFileWriter::reference));
    schema.metadata().ifPresent(text -> json.put("metadata", text));
    schema.ruleSet().ifPresent(text -> json.put("ruleSet", text));
    return json.put("schema", schema.text());
  }

  private static JsonObject reference(Reference it) {
    return JsonObject.of("name", it.name(), "subject", it.subject(), "version", it.version());
  }

  private static Node node(Object value) {
    if (value instanceof JsonObject map) {
      List<NodeTuple> tuples = new ArrayList<>();
      map.forEach(entry -> tuples.add(new NodeTuple(node(entry.getKey()), node(entry.getValue()))));
      return new MappingNode(Tag.MAP, tuples, FlowStyle.BLOCK);
    }
    if (value instanceof JsonArray list) {
      List<Node> items = list.stream().map(ClusterFileWriter::node).toList();
      boolean flat = items.stream().allMatch(ScalarNode.class::isInstance);
      return new SequenceNode(Tag.SEQ, items, flat ? FlowStyle.FLOW : FlowStyle.BLOCK);
    }
    String text = value.toString();
    Tag tag = value instanceof Boolean ? Tag.BOOL : value instanceof Number ? Tag.INT : Tag.STR;
    return new ScalarNode(tag, text, null, null, style(text));
  }

  private static ScalarStyle style(String text) {
    if (text.chars().anyMatch(letter -> letter != '\n' && (letter < ' ' || letter > '~'))) {
      return ScalarStyle.DOUBLE_QUOTED;
    }
    return text.contains("\n") ? ScalarStyle.LITERAL : ScalarStyle.PLAIN;
  }
}
