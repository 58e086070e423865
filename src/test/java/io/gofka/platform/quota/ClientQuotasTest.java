package io.gofka.platform.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Principal;
import io.gofka.protocol.ApiKey;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the default window, a first burst may be what the quota allows in 10 seconds. */
class ClientQuotasTest {
  private static final Principal ANN = new Principal("User", "ann");

  private final ClientQuotas quotas = ClientQuotas.none();
  private final Map<Map<String, Optional<String>>, Map<String, Double>> set = new HashMap<>();

  /** For an entity like "user=ann client-id", where a type without a name is its default. */
  private void set(String entity, QuotaKind kind, double limit) {
    Map<String, Optional<String>> names = new HashMap<>();
    for (String part : entity.split(" ", -1)) {
      String[] sides = part.split("=", -1);
      names.put(sides[0], sides.length == 1 ? Optional.empty() : Optional.of(sides[1]));
    }
    set.computeIfAbsent(names, first -> new HashMap<>()).put(kind.key(), limit);
    quotas.use(new QuotaRules(set));
  }

  private int produce(String user, String clientId, int bytes) {
    Principal principal = new Principal("User", user);
    return quotas.muteMs(new RequestCost(principal, clientId, ApiKey.PRODUCE, bytes, 50, 0), 0);
  }

  private int accounts() {
    return quotas.measure(new MeasureQuotas(1), 0).accounts();
  }

  @Test
  void eachLevelTakesPrecedenceOverThoseBeforeIt() {
    int limit = 0;
    for (String entity :
        List.of(
            "client-id",
            "client-id=app",
            "user",
            "user client-id",
            "user client-id=app",
            "user=ann",
            "user=ann client-id",
            "user=ann client-id=app")) {
      set(entity, QuotaKind.FETCH, ++limit);
      assertEquals(10 * limit, quotas.maxFetchBytes(ANN, "app"), entity);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "user, ann, other, 2000",
    "user, bob, app, 0",
    "client-id, bob, app, 2000",
    "client-id, ann, other, 0",
    "user client-id, ann, app, 2000",
    "user client-id, ann, other, 0",
    "user client-id, bob, app, 0"
  })
  void quotaIsSharedByTheNamesThatItIsSetFor(String entity, String user, String id, int muteMs) {
    set(entity, QuotaKind.PRODUCE, 100);
    assertEquals(0, produce("ann", "app", 600));
    assertEquals(muteMs, produce(user, id, 600));
  }

  @Test
  void clientWithoutQuotaTakesNoMemory() {
    set("user=bob", QuotaKind.PRODUCE, 1);
    assertEquals(0, produce("ann", "app", 1_000_000));
    assertEquals(0, accounts());
  }

  @Test
  void clientsAboveTheBoundShareOneAccountUntilOthersAreIdle() {
    set("client-id", QuotaKind.PRODUCE, 100);
    for (int client = 0; client < ClientQuotas.MAX_ACCOUNTS; client++) {
      produce("ann", "app-" + client, 1);
    }
    assertEquals(0, produce("ann", "late", 600));
    assertEquals(2_000, produce("ann", "later", 600));
    quotas.forgetIdle(10_999);
    assertEquals(ClientQuotas.MAX_ACCOUNTS + 1, accounts());
    quotas.forgetIdle(11_000);
    assertEquals(0, accounts());
  }

  @Test
  void requestTimeIsThrottledForOneSampleAtMostAndNotForLogins() {
    set("user", QuotaKind.REQUEST, 1);
    assertEquals(0, muteAfter(ApiKey.SASL_AUTHENTICATE, 1_000));
    assertEquals(500, muteAfter(ApiKey.METADATA, 105));
    assertEquals(1_000, muteAfter(ApiKey.METADATA, 900));
  }

  private int muteAfter(ApiKey api, long busyMs) {
    return quotas.muteMs(new RequestCost(ANN, "app", api, 10, 10, busyMs * 1_000_000), 0);
  }

  @Test
  void throttledFetchIsNotCountedAndAHugeBatchIsNotHeldBackForever() {
    set("user", QuotaKind.FETCH, 100);
    assertEquals(500, quotas.fetchThrottleMs(ANN, "app", 1_050, 0));
    assertEquals(0, quotas.fetchThrottleMs(ANN, "app", 1_000, 0));
    assertEquals(0, quotas.fetchThrottleMs(ANN, "app", 5_000, 0));
    quotas.muteMs(new RequestCost(ANN, "app", ApiKey.FETCH, 10, 5_000, 0), 0);
    assertEquals(40_000, quotas.fetchThrottleMs(ANN, "app", 5_000, 0));
  }

  @Test
  void shareFetchCountsForTheConsumerByteRate() {
    set("user", QuotaKind.FETCH, 100);
    assertEquals(
        40_000, quotas.muteMs(new RequestCost(ANN, "app", ApiKey.SHARE_FETCH, 10, 5_000, 0), 0));
  }

  @Test
  void mutationOfAnySizePassesUntilTheCreditIsNegative() {
    set("user", QuotaKind.MUTATION, 1);
    assertEquals(0, quotas.mutateIfAllowed(ANN, "app", 111, 0));
    quotas.forgetIdle(50_000);
    assertEquals(50_000, quotas.mutateIfAllowed(ANN, "app", 1, 50_000));
    assertEquals(51_000, quotas.mutate(ANN, "app", 1, 50_000));
    quotas.refund(ANN, "app", 51, 50_000);
    assertEquals(0, quotas.mutationThrottleMs(ANN, "app", 50_000));
  }

  @Test
  void addressHasItsQuotaInAnySpellingAndRefusedConnectionsAreNotCounted() throws Exception {
    set("ip=0:0:0:0:0:0:0:1", QuotaKind.CONNECTION, 2);
    InetAddress address =
        InetAddress.getByAddress(NetUtil.createByteArrayFromIpAddressString("::1"));
    for (int connection = 0; connection < 20; connection++) {
      assertEquals(0, quotas.refusalDelayMs(address, 0));
    }
    assertEquals(500, quotas.refusalDelayMs(address, 0));
    assertEquals(500, quotas.refusalDelayMs(address, 0));
    assertEquals(0, quotas.refusalDelayMs(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0));
  }
}
