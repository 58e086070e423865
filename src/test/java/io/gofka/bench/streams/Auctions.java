package io.gofka.bench.streams;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.apache.kafka.common.utils.Utils;

/** Makes the input of a workload, ten events per millisecond, and works out its results. */
public final class Auctions {
  /** Where the input goes. */
  public interface Sink {
    void send(String topic, long key, Event value, long timestampMs);
  }

  private record Pane(long key, long startMs) {}

  private record Session(long startMs, long lastMs, long bids) {}

  private static final int EVENTS_PER_MS = 10;
  private static final int TEXT_BYTES = 76;
  private static final int LARGE_TEXT_BYTES = 976;
  private static final long WINDOW_MS = Workload.WINDOW.toMillis();
  private static final long HOP_MS = Workload.HOP.toMillis();

  private final SplittableRandom random = new SplittableRandom(1);
  private final long beginMs = System.currentTimeMillis() - 3_600_000;
  private final String input;
  private final Sink sink;
  private final Results expected;

  private Auctions(String input, Sink sink, Results expected) {
    this.input = input;
    this.sink = sink;
    this.expected = expected;
  }

  /** The second input of joins. */
  public static String persons(String input) {
    return input + "-persons";
  }

  /** Sends so many events, and returns what the output must be. */
  public static Results.Sum send(Workload workload, int events, String input, Sink sink) {
    var site = new Auctions(input, sink, workload.results());
    switch (workload) {
      case CONVERT, CALLS -> site.convert(events, workload == Workload.CONVERT);
      case COUNT -> site.count(events, 1_000_000);
      case COUNT_FEW -> site.count(events, 10_000);
      case TABLE_JOIN -> site.lookUp(events, 100_000);
      case FOREIGN_KEY, JOIN -> site.sell(events, workload == Workload.JOIN);
      case HOPPING -> site.hop(events, HOP_MS);
      case TUMBLING -> site.hop(events, WINDOW_MS);
      case SESSIONS -> site.sessions(events);
      case LAST_VALUE -> site.keep(events);
      case COPY, KEY_BY, KEY_BY_TWICE, KEY_BY_AND_JOIN ->
          throw new IllegalArgumentException("its input is sent while it runs");
    }
    return site.expected.sum();
  }

  /** For each partition a key that no event has. */
  public static List<Long> otherKeys() {
    Map<Integer, Long> keys = new HashMap<>();
    LongStream.rangeClosed(-200, -1)
        .forEach(
            key -> {
              byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(key).array();
              keys.put(Utils.toPositive(Utils.murmur2(bytes)) % Workload.PARTITIONS, key);
            });
    return List.copyOf(keys.values());
  }

  private long timeOf(int event) {
    return beginMs + event / EVENTS_PER_MS;
  }

  private Event event(long auction, long person, int textBytes) {
    byte[] text = new byte[textBytes];
    random.nextBytes(text);
    for (int i = 0; i < text.length; i++) {
      text[i] = (byte) ('0' + (text[i] & 63));
    }
    return new Event(
        auction, person, random.nextInt(1_000_000), new String(text, StandardCharsets.US_ASCII));
  }

  /** For one of the thousand latest auctions, by one of the ten thousand latest persons. */
  private Event bid(int event) {
    return event(
        event / 15 + random.nextInt(1_000), event / 20 + random.nextInt(10_000), TEXT_BYTES);
  }

  private void convert(int events, boolean onlyWatched) {
    for (int i = 0; i < events; i++) {
      Event bid = bid(i);
      sink.send(input, bid.auction(), bid, timeOf(i));
      if (!onlyWatched || bid.isWatched()) {
        expected.add(bid.auction(), bid.inEuros().encode());
      }
    }
  }

  private void lookUp(int events, int rows) {
    List<Event> persons = new ArrayList<>();
    for (int i = 0; i < rows; i++) {
      persons.add(event(0, i, TEXT_BYTES));
      sink.send(persons(input), i, persons.get(i), beginMs - 1);
    }
    for (int i = 0; i < events; i++) {
      int bidder = random.nextInt(rows);
      Event bid = event(i, bidder, TEXT_BYTES);
      sink.send(input, bidder, bid, timeOf(i));
      expected.add(bidder, bid.soldBy(persons.get(bidder)).encode());
    }
  }

  private void count(int events, int auctions) {
    long[] counts = new long[auctions];
    for (int i = 0; i < events; i++) {
      int auction = random.nextInt(counts.length);
      sink.send(input, auction, event(auction, i, TEXT_BYTES), timeOf(i));
      expected.add(auction, ++counts[auction]);
    }
  }

  /** Every fourth event is a person; the others are auctions of persons of the last 15 seconds. */
  private void sell(int events, boolean onlySoonAfter) {
    List<Event> persons = new ArrayList<>();
    for (int i = 0; i < events; i++) {
      if (i % 4 == 0) {
        persons.add(event(0, i / 4, TEXT_BYTES));
        sink.send(persons(input), i / 4, persons.get(i / 4), timeOf(i));
        continue;
      }
      int seller = i / 4 - random.nextInt(Math.min(persons.size(), 15_000 * EVENTS_PER_MS / 4));
      Event auction = event(i, seller, TEXT_BYTES);
      long key = onlySoonAfter ? seller : i;
      sink.send(input, key, auction, timeOf(i));
      if (!onlySoonAfter || timeOf(i) - timeOf(4 * seller) <= WINDOW_MS) {
        expected.add(key, auction.soldBy(persons.get(seller)).encode());
      }
    }
  }

  private void hop(int events, long hopMs) {
    Map<Pane, Long> counts = new HashMap<>();
    for (int i = 0; i < events; i++) {
      Event bid = bid(i);
      long atMs = timeOf(i);
      sink.send(input, bid.auction(), bid, atMs);
      for (long startMs = atMs - atMs % hopMs; startMs > atMs - WINDOW_MS; startMs -= hopMs) {
        counts.merge(new Pane(bid.auction(), startMs), 1L, Long::sum);
      }
    }
    counts.forEach(
        (pane, bids) -> expected.add(pane.key(), Results.ofWindow(pane.startMs(), bids)));
    closeWindows(events);
  }

  private void sessions(int events) {
    Map<Long, Session> open = new HashMap<>();
    for (int i = 0; i < events; i++) {
      Event bid = bid(i);
      long atMs = timeOf(i);
      sink.send(input, bid.person(), bid, atMs);
      Session before = open.put(bid.person(), new Session(atMs, atMs, 1));
      if (before != null && atMs - before.lastMs() <= WINDOW_MS) {
        open.put(bid.person(), new Session(before.startMs(), atMs, before.bids() + 1));
      } else if (before != null) {
        expect(bid.person(), before);
      }
    }
    open.forEach(this::expect);
    closeWindows(events);
  }

  private void expect(long bidder, Session session) {
    expected.add(bidder, Results.ofWindow(session.startMs(), session.bids()));
  }

  private void closeWindows(int events) {
    otherKeys().forEach(key -> sink.send(input, key, bid(0), timeOf(events) + 6 * WINDOW_MS));
  }

  /** A thousand bytes for each key. The keys come in no order, as names or random ids do. */
  private void keep(int events) {
    for (int i = 0; i < events; i++) {
      long key = random.nextLong(Long.MAX_VALUE);
      Event auction = event(key, i, LARGE_TEXT_BYTES);
      sink.send(input, key, auction, timeOf(i));
      expected.add(key, auction.price());
    }
  }
}
