package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.BrokerCall.Since;
import io.gofka.cluster.rpc.BrokerCall.Timeout;
import io.gofka.cluster.rpc.replica.CopyForms;
import io.gofka.cluster.rpc.replica.LeaderEpochForms;
import io.gofka.cluster.rpc.schema.SchemaForms;
import io.gofka.cluster.rpc.share.DeadLetterForms;
import io.gofka.cluster.rpc.share.EndOffsetForms;
import io.gofka.cluster.rpc.share.ShareStateForms;
import io.gofka.cluster.rpc.transaction.TransactionForms;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.schema.SchemaAddresses;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.replica.ReplicaAddresses;
import java.util.List;

/** Everything that one broker can ask another, besides replication. */
final class BrokerCalls {
  private static final Since SHARE_GROUPS =
      new Since(Limits.SHARE_STATE_VERSION, "the broker runs a release without share groups");
  private static final Since ORPHANS =
      new Since(
          Limits.CLAIMS_VERSION,
          "the broker runs a release that can't be asked about orphaned transactions");

  private static final Since SCHEMAS =
      new Since(
          Limits.SCHEMAS_VERSION,
          ErrorCode.UNSUPPORTED_VERSION,
          "its leader runs a release without a schema registry");

  static final List<BrokerCall<?, ?, ?, ?>> ALL =
      List.of(
          new BrokerCall<>(
              ReplicaAddresses.FIND_LEADER_EPOCHS,
              NodeMethods.LEADER_EPOCHS,
              // Brokers of an older release refuse the call, which counts as no answer.
              Since.UNCHECKED,
              // A client's request waits meanwhile. A running broker answers within milliseconds.
              Timeout.inAll(2_000),
              new LeaderEpochForms()),
          new BrokerCall<>(
              LogAddresses.LOG_COPY_BATCHES,
              NodeMethods.COPY_BATCHES,
              new Since(
                  Limits.REPAIR_VERSION,
                  ErrorCode.UNSUPPORTED_VERSION,
                  "the broker runs a release without repairs"),
              // The broker reads from its disk. The repair has other replicas to ask.
              Timeout.inAll(8_000),
              new CopyForms()),
          new BrokerCall<>(
              TransactionAddresses.TRANSACTION_PARTITIONS,
              NodeMethods.TRANSACTION_PARTITIONS,
              // Only brokers that have this call and the next can join a cluster with transactions.
              Since.UNCHECKED,
              // A producer's request waits meanwhile. The coordinator gives up after five seconds.
              Timeout.onceConnected(8_000),
              new TransactionForms.Partitions()),
          new BrokerCall<>(
              TransactionAddresses.TRANSACTION_WRITE_MARKERS,
              NodeMethods.WRITE_MARKERS,
              Since.UNCHECKED,
              // A partition waits up to 30 seconds for its replicas.
              Timeout.onceConnected(35_000),
              new TransactionForms.Markers()),
          new BrokerCall<>(
              TransactionAddresses.TRANSACTION_CLAIM,
              NodeMethods.CLAIM_TRANSACTIONS,
              ORPHANS,
              // The coordinator gives up after five seconds.
              Timeout.onceConnected(8_000),
              new TransactionForms.Claims()),
          new BrokerCall<>(
              ShareStateAddresses.SHARE_STATE_HERE,
              NodeMethods.SHARE_STATE,
              SHARE_GROUPS,
              // By default, the coordinator gives up after five seconds.
              Timeout.onceConnected(8_000),
              new ShareStateForms()),
          new BrokerCall<>(
              GroupAddresses.END_OFFSETS_HERE,
              NodeMethods.END_OFFSETS,
              SHARE_GROUPS,
              // Less than an administrator's request may wait in the group coordinator.
              Timeout.inAll(2_000),
              new EndOffsetForms()),
          new BrokerCall<>(
              ShareAddresses.DEAD_LETTERS_APPEND,
              NodeMethods.DEAD_LETTERS,
              SHARE_GROUPS,
              // The partition waits up to ten seconds for its replicas.
              Timeout.onceConnected(15_000),
              new DeadLetterForms()),
          new BrokerCall<>(
              SchemaAddresses.SCHEMAS_EXCHANGE,
              NodeMethods.SCHEMAS,
              SCHEMAS,
              // The registry gives up after five seconds.
              Timeout.onceConnected(8_000),
              new SchemaForms.Exchanges()),
          new BrokerCall<>(
              SchemaAddresses.SCHEMAS_KNOWN_IDS,
              NodeMethods.SCHEMA_IDS,
              SCHEMAS,
              // A registration waits meanwhile. A running broker answers within milliseconds.
              Timeout.inAll(2_000),
              new SchemaForms.KnownIds()));

  private BrokerCalls() {}
}
