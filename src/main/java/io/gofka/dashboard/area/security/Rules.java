package io.gofka.dashboard.area.security;

import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Refused;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.acl.PatternType;
import io.gofka.platform.security.acl.Permission;
import io.gofka.tools.admin.Acl;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** ACLs as the page shows and sends them. */
final class Rules {
  static final String EVERYBODY = "User:*";

  private Rules() {}

  static Stream<Acl> of(ClusterImage image) {
    return image.acls().values().stream().map(AclImage::acl).map(Rules::of);
  }

  static Acl of(io.gofka.platform.security.acl.Acl acl) {
    return new Acl(
        acl.principal().toString(),
        acl.host(),
        acl.permission() == Permission.ALLOW,
        Acl.Operation.valueOf(acl.operation().name()),
        Acl.Type.valueOf(acl.type().name()),
        acl.name(),
        acl.pattern() == PatternType.PREFIXED);
  }

  /** Has the fields that {@link #read} takes. */
  static JsonObject shown(Acl acl) {
    return new JsonObject()
        .put("user", acl.principal())
        .put("host", acl.host())
        .put("allows", acl.allows())
        .put("operation", word(acl.operation()))
        .put("kind", word(acl.type()))
        .put("name", acl.name())
        .put("prefix", acl.isPrefix());
  }

  static Acl read(Arguments asked) {
    return new Acl(
        principal(asked.text("user")),
        asked.optionalText("host").orElse(Acl.ALL),
        asked.truth("allows", true),
        constant(Acl.Operation.values(), asked, "operation"),
        constant(Acl.Type.values(), asked, "kind"),
        asked.text("name"),
        asked.truth("prefix", false));
  }

  static String principal(String user) {
    return user.contains(":") ? user : "User:" + user;
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  static <E extends Enum<E>> E constant(E[] all, Arguments asked, String field) {
    List<E> known = Arrays.stream(all).filter(one -> !word(one).matches("unknown|any")).toList();
    return known.stream()
        .filter(one -> word(one).equals(asked.text(field)))
        .findFirst()
        .orElseThrow(
            () ->
                Refused.badRequest(
                    field + " must be one of " + known.stream().map(Rules::word).toList() + "."));
  }
}
