package io.gofka.bench.mixed;

import static io.gofka.bench.mixed.BasicWork.RETENTION;
import static io.gofka.bench.mixed.Clients.PREFIX;

import io.gofka.bench.mixed.Security.User;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.config.ConfigResource;

/** The {@link BasicWork}, and a kind of work for each feature of a {@link FullDeployment}. */
final class FullLoad {
  private static final String UPLOAD_SETTING = "gofka.remote.upload.ms";
  private static final String UPLOAD_MS = "4000";

  /** Records leave the disks after seconds. */
  private static final Map<String, String> TIERED =
      Map.of(
          "remote.storage.enable",
          "true",
          "segment.bytes",
          "1048576",
          "segment.ms",
          "10000",
          "local.retention.ms",
          "2000",
          UPLOAD_SETTING,
          UPLOAD_MS);

  /** Every tenth of the topics that live for a turn is tiered. */
  private static final int TOPICS_PER_TIERED_TOPIC = 10;

  private final FullDeployment deployment;
  private final int rate;
  private final Clients clients;
  private final AdminCalls admin;
  private final AdminCalls sourceAdmin;

  private FullLoad(FullDeployment deployment, int rate) {
    this.deployment = deployment;
    this.rate = rate;
    this.clients = deployment.clients(User.SHOP);
    this.admin = new AdminCalls(clients, FullDeployment.NODES);
    this.sourceAdmin = new AdminCalls(deployment.clientsOfSource(), 1);
  }

  static MixedLoad start(FullDeployment deployment, int rate) throws IOException {
    var load = new FullLoad(deployment, rate);
    return new MixedLoad(load.kinds(), load::close);
  }

  private Map<String, Work> kinds() throws IOException {
    var basic =
        new BasicWork(
            clients, admin, rate, turn -> turn % TOPICS_PER_TIERED_TOPIC == 1 ? TIERED : RETENTION);
    Map<String, Work> kinds =
        basic.kinds(Refusals.ofUserWithoutWrite(deployment.clients(User.GUEST), BasicWork.STEADY));
    kinds.put("Tiered topic with transactions", tiered());
    kinds.put("Tiered mirror of transactions", mirrored());
    kinds.put("Validated, tiered topic", validated());
    kinds.put("Streams with state", streams());
    return kinds;
  }

  private Work tiered() {
    Written topic = admin.createTopic(PREFIX + "tiered", TIERED);
    var writer = NumberedWriter.transactional(clients, topic.topic(), topic, rate);
    return Work.inSequence(
        new RoundTrip(writer, new GroupReader(clients, "consumer", topic)),
        new BucketReads(clients, admin, admin, topic));
  }

  private Work mirrored() throws IOException {
    Written topic = sourceAdmin.createTopic(PREFIX + "mirrored", TIERED);
    deployment.createMirror(topic.topic());
    admin.offsets(topic.partitions(), OffsetSpec.latest()); // Waits for the mirror's topic.
    admin.set(ConfigResource.Type.TOPIC, topic.topic(), UPLOAD_SETTING, UPLOAD_MS); // Not copied.
    try (var superUser = new AdminCalls(deployment.clients(User.ADMIN), FullDeployment.NODES)) {
      superUser.replicateToAllNodes(topic.partitions()); // The source has only one replica.
      superUser.awaitInSync();
    }
    var writer =
        NumberedWriter.transactional(deployment.clientsOfSource(), topic.topic(), topic, rate);
    return Work.inSequence(
        new RoundTrip(writer, new GroupReader(clients, "classic", topic)),
        new MirroredOffsets(sourceAdmin, admin, topic),
        new BucketReads(clients, admin, sourceAdmin, topic));
  }

  private Work validated() throws IOException {
    Written topic = createValidated(PREFIX + "validated", TIERED);
    var writer = NumberedWriter.idempotent(clients, topic, rate);
    return Work.inSequence(
        new RoundTrip(writer, new GroupReader(clients, "consumer", topic)),
        Refusals.ofInvalidValues(writer, topic.topic()),
        new BucketReads(clients, admin, admin, topic));
  }

  private Work streams() throws IOException {
    Written input = createValidated(TotalsApplication.INPUT, RETENTION);
    Written output = admin.createTopic(TotalsApplication.OUTPUT, RETENTION);
    deployment.streams().start();
    return new RoundTrip(
        NumberedWriter.idempotent(clients, input, rate),
        new TotalsReader(clients, input, output.partitions(), deployment.streams()));
  }

  private Written createValidated(String topic, Map<String, String> others) throws IOException {
    deployment.registerSchema(topic + "-value", Numbered.SCHEMA);
    var configs = new HashMap<>(others);
    configs.put("gofka.value.schema.validation", "payload");
    return admin.createTopic(topic, configs);
  }

  private void close() {
    admin.close();
    sourceAdmin.close();
  }
}
