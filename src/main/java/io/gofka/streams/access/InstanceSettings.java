package io.gofka.streams.access;

import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.FetchSettings;
import io.gofka.client.group.GroupProtocol;
import io.gofka.client.group.GroupSettings;
import io.gofka.client.send.SendSettings;
import io.gofka.client.transaction.TransactionSettings;

/** The client's settings, with the defaults of Streams where the user has set nothing. */
record InstanceSettings(ClientParts client) {
  private static final int SESSION_TIMEOUT_MS = 10_000;
  private static final int HEARTBEAT_MS = 1_000;
  private static final int TRANSACTION_TIMEOUT_MS = 10_000;

  /** A transaction has all its records at once, so large batches cost no time. */
  private static final int BATCH_BYTES = 256 * 1024;

  /** Time goes on by empty answers, and a join needs an answer to a fetch of the last second. */
  private static final int MAX_FETCH_WAIT_MS = 500;

  /** A session that the user hasn't set has room for so many heartbeats. */
  private static final long HEARTBEATS_PER_SESSION = 3;

  GroupSettings group() {
    GroupSettings given = client.groups();
    int heartbeatMs = or("heartbeat.interval.ms", given.heartbeatIntervalMs(), HEARTBEAT_MS);
    int sessionMs = (int) Math.max(SESSION_TIMEOUT_MS, HEARTBEATS_PER_SESSION * heartbeatMs);
    return new GroupSettings(
        or("session.timeout.ms", given.sessionTimeoutMs(), sessionMs),
        heartbeatMs,
        given.rebalanceTimeoutMs(),
        GroupProtocol.CLASSIC);
  }

  TransactionSettings transactions() {
    return new TransactionSettings(
        or("transaction.timeout.ms", client.transactions().timeoutMs(), TRANSACTION_TIMEOUT_MS));
  }

  /** Without linger. */
  SendSettings sending() {
    SendSettings given = client.sending();
    return new SendSettings(
        0,
        or("batch.size", given.batchBytes(), BATCH_BYTES),
        given.bufferBytes(),
        given.maxRequestBytes(),
        given.deliveryTimeoutMs(),
        given.compression());
  }

  /** Without a rack: a follower that has fallen behind would make its partition look idle. */
  FetchSettings fetching() {
    FetchSettings given = client.fetching();
    return new FetchSettings(
        given.minBytes(),
        given.maxBytes(),
        Math.min(given.maxWaitMs(), MAX_FETCH_WAIT_MS),
        given.maxPartitionBytes(),
        true,
        "");
  }

  private int or(String property, int given, int byDefault) {
    return client.given().contains(property) ? given : byDefault;
  }
}
