package io.gofka.tools.aside;

import io.gofka.client.GofkaException;
import io.gofka.protocol.message.ReadSetAsideRequest;
import io.gofka.protocol.message.ReadSetAsideResponse;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A page of a set-aside folder, with the request that has read it. */
record BatchPage(ReadSetAsideRequest request, ReadSetAsideResponse answer) {
  /** Identifies a batch. Its offset doesn't, because no checksum covers offsets. */
  record BatchPlace(String file, long position) {}

  BatchPlace placeOf(RecordBatch batch) {
    return new BatchPlace(
        request.file(), (long) request.position() + batch.start() - answer.batches().readerIndex());
  }

  /**
   * @throws GofkaException.BadData if the page was damaged after the broker's check
   */
  List<RecordBatch> batches() {
    ByteBuf bytes = answer.batches();
    List<RecordBatch> batches = new ArrayList<>();
    int at = bytes.readerIndex();
    while (at < bytes.writerIndex()) {
      var batch = new RecordBatch(bytes, at);
      int left = bytes.writerIndex() - at;
      if (left < RecordBatch.HEADER_BYTES
          || batch.sizeInBytes() < RecordBatch.HEADER_BYTES
          || batch.sizeInBytes() > left
          || !batch.crcMatches()) {
        throw new GofkaException.BadData(
            "the broker's answer has a damaged batch; try again", null);
      }
      batches.add(batch);
      at += batch.sizeInBytes();
    }
    return batches;
  }

  Optional<String> damage() {
    return Optional.ofNullable(answer.damage());
  }

  Optional<ReadSetAsideRequest> next() {
    return Optional.ofNullable(answer.nextFile())
        .map(
            file ->
                new ReadSetAsideRequest()
                    .directory(request.directory())
                    .folder(request.folder())
                    .file(file)
                    .position(answer.nextPosition())
                    .offset(answer.nextOffset()));
  }
}
