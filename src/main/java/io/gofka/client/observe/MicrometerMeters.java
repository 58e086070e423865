package io.gofka.client.observe;

import io.gofka.client.Instrumentation;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** {@link Meters} in a registry of Micrometer. */
public final class MicrometerMeters implements Meters, Instrumentation {
  /** Further topics share the tag {@link #OTHER_TOPICS}, which is no valid name of a topic. */
  static final int MAX_TOPICS = 200;

  private static final String OTHER_TOPICS = "(other)";

  private record Key(MeterRegistry registry, Metric metric, Tags tags) {}

  /** A meter, with one value for each of its users: a gauge shows their sum. */
  private record Shared(Meter meter, List<LongSupplier> users) {}

  /**
   * A registry has one meter for a name and its tags, whichever clients use it. Also the lock for
   * opening and closing.
   */
  private static final Map<Key, Shared> IN_USE = new HashMap<>();

  private final MeterRegistry registry;
  private final Tags tags;
  private final MicrometerMeters parent;
  private final Map<Metric, Meter> counted = new EnumMap<>(Metric.class);
  private final Map<String, Meters> topics = new ConcurrentHashMap<>();
  private final Set<Meters> children = new HashSet<>();
  private final List<Runnable> releases = new ArrayList<>();
  private boolean isClosed;

  public MicrometerMeters(MeterRegistry registry) {
    this(registry, Tags.empty(), null);
  }

  private MicrometerMeters(MeterRegistry registry, Tags tags, MicrometerMeters parent) {
    this.registry = registry;
    this.tags = tags;
    this.parent = parent;
  }

  @Override
  public Meters open(List<Metric> metrics, String... moreTags) {
    synchronized (IN_USE) {
      if (isClosed) {
        return NONE;
      }
      var child = new MicrometerMeters(registry, tags.and(moreTags), this);
      children.add(child);
      metrics.forEach(each -> Guard.run(() -> child.counted.put(each, child.use(each, () -> 0))));
      return child;
    }
  }

  @Override
  public Meters ofTopic(List<Metric> metrics, String topic) {
    Meters known = topics.get(topic);
    return known != null
        ? known
        : topics.computeIfAbsent(
            topics.size() < MAX_TOPICS ? topic : OTHER_TOPICS, tag -> open(metrics, "topic", tag));
  }

  @Override
  public void gauge(Metric metric, LongSupplier value) {
    synchronized (IN_USE) {
      if (!isClosed) {
        Guard.run(() -> use(metric, value));
      }
    }
  }

  private Meter use(Metric metric, LongSupplier value) {
    Key key = new Key(registry, metric, tags);
    Shared shared = IN_USE.computeIfAbsent(key, unknown -> register(metric));
    shared.users.add(value);
    releases.add(
        () -> {
          shared.users.remove(value);
          if (shared.users.isEmpty()) {
            IN_USE.remove(key);
            registry.remove(shared.meter);
          }
        });
    return shared.meter;
  }

  private Shared register(Metric metric) {
    List<LongSupplier> users = new CopyOnWriteArrayList<>();
    String name = metric.meterName();
    String text = metric.description;
    return new Shared(
        switch (metric.type) {
          case COUNTER -> Counter.builder(name).description(text).tags(tags).register(registry);
          case TIMER -> Timer.builder(name).description(text).tags(tags).register(registry);
          case GAUGE ->
              Gauge.builder(name, () -> users.stream().mapToLong(LongSupplier::getAsLong).sum())
                  .description(text)
                  .tags(tags)
                  .register(registry);
        },
        users);
  }

  @Override
  public void add(Metric metric, long amount) {
    Meter meter = counted.get(metric);
    if (meter instanceof Counter counter) {
      Guard.run(() -> counter.increment((double) amount));
    } else if (meter instanceof Timer timer) {
      Guard.run(() -> timer.record(amount, TimeUnit.NANOSECONDS));
    }
  }

  @Override
  public long nowNanos() {
    return Guard.get(() -> registry.config().clock().monotonicTime(), 0L);
  }

  @Override
  public void close() {
    synchronized (IN_USE) {
      isClosed = true;
      parent.children.remove(this);
      List.copyOf(children).forEach(Meters::close);
      releases.forEach(Guard::run);
      releases.clear();
    }
  }
}
