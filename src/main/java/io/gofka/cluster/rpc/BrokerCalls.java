package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.BrokerCall.Timeout;
import io.gofka.cluster.rpc.replica.CopyForms;
import io.gofka.cluster.rpc.replica.LeaderEpochForms;
import io.gofka.cluster.rpc.schema.SchemaForms;
import io.gofka.cluster.rpc.share.DeadLetterForms;
import io.gofka.cluster.rpc.share.EndOffsetForms;
import io.gofka.cluster.rpc.share.ShareStateForms;
import io.gofka.cluster.rpc.transaction.TransactionForms;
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
  static final List<BrokerCall<?, ?, ?, ?>> ALL =
      List.of(
          new BrokerCall<>(
              ReplicaAddresses.FIND_LEADER_EPOCHS,
              NodeMethods.LEADER_EPOCHS,
              // A client's request waits meanwhile. A running broker answers within milliseconds.
              Timeout.inAll(2_000),
              new LeaderEpochForms()),
          new BrokerCall<>(
              LogAddresses.LOG_COPY_BATCHES,
              NodeMethods.COPY_BATCHES,
              // The broker reads from its disk. The repair has other replicas to ask.
              Timeout.inAll(8_000),
              new CopyForms()),
          new BrokerCall<>(
              TransactionAddresses.TRANSACTION_PARTITIONS,
              NodeMethods.TRANSACTION_PARTITIONS,
              // A producer's request waits meanwhile. The coordinator gives up after five seconds.
              Timeout.onceConnected(8_000),
              new TransactionForms.Partitions()),
          new BrokerCall<>(
              TransactionAddresses.TRANSACTION_WRITE_MARKERS,
              NodeMethods.WRITE_MARKERS,
              // A partition waits up to 30 seconds for its replicas.
              Timeout.onceConnected(35_000),
              new TransactionForms.Markers()),
          new BrokerCall<>(
              TransactionAddresses.TRANSACTION_CLAIM,
              NodeMethods.CLAIM_TRANSACTIONS,
              // The coordinator gives up after five seconds.
              Timeout.onceConnected(8_000),
              new TransactionForms.Claims()),
          new BrokerCall<>(
              ShareStateAddresses.SHARE_STATE_HERE,
              NodeMethods.SHARE_STATE,
              // By default, the coordinator gives up after five seconds.
              Timeout.onceConnected(8_000),
              new ShareStateForms()),
          new BrokerCall<>(
              GroupAddresses.END_OFFSETS_HERE,
              NodeMethods.END_OFFSETS,
              // Less than an administrator's request may wait in the group coordinator.
              Timeout.inAll(2_000),
              new EndOffsetForms()),
          new BrokerCall<>(
              ShareAddresses.DEAD_LETTERS_APPEND,
              NodeMethods.DEAD_LETTERS,
              // The partition waits up to ten seconds for its replicas.
              Timeout.onceConnected(15_000),
              new DeadLetterForms()),
          new BrokerCall<>(
              SchemaAddresses.SCHEMAS_EXCHANGE,
              NodeMethods.SCHEMAS,
              // The registry gives up after five seconds.
              Timeout.onceConnected(8_000),
              new SchemaForms.Exchanges()),
          new BrokerCall<>(
              SchemaAddresses.SCHEMAS_KNOWN_IDS,
              NodeMethods.SCHEMA_IDS,
              // A registration waits meanwhile. A running broker answers within milliseconds.
              Timeout.inAll(2_000),
              new SchemaForms.KnownIds()));

  private BrokerCalls() {}
}
