import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.testcontainers.containers.Network;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/** Takes the image's name, starts it with each Kafka class, and prints what a consumer reads. */
public class WithTestcontainers {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /**
   * Testcontainers copies a start script into the running container, and runs it as soon as the
   * file exists. podman makes the file executable only afterwards, so a start can fail before Gofka
   * runs.
   */
  private static final int ATTEMPTS = 2;

  public static void main(String[] args) throws Exception {
    DockerImageName gofka = DockerImageName.parse(args[0]);
    DockerImageName apache = gofka.asCompatibleSubstituteFor("apache/kafka");
    DockerImageName confluent = gofka.asCompatibleSubstituteFor("confluentinc/cp-kafka");

    try (var network = Network.newNetwork();
        var kafka = new KafkaContainer(apache).withNetwork(network).withListener("kafka:19092")) {
      kafka.withStartupTimeout(LIMIT).withStartupAttempts(ATTEMPTS).start();
      sendAndRead(kafka.getBootstrapServers(), "KafkaContainer");
      var topics =
          kafka.execInContainer("gofka", "topics", "--names", "--bootstrap", "kafka:19092");
      System.out.print(topics.getStdout() + topics.getStderr());
    }
    try (var kafka = new ConfluentKafkaContainer(confluent)) {
      kafka.withStartupTimeout(LIMIT).withStartupAttempts(ATTEMPTS).start();
      sendAndRead(kafka.getBootstrapServers(), "ConfluentKafkaContainer");
    }
    try (var kafka = new org.testcontainers.containers.KafkaContainer(confluent)) {
      kafka.withStartupTimeout(LIMIT).withStartupAttempts(ATTEMPTS).start();
      sendAndRead(kafka.getBootstrapServers(), "containers.KafkaContainer");
    }
  }

  private static void sendAndRead(String bootstrap, String value) {
    Map<String, Object> writing =
        Map.of("bootstrap.servers", bootstrap, "transactional.id", "shop");
    try (var producer =
        new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("orders", value));
      producer.commitTransaction();
    }
    Map<String, Object> reading =
        Map.of(
            "bootstrap.servers", bootstrap, "group.id", "billing", "auto.offset.reset", "earliest");
    try (var consumer =
        new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      consumer.poll(LIMIT).forEach(record -> System.out.println(record.value()));
    }
  }
}
