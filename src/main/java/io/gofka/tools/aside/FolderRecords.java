package io.gofka.tools.aside;

import io.gofka.client.Codec;
import io.gofka.client.KafkaRecord;
import io.gofka.client.fetch.BatchRecords;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedRecord;
import io.gofka.protocol.message.ReadSetAsideRequest;
import io.gofka.protocol.message.ReadSetAsideResponse;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Function;

/** Reads the records of a set-aside folder in their order, in bounded memory. Blocks. */
public final class FolderRecords {
  /** Gets what the folder has. */
  public interface Visitor {
    void onRecord(KafkaRecord<byte[], byte[]> record, Outcome outcome) throws IOException;

    /** The reading goes on after the damage. */
    void onDamage(String sentence);
  }

  private final BrokerFolder folder;
  private final Function<ReadSetAsideRequest, BatchPage> pages;
  private final MarkerLookahead markers;
  private final Visitor visitor;

  /**
   * @param broker waits for the answer of the folder's broker
   */
  public FolderRecords(
      BrokerFolder folder,
      Function<ReadSetAsideRequest, ReadSetAsideResponse> broker,
      Visitor visitor) {
    this.folder = folder;
    this.pages = request -> new BatchPage(request, broker.apply(request));
    this.markers = new MarkerLookahead(pages);
    this.visitor = visitor;
  }

  /**
   * @throws IOException of the visitor
   */
  public void read(long fromOffset, long endOffset) throws IOException {
    long from = Math.max(fromOffset, folder.listed().startOffset());
    Optional<ReadSetAsideRequest> next =
        Optional.of(
            new ReadSetAsideRequest()
                .directory(folder.listed().directory())
                .folder(folder.listed().folder()));
    while (next.isPresent()) {
      BatchPage page = pages.apply(next.get());
      for (RecordBatch batch : page.batches()) {
        if (!batch.isControl()
            && batch.recordsCount() > 0
            && batch.nextOffset() > from
            && batch.baseOffset() < endOffset) {
          visit(batch, markers.outcomeOf(page, batch), from, endOffset);
        }
      }
      page.damage().ifPresent(visitor::onDamage);
      // A single high offset may be damage.
      next = page.next().filter(it -> Math.min(page.request().offset(), it.offset()) < endOffset);
    }
  }

  private void visit(RecordBatch batch, Outcome outcome, long from, long end) throws IOException {
    try (var records = new BatchRecords(folder.partition(), batch)) {
      for (StoredRecord next = records.next(from);
          next != null && next.offset() < end;
          next = records.next(from)) {
        deliver(next, outcome);
      }
    } catch (IOException invalid) {
      visitor.onDamage(
          "The batch of the offsets %s to %s is invalid: %s."
              .formatted(batch.baseOffset(), batch.lastOffset(), invalid.getMessage()));
    } catch (UncheckedIOException ofVisitor) {
      throw ofVisitor.getCause();
    }
  }

  /** The visitor's failure must not look like damage. */
  private void deliver(StoredRecord record, Outcome outcome) {
    try {
      visitor.onRecord(new TypedRecord<>(record, Codec.bytes(), Codec.bytes()), outcome);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
