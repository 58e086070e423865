package io.gofka.platform.quota;

import io.gofka.common.ClientName;
import io.gofka.common.Principal;
import io.gofka.platform.quota.MeasureQuotas.Measures;
import io.gofka.platform.quota.MeasureQuotas.Throttled;
import io.gofka.platform.quota.MeasureQuotas.Use;
import io.gofka.platform.quota.QuotaRules.Rule;
import io.gofka.protocol.ApiKey;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the clients of one node use of their quotas, and how long they have to wait.
 *
 * <p>Thread-safe, because clients that share a quota are on different data loops. A client without
 * a quota takes no lock and no memory. Times are monotonic.
 */
public final class ClientQuotas implements RequestQuota {
  /** Above this number of accounts, new clients share one account for each quota that is set. */
  static final int MAX_ACCOUNTS = 20_000;

  private static final String OTHERS = "(others)";
  private static final double NANOS_PER_PERCENT = 1e7;

  /** Requests of a login, when the user isn't known yet, and those that only brokers send. */
  private static final Set<ApiKey> NEVER_THROTTLED =
      EnumSet.of(
          ApiKey.API_VERSIONS,
          ApiKey.SASL_HANDSHAKE,
          ApiKey.SASL_AUTHENTICATE,
          ApiKey.WRITE_TXN_MARKERS);

  /**
   * Who shares an account.
   *
   * @param user null if all users do
   * @param clientId null if all client ids do
   * @param overflowOf the entity of the rule if there was no room for an account; otherwise null
   */
  private record Owner(QuotaKind kind, String user, String clientId, Object overflowOf) {}

  private interface Booking {
    long throttleMs(QuotaAccount account, double amount, double limit, long nowMs);
  }

  private final QuotaWindow window;
  private final QuotaWindow mutationWindow;
  private final QuotaAccount allConnections;
  private final Map<Owner, QuotaAccount> accounts = new ConcurrentHashMap<>();
  private final Map<QuotaKind, Throttled> throttled = new ConcurrentHashMap<>();
  private volatile QuotaRules rules = QuotaRules.NONE;
  private volatile int maxConnectionRate = Integer.MAX_VALUE;

  /** Without any quota until {@link #use} is called. */
  public ClientQuotas(QuotaWindow window, QuotaWindow mutationWindow, long nowMs) {
    this.window = window;
    this.mutationWindow = mutationWindow;
    this.allConnections = new QuotaAccount(window, Integer.MAX_VALUE, nowMs);
  }

  /** For handlers and listeners outside a node. */
  public static ClientQuotas none() {
    return new ClientQuotas(QuotaWindow.DEFAULT, QuotaWindow.DEFAULT, 0);
  }

  /** Replaces the quotas. What clients have used so far counts against the new limits. */
  public void use(QuotaRules next) {
    rules = next;
  }

  /** Sets {@code max.connection.creation.rate}. */
  public void limitConnections(int perSecond) {
    maxConnectionRate = perSecond;
  }

  /** Whether any client has a quota of this kind. */
  public boolean has(QuotaKind kind) {
    return rules.has(kind);
  }

  @Override
  public int muteMs(RequestCost cost, long nowMs) {
    if (rules.isEmpty() || NEVER_THROTTLED.contains(cost.api())) {
      return 0;
    }
    String user = cost.principal().name();
    String client = cost.clientId();
    int forBytes = 0;
    if (cost.api() == ApiKey.PRODUCE) {
      forBytes =
          book(QuotaKind.PRODUCE, user, client, cost.requestBytes(), nowMs, QuotaAccount::add);
    } else if (cost.api() == ApiKey.FETCH || cost.api() == ApiKey.SHARE_FETCH) {
      forBytes =
          book(QuotaKind.FETCH, user, client, cost.responseBytes(), nowMs, QuotaAccount::add);
    }
    if (cost.responseBytes() == 0) {
      return forBytes;
    }
    double percent = cost.processorNanos() / NANOS_PER_PERCENT;
    return Math.max(
        forBytes, book(QuotaKind.REQUEST, user, client, percent, nowMs, QuotaAccount::add));
  }

  /** The most bytes of records that a fetch should read: more would always be throttled. */
  public int maxFetchBytes(Principal principal, String clientId) {
    if (!rules.has(QuotaKind.FETCH)) {
      return Integer.MAX_VALUE;
    }
    double seconds = Math.max(window.shortestMs(), window.sampleMs()) / 1_000.0;
    return rules
        .find(QuotaKind.FETCH, principal.name(), clientId)
        .map(rule -> (int) (rule.limit() * seconds))
        .orElse(Integer.MAX_VALUE);
  }

  /**
   * The throttle time of a fetch that has read these bytes. If there is one, the response must be
   * empty. The bytes are counted when they are sent.
   */
  public int fetchThrottleMs(Principal principal, String clientId, long bytes, long nowMs) {
    String user = principal.name();
    return Math.max(
        book(QuotaKind.FETCH, user, clientId, (double) bytes, nowMs, QuotaAccount::probe),
        book(QuotaKind.REQUEST, user, clientId, 0, nowMs, QuotaAccount::probe));
  }

  /** Counts created or deleted partitions, or returns the throttle time and counts nothing. */
  public int mutateIfAllowed(Principal principal, String clientId, int partitions, long nowMs) {
    String user = principal.name();
    return book(
        QuotaKind.MUTATION, user, clientId, partitions, nowMs, QuotaAccount::spendIfAllowed);
  }

  /** Counts created or deleted partitions, also above the quota; returns the throttle time. */
  public int mutate(Principal principal, String clientId, int partitions, long nowMs) {
    return book(
        QuotaKind.MUTATION, principal.name(), clientId, partitions, nowMs, QuotaAccount::spend);
  }

  /** Time until a client may create or delete partitions again. */
  public int mutationThrottleMs(Principal principal, String clientId, long nowMs) {
    String user = principal.name();
    long throttleMs =
        rules
            .find(QuotaKind.MUTATION, user, clientId)
            .map(
                rule ->
                    account(QuotaKind.MUTATION, rule, user, clientId, nowMs)
                        .spend(0, rule.limit(), nowMs))
            .orElse(0L);
    return (int) Math.min(throttleMs, Integer.MAX_VALUE);
  }

  /** Takes back partitions that were counted and not changed. */
  public void refund(Principal principal, String clientId, int partitions, long nowMs) {
    Booking back =
        (account, amount, limit, now) -> {
          account.spend(-amount, limit, now);
          return 0;
        };
    book(QuotaKind.MUTATION, principal.name(), clientId, partitions, nowMs, back);
  }

  /** Counts a new connection; returns how long its listener has to wait before it is served. */
  public int acceptPauseMs(long nowMs) {
    int limit = maxConnectionRate;
    return limit == Integer.MAX_VALUE
        ? 0
        : counted(QuotaKind.CONNECTION, allConnections.add(1, limit, nowMs));
  }

  /** Counts a new connection of an address, or returns after what time it is to be closed. */
  public int refusalDelayMs(InetAddress address, long nowMs) {
    if (!rules.has(QuotaKind.CONNECTION)) {
      return 0;
    }
    String ip = QuotaRules.canonical(address);
    return book(QuotaKind.CONNECTION, ip, "", 1, nowMs, QuotaAccount::addIfAllowed);
  }

  private int book(
      QuotaKind kind, String user, String clientId, double amount, long nowMs, Booking booking) {
    Rule rule = rules.find(kind, user, clientId).orElse(null);
    if (rule == null) {
      return 0;
    }
    QuotaAccount account = account(kind, rule, user, clientId, nowMs);
    return counted(kind, booking.throttleMs(account, amount, rule.limit(), nowMs));
  }

  /** Limits a throttle time as Kafka does, and adds it to the metrics. */
  private int counted(QuotaKind kind, long throttleMs) {
    if (throttleMs == 0) {
      return 0;
    }
    boolean oneSampleAtMost = kind == QuotaKind.REQUEST || kind == QuotaKind.CONNECTION;
    long wantedMs = oneSampleAtMost ? Math.min(throttleMs, window.sampleMs()) : throttleMs;
    int limitedMs = (int) Math.min(wantedMs, Integer.MAX_VALUE);
    throttled.merge(
        kind,
        new Throttled(kind, 1, limitedMs),
        (sum, one) -> new Throttled(kind, sum.count() + 1, sum.totalMs() + one.totalMs()));
    return limitedMs;
  }

  private QuotaAccount account(
      QuotaKind kind, Rule rule, String user, String clientId, long nowMs) {
    Owner owner =
        new Owner(
            kind,
            rule.byUser() ? shortened(user) : null,
            rule.byClientId() ? shortened(clientId) : null,
            null);
    QuotaAccount known = accounts.get(owner);
    if (known != null) {
      return known;
    }
    return accounts.computeIfAbsent(
        accounts.size() < MAX_ACCOUNTS ? owner : new Owner(kind, OTHERS, OTHERS, rule.entity()),
        first ->
            new QuotaAccount(
                kind == QuotaKind.MUTATION ? mutationWindow : window, rule.limit(), nowMs));
  }

  /** A client id may have 32 kB. */
  private static String shortened(String name) {
    String shown = ClientName.shown(name);
    return shown.equals(name) ? name : shown + Integer.toHexString(name.hashCode());
  }

  /** Frees the memory of clients that have used nothing for a whole window. */
  public void forgetIdle(long nowMs) {
    accounts.values().removeIf(account -> account.isIdle(nowMs));
  }

  public Measures measure(MeasureQuotas question, long nowMs) {
    List<Throttled> totals =
        Arrays.stream(QuotaKind.values())
            .map(kind -> throttled.getOrDefault(kind, new Throttled(kind, 0, 0)))
            .toList();
    List<Use> busiest =
        accounts.entrySet().stream()
            .map(entry -> use(entry.getKey(), entry.getValue().usedRatio(nowMs)))
            .sorted(Comparator.comparingDouble(Use::ratio).reversed())
            .limit(question.most())
            .toList();
    return new Measures(totals, accounts.size(), busiest);
  }

  private static Use use(Owner owner, double ratio) {
    return new Use(
        owner.kind(),
        owner.user() == null ? "" : owner.user(),
        owner.clientId() == null ? "" : owner.clientId(),
        ratio);
  }
}
