package io.gofka.bench;

import io.gofka.system.Shell;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.FrameworkProcess;
import io.gofka.system.process.GofkaProcess;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;

/**
 * Copies a topic from Apache Kafka: by a mirror into Gofka, and by MirrorMaker 2 into a second
 * Apache Kafka.
 *
 * @param gigabytes the topic's size before compression
 * @param delaySeconds how long the delay is measured, after a warm-up of the same length
 */
record MirrorRound(double gigabytes, int delaySeconds) implements Round {
  private static final Measure RATE =
      Measure.atLeast("First copy, lz4, by the size before compression", "MB/s", 2);
  private static final Measure CPU =
      Measure.atMost("CPU of target and copier per GB of that", "s", 0.3);
  private static final Measure DELAY =
      Measure.atMost("From the source's producer to a consumer, p99 at 1,000 records/s", "ms", 0.5);

  private static final String TOPIC = "records";
  private static final int BATCH_BYTES = 262_144;
  private static final long POLL_MS = 50;
  private static final Duration COPY_LIMIT = Duration.ofMinutes(30);

  /** Fetches MirrorMaker's jars, before {@code bench/compare.sh} leaves the machine's network. */
  public static void main(String[] args) {
    FrameworkProcess.kafkasConnectors();
  }

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    try (Broker source = KafkaTuning.process(BrokerSettings.plain("bench-source", "1g"));
        Broker target = process.apply(settings);
        var mirrorMaker =
            FrameworkProcess.withKafkasConnectors(
                "mirror-maker", "org.apache.kafka.connect.mirror.MirrorMaker")) {
      source.start();
      target.start();
      var load = new Load(source.bootstrap());
      load.createTopic(TOPIC);
      long records = load.produce(TOPIC, (long) (gigabytes * 1e9), BATCH_BYTES, "lz4");
      load.checkStored(TOPIC, records);
      PageCache.empty();

      Map<Measure, Double> results;
      if (target instanceof GofkaProcess) {
        var shell = new Shell(target.bootstrap());
        try (var create = shell.start("gofka mirror create old --source " + source.bootstrap())) {
          results = firstCopy(target, List.of(target.pid()), records);
          create.await(COPY_LIMIT);
        }
      } else {
        mirrorMaker.launch(
            mirrorMakerSettings(source, target), "1g", List.of(CpuTime.KEEP_COMPILER_THREADS));
        mirrorMaker.await("its JVM runs", () -> CpuTime.of(mirrorMaker.pid()).compilers() > 0);
        results = firstCopy(target, List.of(target.pid(), mirrorMaker.pid()), records);
      }
      var reader = new Load(target.bootstrap());
      reader.checkStored(TOPIC, records);
      long[] sorted = load.latencies(reader, TOPIC, "all", delaySeconds, delaySeconds);
      results.put(DELAY, Load.p99Ms(sorted));
      return results;
    }
  }

  /** Counts from the last moment at which the target had no record: a start is no part of it. */
  private Map<Measure, Double> firstCopy(Broker target, List<Long> pids, long records)
      throws Exception {
    long beganNs = System.nanoTime();
    long deadlineNs = beganNs + COPY_LIMIT.toNanos();
    CpuTime cpuBefore = cpuTime(pids);
    try (Admin admin = adminOf(target)) {
      for (long copied; (copied = Load.recordsIn(admin, TOPIC)) < records; Thread.sleep(POLL_MS)) {
        if (copied == 0) {
          beganNs = System.nanoTime();
          cpuBefore = cpuTime(pids);
        }
        if (System.nanoTime() > deadlineNs) {
          throw new IllegalStateException("only " + copied + " of " + records + " were copied");
        }
      }
      var results = new LinkedHashMap<Measure, Double>();
      results.put(RATE, gigabytes * 1e3 / ((System.nanoTime() - beganNs) / 1e9));
      results.putAll(cpuTime(pids).minus(cpuBefore).per(gigabytes).as(CPU));
      return results;
    }
  }

  private static CpuTime cpuTime(List<Long> pids) {
    return pids.stream().map(pid -> CpuTime.of(pid)).reduce(CpuTime.NONE, CpuTime::plus);
  }

  private static Admin adminOf(Broker broker) {
    return Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
  }

  /** At least once, a task for each processor, and the source's codec and batch size. */
  private static Map<String, String> mirrorMakerSettings(Broker source, Broker target) {
    var settings = new HashMap<String, String>();
    settings.put("clusters", "old,new");
    settings.put("old.bootstrap.servers", source.bootstrap());
    settings.put("new.bootstrap.servers", target.bootstrap());
    settings.put("old->new.enabled", "true");
    settings.put("old->new.topics", TOPIC);
    settings.put(
        "emit.heartbeats.enabled", "false"); // Otherwise a second worker runs for new->old.
    settings.put(
        "replication.policy.class", "org.apache.kafka.connect.mirror.IdentityReplicationPolicy");
    settings.put("tasks.max", Integer.toString(Runtime.getRuntime().availableProcessors()));
    Load.KERNELS_BUFFERS.forEach(
        (key, value) -> {
          settings.put("old.consumer." + key, value.toString());
          settings.put("new.producer." + key, value.toString());
        });
    settings.put("new.producer.compression.type", "lz4");
    settings.put("new.producer.batch.size", Integer.toString(BATCH_BYTES));
    settings.put("new.producer.linger.ms", "0"); // It would add to the delay.
    settings.put("plugin.discovery", "service_load"); // Otherwise it reads all classes of all jars.
    settings.put("replication.factor", "1");
    for (String store : List.of("config", "offset", "status")) {
      settings.put(store + ".storage.replication.factor", "1");
    }
    for (String topic : List.of("checkpoints", "heartbeats", "offset-syncs")) {
      settings.put(topic + ".topic.replication.factor", "1");
    }
    return settings;
  }
}
