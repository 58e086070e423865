package io.gofka.broker.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The rules of KIP-714. */
class PushingClientsTest {
  private static final ClientTraits APP = client(1, "app");

  private final PushingClients clients = new PushingClients(100);

  private static ClientTraits client(int instance, String id) {
    return new ClientTraits(
        new UUID(1, instance), Principal.ANONYMOUS, id, "java", "4.3", "127.0.0.1", 5);
  }

  private static Subscription subscription(String metrics, int intervalMs, String match) {
    return new Subscription(
        Map.of("metrics", metrics, "interval.ms", Integer.toString(intervalMs), "match", match));
  }

  private void subscribe(Subscription... subscriptions) {
    clients.onSubscriptions(Arrays.asList(subscriptions));
  }

  private static MetricsPush push(int subscriptionId, boolean last, int codec, int bytes) {
    return new MetricsPush(APP, subscriptionId, last, codec, ByteBuffer.allocate(bytes));
  }

  private static void assertRefused(ErrorCode error, Executable request) {
    assertEquals(error, assertThrows(ApiException.class, request).errorCode());
  }

  @Test
  void matchingSubscriptionsAreCombinedAndOtherClientsAreNotKept() {
    subscribe(
        subscription("b, a", 2_000, "client_id=ap.*, client_software_name=java"),
        subscription("c", 1_000, "client_id=app"),
        subscription("*", 500, "client_id=ap"));
    assertEquals(new RequestedMetrics(List.of("a", "b", "c"), 1_000), clients.onAsked(APP, 0));
    assertEquals(new RequestedMetrics(List.of("*"), 500), clients.onAsked(client(2, "ap"), 0));
    assertEquals(RequestedMetrics.NOTHING, clients.onAsked(client(3, "other"), 0));
    assertEquals(2, clients.pushed().clients().size());
  }

  @Test
  void onlyTheFirstAndTheLastPushMayBeEarly() {
    subscribe(subscription("*", 1_000, ""));
    int id = clients.onAsked(APP, 0).subscriptionId();
    assertRefused(ErrorCode.THROTTLING_QUOTA_EXCEEDED, () -> clients.onAsked(APP, 1));
    clients.onPush(push(id, false, 0, 1), 500);
    assertRefused(
        ErrorCode.THROTTLING_QUOTA_EXCEEDED, () -> clients.onPush(push(id, false, 0, 1), 1_499));
    clients.onPush(push(id, false, 0, 1), 1_500);
    clients.onPush(push(id, true, 0, 1), 1_501);
    assertRefused(ErrorCode.INVALID_REQUEST, () -> clients.onPush(push(id, true, 0, 1), 9_000));
  }

  @Test
  void clientMayAskAtOnceAfterAnErrorThatTellsItTo() {
    subscribe(subscription("*", 1_000, ""));
    int old = clients.onAsked(APP, 0).subscriptionId();
    subscribe(subscription("a", 1_000, ""));
    assertRefused(
        ErrorCode.UNKNOWN_SUBSCRIPTION_ID, () -> clients.onPush(push(old, false, 0, 1), 1));
    int id = clients.onAsked(APP, 2).subscriptionId();
    assertRefused(
        ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, () -> clients.onPush(push(id, false, 9, 1), 3));
    clients.onAsked(APP, 4);
    assertRefused(ErrorCode.TELEMETRY_TOO_LARGE, () -> clients.onPush(push(id, false, 0, 101), 5));
  }

  @Test
  void instanceIdBelongsToItsFirstUser() {
    subscribe(subscription("*", 1_000, ""));
    clients.onAsked(APP, 0);
    var other = new ClientTraits(APP.instanceId(), Principal.parse("User:bob"), "", "", "", "", 1);
    assertRefused(ErrorCode.INVALID_REQUEST, () -> clients.onAsked(other, 5_000));
  }

  @Test
  void clientsAndSeriesAreBoundedAndSilentClientsMakeRoom() {
    subscribe(subscription("*", 1_000, ""));
    var read = new OtlpMetrics.Read(Collections.nCopies(11, new Series("a", Map.of(), true, 1)), 0);
    for (int i = 0; i < PushingClients.MAX_CLIENTS; i++) {
      clients.onAsked(client(i, "app"), 0);
      clients.onRead(client(i, "app").instanceId(), read);
    }
    ClientTraits late = client(-1, "late");
    assertEquals(RequestedMetrics.NOTHING, clients.onAsked(late, 0));
    assertEquals(
        11 * PushingClients.MAX_CLIENTS - PushingClients.MAX_SERIES,
        clients.pushed().droppedSeries());

    clients.onTick(PushingClients.MIN_RETENTION_MS);
    clients.onAsked(late, PushingClients.MIN_RETENTION_MS);
    clients.onRead(late.instanceId(), read);
    assertEquals(List.of(new ListPushed.Client(late, read.series())), clients.pushed().clients());
  }
}
