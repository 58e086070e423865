package io.gofka.tools.clusterfile.format;

import io.gofka.common.Scram;
import io.gofka.common.SettingValues;
import io.gofka.common.UserGroupNames;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclWords;
import io.gofka.tools.admin.AclWords.Resource;
import io.gofka.tools.admin.Quota;
import io.gofka.tools.clusterfile.ClusterFile.Limits;
import io.gofka.tools.clusterfile.ClusterFile.User;
import io.gofka.tools.clusterfile.ClusterFile.UserGroup;
import io.gofka.tools.clusterfile.Settings;
import io.gofka.tools.clusterfile.format.YamlValue.Fields;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the sections {@code users}, {@code user-groups}, {@code acls} and {@code quotas}. */
final class AccessSections {
  static final List<String> USER_KEYS = List.of("password", "mechanisms", "iterations");
  static final List<String> USER_GROUP_KEYS = List.of("members");

  /** Their keys are the options of {@code gofka acls}. */
  static final List<Acl.Type> RESOURCE_TYPES =
      List.of(
          Acl.Type.TOPIC,
          Acl.Type.GROUP,
          Acl.Type.TRANSACTIONAL_ID,
          Acl.Type.CLUSTER,
          Acl.Type.DELEGATION_TOKEN,
          Acl.Type.USER);

  static final List<String> ACL_KEYS =
      Stream.concat(
              Stream.of("principal", "allow", "deny", "host", "pattern"),
              RESOURCE_TYPES.stream().map(AccessSections::key))
          .toList();

  static final List<String> QUOTA_KEYS =
      Stream.concat(
              Quota.TYPES.stream().flatMap(type -> Stream.of(type, Quota.DEFAULT + type)),
              Stream.of("limits"))
          .toList();

  /** A shell's default, as in {@code ${NAME:-text}}, would be a password in the file. */
  private static final Pattern REFERENCE =
      Pattern.compile("\\$\\{([A-Za-z_][\\w.-]*)(:[^-?}][^}]*)?}");

  /** A default after a provider's target. The message for a missing value would quote it. */
  private static final Pattern WITH_DEFAULT = Pattern.compile("(?s).*:-.*|\\$\\{env:.+:.*");

  private AccessSections() {}

  static String key(Acl.Type type) {
    return type == Acl.Type.USER ? "user-principal" : AclWords.word(type);
  }

  static SortedMap<String, User> users(Map<String, YamlValue> section) {
    SortedMap<String, User> users = new TreeMap<>();
    section.forEach(
        (name, value) -> {
          ClusterFileReader.requireName(name, value);
          Fields fields = value.fields(USER_KEYS);
          if (!fields.has("password")) {
            value.refuse("a user needs a password, as in password: ${env:NAME}");
          }
          users.put(
              name,
              new User(
                  fields.get("password").orElse(value).line(),
                  fields
                      .get("password")
                      .flatMap(it -> it.parsed(AccessSections::reference))
                      .orElse(""),
                  fields
                      .get("mechanisms")
                      .map(AccessSections::mechanisms)
                      .orElse(EnumSet.allOf(Scram.class)),
                  fields
                      .number("iterations", Scram.MIN_ITERATIONS, Scram.MAX_ITERATIONS)
                      .orElse(Scram.MIN_ITERATIONS)));
        });
    return users;
  }

  static String reference(String text) {
    Matcher reference = REFERENCE.matcher(text);
    if (!reference.matches() || WITH_DEFAULT.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "a password must be a reference: ${env:NAME}, ${file:PATH:NAME} or ${directory:PATH:NAME}");
    }
    return reference.group(2) == null ? "${env:" + reference.group(1) + "}" : text;
  }

  private static Set<Scram> mechanisms(YamlValue list) {
    Set<Scram> mechanisms = EnumSet.noneOf(Scram.class);
    List<YamlValue> items = list.items();
    if (items.isEmpty()) {
      list.refuse("a user needs at least one mechanism");
    }
    for (YamlValue item : items) {
      item.parsed(
              text ->
                  Scram.named(text)
                      .orElseThrow(
                          () ->
                              new IllegalArgumentException(
                                  "a mechanism is SCRAM-SHA-256 or SCRAM-SHA-512")))
          .ifPresent(mechanisms::add);
    }
    return mechanisms;
  }

  static SortedMap<String, UserGroup> userGroups(Map<String, YamlValue> section) {
    SortedMap<String, UserGroup> groups = new TreeMap<>();
    section.forEach(
        (name, value) -> {
          List<String> members =
              value.fields(USER_GROUP_KEYS).items("members").stream()
                  .flatMap(item -> item.parsed(UserGroupNames::member).stream())
                  .distinct()
                  .sorted()
                  .toList();
          try {
            groups.put(UserGroupNames.checkGroup(name), new UserGroup(value.line(), members));
          } catch (IllegalArgumentException wrong) {
            value.refuse(wrong.getMessage());
          }
        });
    return groups;
  }

  static SortedMap<Acl, Integer> acls(List<YamlValue> section) {
    SortedMap<Acl, Integer> acls = new TreeMap<>(Acl.ORDER);
    for (YamlValue entry : section) {
      try {
        acls(entry).forEach(acl -> acls.putIfAbsent(acl, entry.line()));
      } catch (IllegalArgumentException wrong) {
        entry.refuse(wrong.getMessage());
      }
    }
    return acls;
  }

  private static List<Acl> acls(YamlValue entry) {
    Fields fields = entry.fields(ACL_KEYS);
    if (!entry.isMap()) {
      throw new IllegalArgumentException(
          "an ACL has the keys principal, allow or deny, and a resource");
    }
    Optional<Boolean> prefixed =
        fields.get("pattern").flatMap(it -> it.parsed(AccessSections::isPrefixed));
    boolean allows = fields.has("allow");
    List<String> principals = texts(fields, "principal");
    List<String> words = texts(fields, allows ? "allow" : "deny");
    List<Resource> resources = resources(fields, prefixed);
    String host =
        fields
            .get("host")
            .flatMap(it -> prefixed.isPresent() ? it.text() : it.parsed(AccessSections::host))
            .orElse(Acl.ALL);
    if (!fields.has("principal")) {
      entry.refuse("an ACL needs a principal");
    }
    if (allows == fields.has("deny")) {
      entry.refuse("an ACL needs either allow or deny");
    }
    if (RESOURCE_TYPES.stream().map(AccessSections::key).noneMatch(fields::has)) {
      entry.refuse("an ACL needs a resource: topic, group, transactional-id or cluster");
    }
    List<Acl> acls = new ArrayList<>();
    if (words.isEmpty() || resources.isEmpty()) {
      return acls;
    }
    for (String principal : principals) {
      long pairs = (long) words.size() * resources.size();
      entry.expansion().addAcls(pairs, entry.line());
      List<Acl> own =
          prefixed.isPresent()
              ? exact(principal, host, allows, words, resources)
              : AclWords.acls(principal, host, allows, words, resources);
      // A word such as "producer" stands for several operations.
      entry.expansion().addAcls(Math.max(0, own.size() - pairs), entry.line());
      acls.addAll(own);
    }
    return acls;
  }

  private static List<String> texts(Fields fields, String key) {
    List<YamlValue> items = fields.items(key);
    List<String> texts = items.stream().flatMap(item -> item.text().stream()).toList();
    if (items.isEmpty() || texts.contains("")) {
      fields.get(key).ifPresent(value -> value.refuse(key + " has no value"));
    }
    return texts;
  }

  private static boolean isPrefixed(String pattern) {
    if (!pattern.matches("literal|prefixed")) {
      throw new IllegalArgumentException("pattern is literal or prefixed, not '" + pattern + "'");
    }
    return pattern.equals("prefixed");
  }

  /** Kafka stores a host's name, too, but the ACL would never match. */
  private static String host(String text) {
    if (!isHost(text)) {
      throw new IllegalArgumentException(
          "host is an IP address, a subnet or *, not '" + text + "'");
    }
    return text;
  }

  static boolean isHost(String text) {
    return text.matches("\\*|(\\d{1,3}(\\.\\d{1,3}){3}|\\p{XDigit}*:[\\p{XDigit}:.]+)(/\\d{1,3})?");
  }

  private static List<Resource> resources(Fields fields, Optional<Boolean> prefixed) {
    List<Resource> resources = new ArrayList<>();
    for (Acl.Type type : RESOURCE_TYPES) {
      boolean cluster = type == Acl.Type.CLUSTER && fields.has(key(type));
      if (cluster) {
        fields.get(key(type)).ifPresent(YamlValue::requireTrue);
      }
      for (String name : cluster ? List.of(Resource.CLUSTER.name()) : texts(fields, key(type))) {
        resources.add(
            prefixed.isPresent()
                ? new Resource(type, name, prefixed.get())
                : Resource.of(type, name));
      }
    }
    return resources;
  }

  /** For ACLs that other tools have made: any name, and any operation on any resource. */
  private static List<Acl> exact(
      String principal, String host, boolean allows, List<String> words, List<Resource> resources) {
    List<Acl> acls = new ArrayList<>();
    for (String word : words) {
      Acl.Operation operation =
          Arrays.stream(Acl.Operation.values())
              .filter(
                  it ->
                      it != Acl.Operation.UNKNOWN
                          && it != Acl.Operation.ANY
                          && AclWords.names(word, it))
              .findFirst()
              .orElseThrow(
                  () ->
                      new IllegalArgumentException("'" + word + "' is none of Kafka's operations"));
      for (Resource it : resources) {
        acls.add(
            new Acl(
                AclWords.principal(principal),
                host,
                allows,
                operation,
                it.type(),
                it.name(),
                it.isPrefix()));
      }
    }
    return acls;
  }

  static SortedMap<String, Limits> quotas(List<YamlValue> section) {
    SortedMap<String, Limits> quotas = new TreeMap<>();
    for (YamlValue entry : section) {
      Fields fields = entry.fields(QUOTA_KEYS);
      Map<String, Optional<String>> entity = entity(entry, fields);
      if (fields.map("limits").isEmpty()) {
        entry.refuse("a quota needs limits, such as producer_byte_rate: 1MiB");
      }
      Settings limits =
          ClusterFileReader.settings(entry, fields.map("limits"), AccessSections::limit);
      Limits before = quotas.putIfAbsent(Quota.text(entity), new Limits(entity, limits));
      if (before != null && !entity.isEmpty()) {
        entry.refuse(
            "the quota " + Quota.text(entity) + " is already in line " + before.limits().line());
      }
    }
    return quotas;
  }

  private static Map<String, Optional<String>> entity(YamlValue entry, Fields fields) {
    Map<String, Optional<String>> entity = new TreeMap<>();
    for (String type : Quota.TYPES) {
      Optional<YamlValue> asDefault = fields.get(Quota.DEFAULT + type);
      asDefault.ifPresent(YamlValue::requireTrue);
      if (asDefault.isPresent() && fields.has(type)) {
        entry.refuse("a quota has either " + type + " or " + Quota.DEFAULT + type);
      }
      if (asDefault.isPresent() || fields.has(type)) {
        entity.put(type, fields.text(type));
      }
    }
    if (entity.isEmpty()) {
      entry.refuse(
          "a quota needs a user, a client-id or an ip, or a key such as default-user: true");
    }
    return entity;
  }

  /** The number as a broker will tell it, which stores a double. */
  private static String limit(String name, String text) {
    String number = SettingValues.parse(name, text);
    if (!number.matches("\\d{1,40}(\\.\\d{1,40})?")) {
      throw new IllegalArgumentException(
          name
              + " is a number"
              + (SettingValues.isSize(name) ? " or a size such as 1MiB" : "")
              + ", not '"
              + text
              + "'");
    }
    return BigDecimal.valueOf(Double.parseDouble(number)).stripTrailingZeros().toPlainString();
  }
}
