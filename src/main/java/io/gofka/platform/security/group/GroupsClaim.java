package io.gofka.platform.security.group;

import static io.gofka.common.UserGroupNames.MAX_GROUPS;
import static io.gofka.common.UserGroupNames.MAX_GROUP_CHARS;

import io.gofka.common.ClientName;
import io.gofka.common.UserGroupNames;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a user's groups from the claims of a bearer token. It reads all groups or refuses the
 * token, because a group that is left out could be the group that an ACL denies.
 */
public final class GroupsClaim {
  private static final int MAX_NAMED_CLAIMS = 50;

  private GroupsClaim() {}

  /**
   * The groups in a claim; none if the claim is missing.
   *
   * @param claim its name; dots lead into objects, as in {@code realm_access.roles}
   * @throws IllegalArgumentException with the reason for which the token is refused
   */
  public static Set<String> read(JsonObject claims, String claim) {
    Object value = find(claims, claim, claim);
    if (isLeftOut(claims, claim, value)) {
      throw new IllegalArgumentException(
          ("the provider has left the claim %s out of the token, as it does for a user with many"
                  + " groups; let it send only the groups that are assigned to this application")
              .formatted(claim));
    }
    if (value == null) {
      return Set.of();
    }
    List<?> names = value instanceof JsonArray list ? list.stream().toList() : List.of(value);
    if (names.size() > MAX_GROUPS) {
      throw new IllegalArgumentException(
          ("the token has %s groups in its claim %s, and at most %s are accepted; let the provider"
                  + " send only the groups that ACLs name")
              .formatted(names.size(), claim, MAX_GROUPS));
    }
    Set<String> groups = new HashSet<>();
    for (Object entry : names) {
      if (!(entry instanceof String name) || name.length() > MAX_GROUP_CHARS) {
        throw new IllegalArgumentException(
            "the token's claim %s must be a list of names with up to %s characters"
                .formatted(claim, MAX_GROUP_CHARS));
      }
      UserGroupNames.addFromToken(name, groups);
    }
    return groups;
  }

  /**
   * @throws IllegalArgumentException if the token lacks the claim
   */
  public static void require(JsonObject claims, String claim) {
    if (find(claims, claim, claim) == null) {
      throw new IllegalArgumentException(
          ("the token has no claim %s, which login.oauth.groups_required demands; ask for the scope"
                  + " that gives this claim, or let the provider send it to every user")
              .formatted(claim));
    }
  }

  /**
   * A warning for the operator if a token lacks the claim. By default such a token isn't refused,
   * because providers leave the claim out for a user without groups.
   */
  public static Optional<String> warningIfMissing(JsonObject claims, String claim, String user) {
    if (find(claims, claim, claim) != null) {
      return Optional.empty();
    }
    List<String> present =
        claims.fieldNames().stream()
            .sorted()
            .limit(MAX_NAMED_CLAIMS)
            .map(ClientName::shown)
            .toList();
    return Optional.of(
        ("The token of %s has no claim %s, so no ACL allows or denies it anything by the provider's"
                + " groups. Its claims are %s. If the user has groups, correct"
                + " login.oauth.groups_claim, or let the provider send the claim.")
            .formatted(ClientName.shown(user), claim, present));
  }

  /** Null if the claim is missing. A name may have dots of its own, as a URL has. */
  private static Object find(JsonObject object, String path, String claim) {
    Object value = object.getValue(path);
    int dot = path.indexOf('.');
    for (; value == null && dot >= 0; dot = path.indexOf('.', dot + 1)) {
      Object outer = object.getValue(path.substring(0, dot));
      if (outer instanceof JsonObject inner) {
        value = find(inner, path.substring(dot + 1), claim);
      } else if (outer != null) {
        throw new IllegalArgumentException(
            "the token's claim %s can't be read, because %s is not an object"
                .formatted(claim, path.substring(0, dot)));
      }
    }
    return value;
  }

  /**
   * Whether the token refers to another source for the claim, as OpenID Connect's distributed
   * claims do, or only says that there are groups. Microsoft Entra ID uses both ways.
   */
  private static boolean isLeftOut(JsonObject claims, String claim, Object value) {
    if (claims.getValue("_claim_names") instanceof JsonObject elsewhere
        && elsewhere.fieldNames().stream().anyMatch(name -> (claim + '.').startsWith(name + '.'))) {
      return true;
    }
    return value == null
        && claim.equals("groups")
        && String.valueOf(claims.getValue("hasgroups")).equals("true");
  }
}
