package io.gofka.platform.quota;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the quota that applies to a client, for each kind by itself. The first of these counts: the
 * user with the client id, with the default client id, alone; the same three for the default user;
 * the client id; the default client id. All clients share a quota that have the same names of the
 * types that it is set for: the default user's quota is one for each user.
 *
 * <p>Immutable.
 */
public final class QuotaRules {
  public static final QuotaRules NONE = new QuotaRules(Map.of());

  private enum Unnamed {
    DEFAULT,
    ABSENT
  }

  /** Each part is a name or an {@link Unnamed}. An address takes the place of the user. */
  private record Entity(Object user, Object clientId) {}

  /** A quota that is set, and by which names it is shared. */
  record Rule(Object entity, boolean byUser, boolean byClientId, double limit) {}

  private final Map<QuotaKind, Map<Entity, Rule>> rules = new EnumMap<>(QuotaKind.class);

  /**
   * @param quotas values by key, for names by type; an empty name is the default. Keys and types
   *     that this release doesn't know are ignored
   */
  public QuotaRules(Map<Map<String, Optional<String>>, Map<String, Double>> quotas) {
    quotas.forEach(
        (names, values) ->
            values.forEach(
                (key, limit) -> QuotaKind.ofKey(key).ifPresent(kind -> add(kind, names, limit))));
  }

  private void add(QuotaKind kind, Map<String, Optional<String>> names, double limit) {
    Object user =
        kind == QuotaKind.CONNECTION
            ? part(names, QuotaKind.IP) instanceof String ip
                ? canonical(ip).orElse(ip)
                : part(names, QuotaKind.IP)
            : part(names, QuotaKind.USER);
    Entity entity = new Entity(user, part(names, QuotaKind.CLIENT_ID));
    rules
        .computeIfAbsent(kind, first -> new HashMap<>())
        .put(
            entity,
            new Rule(entity, user != Unnamed.ABSENT, entity.clientId() != Unnamed.ABSENT, limit));
  }

  private static Object part(Map<String, Optional<String>> names, String type) {
    return names.containsKey(type)
        ? names.get(type).<Object>map(name -> name).orElse(Unnamed.DEFAULT)
        : Unnamed.ABSENT;
  }

  /** One spelling for each address; empty if the text isn't an IP address. Looks up no name. */
  public static Optional<String> canonical(String address) {
    return Optional.ofNullable(NetUtil.createByteArrayFromIpAddressString(address))
        .map(NetUtil::bytesToIpAddress);
  }

  static String canonical(InetAddress address) {
    return NetUtil.bytesToIpAddress(address.getAddress());
  }

  boolean isEmpty() {
    return rules.isEmpty();
  }

  boolean has(QuotaKind kind) {
    return rules.containsKey(kind);
  }

  /**
   * @param user the address for {@link QuotaKind#CONNECTION}
   */
  Optional<Rule> find(QuotaKind kind, String user, String clientId) {
    Map<Entity, Rule> ofKind = rules.get(kind);
    if (ofKind != null) {
      for (Object userPart : new Object[] {user, Unnamed.DEFAULT, Unnamed.ABSENT}) {
        for (Object clientPart : new Object[] {clientId, Unnamed.DEFAULT, Unnamed.ABSENT}) {
          Rule rule = ofKind.get(new Entity(userPart, clientPart));
          if (rule != null) {
            return Optional.of(rule);
          }
        }
      }
    }
    return Optional.empty();
  }
}
