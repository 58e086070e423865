package io.gofka.bench.streams;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.ProcessStats;
import io.gofka.system.process.TestFolders;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** Around an {@link Application}: its topics, its input, its process and a reader of its output. */
public final class Testbed implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(20);

  private final Path folder = TestFolders.create("streams");
  private final List<String> created = new ArrayList<>();
  private final Map<String, String> environment = new HashMap<>();
  private final String bootstrap;
  private final long brokerPid;
  private final Admin admin;
  private final KafkaProducer<Long, byte[]> producer;

  public Testbed(Broker running) {
    bootstrap = running.bootstrap();
    brokerPid = running.pid();
    admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", bootstrap, "batch.size", 1 << 16, "linger.ms", 1),
            new LongSerializer(),
            new ByteArraySerializer());
    // A killed process leaves its native library behind.
    setVariable("ROCKSDB_SHAREDLIB_DIR", folder.toString());
  }

  /** For the applications that start later. */
  public void setVariable(String name, String value) {
    environment.put(name, value);
  }

  public long brokerPid() {
    return brokerPid;
  }

  public double brokerCpuMs() {
    return ProcessStats.cpuSeconds(brokerPid) * 1e3;
  }

  /** For the state of applications, each in a folder with its name. */
  public Path folder() {
    return folder;
  }

  public void createTopics(String... names) throws ExecutionException, InterruptedException {
    created.addAll(List.of(names));
    admin
        .createTopics(
            Stream.of(names)
                .map(name -> new NewTopic(name, Workload.PARTITIONS, (short) 1))
                .toList())
        .all()
        .get();
  }

  /** Creates and fills the input, and returns what the output must be. */
  public Results.Sum fill(Workload workload, int events, String input) throws Exception {
    createTopics(input, Auctions.persons(input));
    Results.Sum expected = Auctions.send(workload, events, input, this::send);
    producer.flush();
    return expected;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A lost record makes the results wrong.
  public void send(String topic, long key, Event value, long timestampMs) {
    producer.send(new ProducerRecord<>(topic, null, timestampMs, key, value.encode()));
  }

  /** See {@link Application} for the arguments. The topics of the names must be there. */
  public ForkedProcess start(
      String library, Workload workload, String store, String heap, String input, String... names) {
    String classPath =
        System.getProperty("java.class.path")
            + File.pathSeparator
            + System.getProperty("gofka.jar");
    List<String> command =
        Java.command(heap, List.of("-XX:+ExitOnOutOfMemoryError", "-cp", classPath));
    command.add("-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"));
    command.addAll(List.of(Application.class.getName(), library, workload.name(), store));
    command.addAll(List.of(bootstrap, folder.toString(), input));
    command.addAll(List.of(names));
    return ForkedProcess.start(command, environment, null);
  }

  /** From its beginning. */
  public Output read(String topic) {
    return new Output(topic);
  }

  /** The committed records of a topic. */
  public final class Output implements AutoCloseable {
    private final KafkaConsumer<Long, byte[]> consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed"),
            new LongDeserializer(),
            new ByteArrayDeserializer());

    private Output(String topic) {
      consumer.assign(
          IntStream.range(0, Workload.PARTITIONS)
              .mapToObj(partition -> new TopicPartition(topic, partition))
              .toList());
      consumer.seekToBeginning(consumer.assignment());
    }

    /** Fails when the application ends before, or takes too long. */
    public void until(
        BooleanSupplier isDone,
        Supplier<String> lacking,
        ForkedProcess application,
        Consumer<ConsumerRecord<Long, byte[]>> onRecord) {
      long endNanos = System.nanoTime() + LONG_LIMIT.toNanos();
      while (!isDone.getAsBoolean()) {
        if (!application.isAlive() || System.nanoTime() > endNanos) {
          throw new AssertionError(lacking.get() + "\n" + application.err());
        }
        consumer.poll(POLL).forEach(onRecord);
      }
    }

    /** Adds to the results until they are the expected ones. */
    public void until(Results.Sum expected, Results results, ForkedProcess application) {
      until(
          () -> results.sum().equals(expected),
          () -> "the results are " + results.sum() + ", and not " + expected,
          application,
          record -> results.add(record.key(), record.value()));
    }

    /** Fails when the rest of the topic changes the results. */
    public void requireNoMore(Results results) {
      Results.Sum before = results.sum();
      consumer
          .endOffsets(consumer.assignment())
          .forEach(
              (partition, end) -> {
                while (consumer.position(partition) < end) {
                  consumer.poll(POLL).forEach(record -> results.add(record.key(), record.value()));
                }
              });
      if (!results.sum().equals(before)) {
        throw new AssertionError("the results went on from " + before + " to " + results.sum());
      }
    }

    @Override
    public void close() {
      consumer.close();
    }
  }

  /** Deletes the state, the topics that it has created, and the internal ones of applications. */
  @Override
  public void close() throws ExecutionException {
    producer.close();
    TestFolders.delete(folder);
    try (admin) {
      List<String> own =
          admin.listTopics().names().get().stream()
              .filter(topic -> created.stream().anyMatch(topic::startsWith))
              .toList();
      admin.deleteTopics(own).all().get();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
