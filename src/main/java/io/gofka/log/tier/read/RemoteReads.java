package io.gofka.log.tier.read;

import io.gofka.common.ApiException;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadRemote.Part;
import io.gofka.log.message.ReadRemote.Result;
import io.gofka.log.message.ReadResult.AbortedTransaction;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceMeta.Chunk;
import io.gofka.log.tier.read.ChunkCache.Entry;
import io.gofka.log.tier.read.Download.Chunks;
import io.gofka.log.tier.read.Download.Meta;
import io.gofka.log.tier.read.Download.Pieces;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import io.gofka.platform.config.RemoteConfig;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves a broker's reads from the bucket through its cache. Confined to one thread, which never
 * waits for the bucket. Callbacks run once, possibly within the call. Failures are
 * KAFKA_STORAGE_ERROR, and the callers log them.
 *
 * <p>An eighth of the cache is for manifests and metas, so that a new leader can load its meta even
 * while consumers hold all chunks.
 */
public final class RemoteReads {
  /**
   * The longest wait of {@link #find} and {@link #lastMeta}; below the clients' default timeout.
   */
  static final long MAX_WAIT_MS = 20_000;

  /** A download that waits for space stays queued for this long after its reader has left. */
  private static final long WANTED_MS = 5_000;

  /**
   * The cache isn't told when a response releases its buffer, so waiting downloads poll for space.
   */
  private static final long LOOK_FOR_SPACE_MS = 10;

  private static final int GETS_AHEAD = 4;
  private static final int CHUNKS_OF_A_GET = 8;

  /** The limit of a response that is copied out of the cache, unless its only batch is larger. */
  private static final int MAX_COPIED_BYTES = 1 << 20;

  private final Bucket bucket;
  private final Supplier<RemoteConfig> config;
  private final Loop loop;
  private final ChunkCache indexes;
  private final ChunkCache chunks;
  private int running;
  private boolean willLookForSpace;
  private boolean closed;

  /**
   * @param config the current one
   */
  public RemoteReads(Bucket bucket, Supplier<RemoteConfig> config, Loop loop) {
    this.bucket = bucket;
    this.config = config;
    this.loop = loop;
    long cacheBytes = config.get().cacheBytes();
    this.indexes = new ChunkCache(cacheBytes / 8);
    this.chunks = new ChunkCache(cacheBytes - indexes.maxBytes());
  }

  public long usedBytes() {
    return indexes.usedBytes() + chunks.usedBytes();
  }

  public void close() {
    closed = true;
    chunks.clear();
  }

  /**
   * Returns the cached records of each part, and starts to download the missing records.
   *
   * <p>A client that doesn't read its socket holds the chunks of its response. So a response may
   * hold about a quarter of the cache, and all responses together half of it. Further responses get
   * a small copy of their records.
   */
  public List<Result> read(ReadRemote request) {
    List<Result> results = new ArrayList<>();
    int bytes = 0;
    long heldBytes = 0;
    long heldByOthers = chunks.heldBytes();
    for (Part part : request.parts()) {
      Result result = Result.NOT_YET;
      try {
        Entry entry = locate(part);
        entry.wantUntil(loop.nowMs() + WANTED_MS);
        if (loaded(entry).isPresent() && heldBytes < chunks.maxBytes() / 4) {
          boolean copies = heldByOthers + heldBytes >= chunks.maxBytes() / 2;
          int most = Math.min(request.maxBytes(), copies ? MAX_COPIED_BYTES : Integer.MAX_VALUE);
          result = serve(entry, part, most - bytes, bytes == 0, copies);
          bytes += result.records().readableBytes();
          heldBytes += result.records().isReadable() ? entry.loaded().orElseThrow().sizeBytes() : 0;
        }
      } catch (ApiException failed) {
        result = Result.failed(failed.getMessage());
      }
      results.add(result);
    }
    beginDownloads();
    return results;
  }

  /**
   * @param ended true as soon as one part has records or a failure; false after {@code
   *     remote.fetch.max.wait.ms}
   */
  public void await(ReadRemote request, Consumer<Boolean> ended) {
    Wait wait =
        new Wait(
            config.get().fetchMaxWaitMs(),
            failure -> ended.accept(true),
            () -> ended.accept(false));
    for (Part part : request.parts()) {
      wait.forEntry(() -> locate(part), entry -> wait.end(() -> ended.accept(true)));
    }
    beginDownloads();
  }

  public void find(FindRemote asked, Consumer<Optional<Found>> found, Consumer<Throwable> failed) {
    Wait wait = waitOrFail(asked.pointer(), Math.min(asked.maxWaitMs(), MAX_WAIT_MS), failed);
    new RemoteSearch(this, asked, wait, found).step();
    beginDownloads();
  }

  /** The meta of the last piece of a pointer whose end is above its start. */
  public void lastMeta(TierPointer pointer, Consumer<PieceMeta> found, Consumer<Throwable> failed) {
    Wait wait = waitOrFail(pointer, MAX_WAIT_MS, failed);
    wait.forEntry(
        () -> meta(pointer.endOffset() + pointer.manifest(), pointer, pointer.endOffset() - 1),
        entry -> {
          Meta last = use(entry, Meta.class);
          // Recovery would drop a snapshot that it can't read, and begin without producers.
          wait.work(
              () -> last.meta().producerState(last.piece().metaKey(), 0, new ProducerMemory(0)),
              producers -> {
                producers.release();
                wait.end(() -> found.accept(last.meta()));
              });
        });
    beginDownloads();
  }

  // ---- from an offset to its chunk

  /**
   * The cache's key for a partition: its topic id and its folder in the bucket. Under one key, an
   * offset always has the same record.
   */
  static String source(TopicIdPartition partition, TierPointer pointer) {
    String key = pointer.manifest();
    return partition.topicId() + key.substring(0, key.lastIndexOf('/') + 1);
  }

  /** The entry with the part's offset, or the manifest or meta that must be loaded before it. */
  Entry locate(Part part) {
    String source = source(part.partition(), part.pointer());
    Optional<Entry> known = chunks.find(source, part.offset(), loop.nowMs());
    if (known.isPresent()) {
      return known.get();
    }
    Entry meta = meta(source, part.pointer(), part.offset());
    return meta.loaded().isEmpty() ? meta : chunks.add(chunksAt(meta, part.offset(), 1));
  }

  /** The entry of the meta with this offset, or the manifest that must be loaded before it. */
  Entry meta(String source, TierPointer pointer, long offset) {
    Optional<Entry> known = indexes.find(source, offset, loop.nowMs());
    if (known.isPresent()) {
      return known.get();
    }
    Entry manifest = manifest(pointer);
    if (manifest.loaded().isEmpty()) {
      return manifest;
    }
    Piece piece = use(manifest, Pieces.class).from(offset, pointer).get(0);
    long size = Meta.sizeBytes(piece);
    Function<Bucket, Download> get = in -> new Meta(piece, TierObjects.meta(in, piece));
    return indexes.add(new Entry(source, piece.baseOffset(), piece.endOffset(), size, get));
  }

  Entry manifest(TierPointer pointer) {
    String key = pointer.manifest();
    return indexes
        .find(key, 0, loop.nowMs())
        .orElseGet(
            () ->
                indexes.add(
                    new Entry(key, 0, 1, TierObjects.FIRST_GET_BYTES, in -> Pieces.get(in, key))));
  }

  /** One GET: the chunk with the offset, and some of the next ones that the cache lacks. */
  private Entry chunksAt(Entry metaEntry, long offset, int maxCount) {
    Meta meta = use(metaEntry, Meta.class);
    List<Chunk> all = meta.meta().chunks();
    int first = meta.indexOf(offset);
    int end = first + 1;
    int length = all.get(first).sizeBytes();
    while (end < Math.min(all.size(), first + maxCount)
        && length + all.get(end).sizeBytes() <= chunks.maxBytes() / 8
        && chunks.find(metaEntry.source, meta.baseOffset(end), loop.nowMs()).isEmpty()) {
      length += all.get(end++).sizeBytes();
    }
    List<Chunk> some = List.copyOf(all.subList(first, end));
    long from = meta.baseOffset(first);
    long to = meta.baseOffset(end);
    var aborted =
        meta.meta().aborted().stream()
            .filter(one -> one.firstOffset() < to && one.lastOffset() >= from)
            .toList();
    ObjectKey key = meta.piece().key();
    long size = Chunks.sizeBytes(length, aborted);
    return new Entry(metaEntry.source, from, to, size, in -> Chunks.get(in, key, some, aborted));
  }

  /** The content of a loaded entry, which may be evicted afterwards. */
  <T extends Download> T use(Entry entry, Class<T> kind) {
    (kind == Chunks.class ? chunks : indexes).onServed(entry);
    return kind.cast(entry.loaded().orElseThrow());
  }

  private static Optional<Download> loaded(Entry entry) {
    if (entry.failure().isPresent()) {
      throw Download.failure(entry.failure().get());
    }
    return entry.loaded();
  }

  private Result serve(
      Entry entry, Part part, int budget, boolean atLeastOneBatch, boolean copies) {
    Chunks loaded = (Chunks) entry.loaded().orElseThrow();
    ByteBuf rest = loaded.from(part.offset());
    List<AbortedTransaction> aborted =
        loaded.aborted().stream()
            .filter(one -> one.lastOffset() >= part.offset())
            .map(one -> new AbortedTransaction(one.producerId(), one.firstOffset()))
            .toList();
    Result result =
        new Result(rest, aborted, Optional.empty())
            .within(Math.min(part.maxBytes(), budget), atLeastOneBatch);
    if (!result.records().isReadable()) {
      return Result.NOT_YET;
    }
    if (copies) {
      ByteBuf copy = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(result.records()));
      result = new Result(copy, result.aborted(), Optional.empty());
    } else {
      result.records().retain();
      chunks.onLent(entry);
    }
    // Share groups wait for records with a read of one byte, and then read them again.
    if (result.records().readableBytes() < rest.readableBytes() || part.maxBytes() <= 1) {
      chunks.onServedInPart(entry, loop.nowMs());
    } else {
      chunks.onServed(entry);
    }
    if (entry.isAhead() || followsCachedChunk(entry)) {
      readAhead(entry, part.pointer());
    }
    return result;
  }

  private boolean followsCachedChunk(Entry entry) {
    return chunks.find(entry.source, entry.baseOffset - 1, loop.nowMs()).isPresent();
  }

  /**
   * While downloads wait, no worker is free for {@link #readAhead}. So the GET of a sequential
   * reader takes the next chunks along.
   */
  private Entry maybeExtend(Entry entry) {
    if (isIdle() || !followsCachedChunk(entry)) {
      return entry;
    }
    Entry longer =
        indexes
            .find(entry.source, entry.baseOffset, loop.nowMs())
            .filter(meta -> meta.loaded().isPresent())
            .map(meta -> chunksAt(meta, entry.baseOffset, CHUNKS_OF_A_GET))
            .orElse(entry);
    return chunks.extend(entry, longer, loop.nowMs()) ? longer : entry;
  }

  private void readAhead(Entry served, TierPointer pointer) {
    long nowMs = loop.nowMs();
    long offset = served.endOffset;
    for (int i = 0; i < GETS_AHEAD && offset < pointer.endOffset() && isIdle(); i++) {
      Optional<Entry> next = chunks.find(served.source, offset, nowMs);
      if (next.isEmpty()) {
        try {
          Entry meta = meta(served.source, pointer, offset);
          meta.wantUntil(nowMs + WANTED_MS);
          next = Optional.of(meta).filter(one -> one.loaded().isPresent());
        } catch (ApiException reportedWhenReached) {
          return;
        }
        long from = offset;
        next = next.map(meta -> chunksAt(meta, from, CHUNKS_OF_A_GET));
        if (next.isEmpty() || !chunks.addAhead(next.get(), nowMs)) {
          return;
        }
        download(chunks, next.get());
      }
      offset = next.get().endOffset;
    }
  }

  // ---- downloads

  private boolean hasWorker() {
    return !closed && running < config.get().readerThreads();
  }

  private boolean isIdle() {
    return hasWorker() && !indexes.hasWaiting() && !chunks.hasWaiting();
  }

  private void beginDownloads() {
    for (ChunkCache cache : List.of(indexes, chunks)) {
      while (hasWorker()) {
        Optional<Entry> next = cache.next(loop.nowMs());
        if (next.isEmpty()) {
          break;
        }
        download(cache, cache == chunks ? maybeExtend(next.get()) : next.get());
      }
    }
    if (hasWorker() && !isIdle() && !willLookForSpace) {
      willLookForSpace = true;
      loop.after(
          LOOK_FOR_SPACE_MS,
          () -> {
            willLookForSpace = false;
            beginDownloads();
          });
    }
  }

  private Pool readers() {
    return Pool.resizable("remote-reads", config.get().readerThreads());
  }

  private void download(ChunkCache cache, Entry entry) {
    running++;
    loop.work(
        readers(),
        () -> entry.get.apply(bucket),
        loaded -> {
          cache.onLoaded(entry, loaded, loop.nowMs());
          onEnded(entry);
        },
        failure -> {
          cache.onFailed(entry, sentence(failure), loop.nowMs());
          if (cache == chunks) {
            // The piece may have been uploaded again, under a key that the cached meta doesn't
            // have.
            indexes
                .find(entry.source, entry.endOffset - 1, loop.nowMs())
                .filter(meta -> meta.loaded().isPresent())
                .ifPresent(indexes::forget);
          }
          onEnded(entry);
        });
  }

  private static String sentence(Throwable failure) {
    return failure instanceof BucketException || failure instanceof ApiException
        ? failure.getMessage()
        : "Reading from the bucket has failed: " + failure;
  }

  private void onEnded(Entry entry) {
    running--;
    List<Waiter> waiters = List.copyOf(entry.waiters);
    entry.waiters.clear();
    waiters.forEach(waiter -> waiter.next().run());
    if (closed) {
      chunks.clear();
    }
    beginDownloads();
  }

  // ---- waiting

  private Wait waitOrFail(TierPointer pointer, long waitMs, Consumer<Throwable> failed) {
    String late =
        "Objects of %s haven't arrived in time: check the bucket, or raise gofka.remote.cache.bytes."
            .formatted(pointer.manifest());
    return new Wait(waitMs, failed, () -> failed.accept(Download.failure(late)));
  }

  /** What a request does when a download has ended. */
  record Waiter(Wait request, Runnable next) {}

  /** A request that waits for downloads, and ends once. */
  final class Wait {
    private final long deadlineMs;
    private final Consumer<Throwable> failed;
    private final long timer;
    private boolean ended;

    private Wait(long durationMs, Consumer<Throwable> failed, Runnable late) {
      this.deadlineMs = loop.nowMs() + durationMs;
      this.failed = failed;
      this.timer = loop.after(durationMs, () -> end(late));
    }

    void end(Runnable answer) {
      if (!ended) {
        ended = true;
        loop.cancel(timer);
        answer.run();
      }
    }

    /** Looks again after each download, until the entry that it gets is loaded. */
    void forEntry(Supplier<Entry> look, Consumer<Entry> then) {
      try {
        Entry entry = look.get();
        if (loaded(entry).isPresent()) {
          then.accept(entry);
        } else {
          entry.wantUntil(deadlineMs + WANTED_MS);
          entry.waiters.removeIf(waiter -> waiter.request().ended);
          entry.waiters.add(new Waiter(this, () -> forEntry(look, then)));
        }
      } catch (ApiException failure) {
        end(() -> failed.accept(failure));
      }
    }

    <T> void work(Callable<T> work, Consumer<T> done) {
      loop.work(
          readers(),
          work,
          result -> {
            done.accept(result);
            beginDownloads();
          },
          failure -> end(() -> failed.accept(Download.failure(sentence(failure)))));
    }
  }
}
