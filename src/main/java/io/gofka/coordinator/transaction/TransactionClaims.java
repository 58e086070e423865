package io.gofka.coordinator.transaction;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.runtime.Step;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.ClaimTransactions.Claim;
import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides the answers to {@link ClaimTransactions}. Part of {@link TransactionCoordinator}. */
final class TransactionClaims {
  /** Stores the decision to abort, and has its markers written. */
  interface Abort {
    void decide(Step<TransactionRecord> step, String id, TransactionMetadata aborting);
  }

  private final CoordinatorHost host;
  private final TransactionalIds ids;
  private final Abort abort;
  private final LatestCommits commits = new LatestCommits();

  TransactionClaims(CoordinatorHost host, TransactionalIds ids, Abort abort) {
    this.host = host;
    this.ids = ids;
    this.abort = abort;
  }

  void replay(TransactionRecord record) {
    record.value().ifPresent(commits::onStored);
  }

  /** The answer must wait until all records are committed. */
  List<Claim> decide(Step<TransactionRecord> step, ClaimTransactions asked) {
    boolean fences = asked.mode() == ClaimTransactions.Mode.FENCE;
    Map<Long, String> owners = owners(asked.writers(), fences ? ids.all() : ids.open());
    List<Claim> claims = new ArrayList<>();
    for (Writer writer : asked.writers()) {
      Optional<String> id = Optional.ofNullable(owners.get(writer.producer().producerId()));
      Claim claim = claim(writer, id.flatMap(ids::get));
      claims.add(
          claim == Claim.NONE && fences && id.isPresent() ? fence(step, id.get(), writer) : claim);
    }
    return claims;
  }

  /** The transactional ids of the writers' producer ids. */
  private Map<Long, String> owners(List<Writer> writers, Set<String> candidates) {
    Set<Long> wanted =
        writers.stream().map(writer -> writer.producer().producerId()).collect(Collectors.toSet());
    Map<Long, String> owners = new HashMap<>();
    for (String id : candidates) {
      long producerId = ids.get(id).orElseThrow().producer().producerId();
      if (wanted.contains(producerId)) {
        owners.put(producerId, id);
      }
    }
    return owners;
  }

  private Claim claim(Writer writer, Optional<TransactionMetadata> known) {
    if (!isLeader(writer)) {
      return Claim.UNSURE; // A former leader doesn't see the marker that its successor has got.
    }
    var partition = writer.partition().topicPartition();
    if (known.filter(metadata -> metadata.owns(writer.producer(), partition)).isPresent()) {
      return Claim.OWNED;
    }
    return commits.contains(writer.producer(), partition) ? Claim.COMMITTED : Claim.NONE;
  }

  private boolean isLeader(Writer writer) {
    TopicIdPartition id = writer.partition();
    return host.image()
        .topic(id.topicId())
        .filter(topic -> id.partition() >= 0 && id.partition() < topic.partitions().size())
        .filter(
            topic -> topic.partitions().get(id.partition()).leaderEpoch() == writer.leaderEpoch())
        .isPresent();
  }

  private Claim fence(Step<TransactionRecord> step, String id, Writer writer) {
    TransactionMetadata metadata = ids.get(id).orElseThrow();
    ProducerIdAndEpoch producer = writer.producer();
    if (metadata.producer().epoch() > producer.epoch()) {
      return Claim.NONE;
    }
    if (metadata.state().isEnding() || producer.epoch() > TransactionMetadata.LAST_EPOCH) {
      return Claim.UNSURE;
    }
    step.warn(
        "The producer of %s is fenced: %s has seen more of %s than its coordinator remembers"
            .formatted(id, writer.partition(), producer));
    abort.decide(step, id, metadata.fencingUpTo(producer.epoch(), step.timestampMs()));
    return Claim.NONE;
  }
}
