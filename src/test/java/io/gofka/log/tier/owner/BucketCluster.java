package io.gofka.log.tier.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.MarkObject;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceOrigin;
import io.gofka.metadata.command.CommandLookup;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.decision.MetadataDecisions;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.BeginRoundCommand;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.FinishRoundCommand;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.protocol.message.RestoreTopicCommand.RestoredPartition;
import io.gofka.protocol.message.UpdateTiersCommand;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.gofka.protocol.message.UpdateTiersReply;
import io.gofka.simulation.World;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A simulated cluster with the controllers' real decisions and two {@link OwnerProcess}es. Its
 * topics have one partition, and an upload has one record. It keeps its own account of the objects
 * that it needs.
 */
final class BucketCluster {
  static final DeleteDelay DELAY = new DeleteDelay(1_200_000);
  static final long DELAY_MICROS = DELAY.ms() * World.MILLIS;

  /** What a folder's last committed manifest has. */
  record Content(ObjectKey manifest, List<Piece> pieces) {
    Stream<String> keys() {
      return Stream.concat(
              Stream.of(manifest), pieces.stream().flatMap(it -> Stream.of(it.key(), it.metaKey())))
          .map(ObjectKey::toString);
    }
  }

  SharedBucket bucket;
  ClusterImage image;

  /** How many uploaded records of a topic stay on the disks. */
  int localRecords;

  /**
   * The manifests that this cluster has restored, recovered or begun to upload, also before its
   * copying.
   */
  private final Set<String> ownManifests = new HashSet<>();

  /** By folder, also of deleted topics: the start offset of the last manifest. */
  private final Map<String, Long> startOffsets = new HashMap<>();

  /** By folder, also from before a recovery: the highest start offset that was committed. */
  private final Map<String, Long> deletedBefore = new HashMap<>();

  private final Map<UUID, ModelLog> logs = new HashMap<>();
  private final Map<UUID, Long> createdMs = new HashMap<>();
  private boolean hasClaimed;
  private final World world;
  private final MetadataDecisions decisions;
  private final Map<Integer, OwnerProcess> brokers = new TreeMap<>();
  private final Map<String, Content> byFolder = new HashMap<>();
  private final Map<String, Long> lastNeededMicros = new HashMap<>();

  BucketCluster(SharedBucket bucket, String id) {
    this(bucket, Images.apply(ClusterImage.EMPTY, new ClusterRecord().clusterId(id)));
    moveTo(bucket, "archive/");
  }

  private BucketCluster(SharedBucket bucket, ClusterImage image) {
    this.bucket = bucket;
    this.image = image;
    this.world = bucket.world;
    this.decisions =
        new MetadataDecisions(
            BrokerConfig.of(Map.of()),
            world.random(),
            () -> new UUID(1, world.random().nextLong()));
    bucket.clusters.add(this);
  }

  // ---- what operators do

  /** A cluster with a copy of the disks; not started. */
  BucketCluster copy() {
    BucketCluster copy = new BucketCluster(bucket, image);
    copy.byFolder.putAll(byFolder);
    copy.logs.putAll(logs);
    copy.startOffsets.putAll(startOffsets);
    copy.deletedBefore.putAll(deletedBefore);
    copy.createdMs.putAll(createdMs);
    copy.ownManifests.addAll(ownManifests);
    copy.localRecords = localRecords;
    copy.hasClaimed = hasClaimed;
    return copy;
  }

  /**
   * The brokers start with this release and the metadata of a recovery. The operator deletes the
   * topics without a folder to keep.
   */
  void continueFrom(ClusterImage recovered, Map<String, Content> kept) {
    stop();
    image = recovered;
    byFolder.clear();
    byFolder.putAll(kept);
    kept.values().forEach(content -> ownManifests.add(content.manifest().toString()));
    logs.clear();
    moveTo(bucket, "archive/");
    commit(
        ImageUpdate.apply(image, image.metadataOffset() + 1, decisions.sweep().next(image))
            .image());
    for (TopicImage topic : image.topicsByName().values()) {
      if (image.tiers().topic(topic.id()).filter(it -> hasUploads(it.folder())).isEmpty()) {
        delete(topic.name());
      } else {
        logs.put(topic.id(), ModelLog.EMPTY.from(pointer(topic).nextOffset()));
      }
    }
  }

  void moveTo(SharedBucket next, String location) {
    bucket = next;
    register(1, location, Features.supported());
    register(2, location, Features.supported());
  }

  /** Restarts a broker with this location and release. */
  void register(int id, String location, Map<String, VersionRange> features) {
    commit(
        Images.apply(
            image,
            Images.broker(
                id,
                BrokerFacts.withDeleteDelay(BrokerFacts.withBucket(features, location), DELAY))));
    restart(id);
  }

  void restart(int id) {
    kill(id);
    brokers.put(id, new OwnerProcess(this, id));
  }

  void kill(int id) {
    Optional.ofNullable(brokers.remove(id)).ifPresent(OwnerProcess::kill);
  }

  void start() {
    electLeaders();
    List.of(1, 2).forEach(this::restart);
  }

  /** Each start of a cluster begins new leader epochs, also before it reaches the bucket. */
  void electLeaders() {
    for (TopicImage topic : image.topicsByName().values()) {
      PartitionImage state = topic.partitions().get(0);
      var next =
          new PartitionImage(
              state.replicas(),
              state.isr(),
              state.leader(),
              state.leaderEpoch() + 1,
              state.partitionEpoch() + 1);
      commit(Images.apply(image, ToRecord.partitionChange(topic.id(), 0, next)));
    }
  }

  void stop() {
    List.of(1, 2).forEach(this::kill);
  }

  /** Nobody needs its records any more. */
  void abandon() {
    stop();
    bucket.clusters.remove(this);
  }

  Future<Void> claim() {
    hasClaimed = true;
    return owner(2).claim();
  }

  void replaceLog(String topic, ModelLog log) {
    logs.put(image.topic(topic).orElseThrow().id(), log);
  }

  /** Returns to earlier metadata, whose topic of this name gets the log that the topic has now. */
  void returnWithLog(String topic, ClusterImage earlier) {
    ModelLog log = log(image.topic(topic).orElseThrow());
    stop();
    image = earlier;
    replaceLog(topic, log);
  }

  // ---- what users do

  void create(String topic) {
    var tiered =
        new CreateTopicsRequest.CreatableTopicConfig().name("remote.storage.enable").value("true");
    var wanted =
        new CreateTopicsRequest.CreatableTopic()
            .name(topic)
            .numPartitions(1)
            .replicationFactor((short) 2)
            .configs(List.of(tiered));
    decide(new CreateTopicsRequest().topics(List.of(wanted)));
    createdMs.put(image.topic(topic).orElseThrow().id(), bucket.nextTimestampMs());
  }

  /** Appends a record that stays on the disks until an upload. */
  void write(String topic) {
    TopicImage it = image.topic(topic).orElseThrow();
    int leaderEpoch = it.partitions().get(0).leaderEpoch();
    logs.put(it.id(), log(it).with(leaderEpoch, world.random().nextLong()));
  }

  void delete(String topic) {
    decide(
        new DeleteTopicsRequest()
            .topics(List.of(new DeleteTopicsRequest.DeleteTopicState().name(topic))));
  }

  /** From a deleted folder of this cluster, or from another cluster's folder. */
  void restore(String topic, BucketCluster from, String folder) {
    Content content = from.byFolder.get(folder);
    List<Piece> pieces = content.pieces();
    var partition =
        new RestoredPartition()
            .manifest(content.manifest().toString())
            .generation(content.manifest().generation())
            .startOffset(pieces.get(0).baseOffset())
            .endOffset(pieces.get(pieces.size() - 1).endOffset());
    decide(new RestoreTopicCommand().name(topic).folder(folder).partitions(List.of(partition)));
    byFolder.put(folder(topic), content);
    ownManifests.add(content.manifest().toString());
    TopicImage restored = image.topic(topic).orElseThrow();
    createdMs.put(restored.id(), bucket.nextTimestampMs());
    logs.put(restored.id(), ModelLog.EMPTY.from(pointer(restored).nextOffset()));
  }

  /**
   * Uploads a piece unless the leader has to wait, and lets retention keep only the last pieces.
   */
  void upload(String topic, int keptPieces) {
    int leader = image.topic(topic).orElseThrow().partitions().get(0).leader();
    if (owner(leader).whyUploadsWait().isEmpty()) {
      uploadAtOnce(topic, keptPieces);
    }
  }

  /** Also before the first mark, as release 0.2.0 did. */
  void uploadAtOnce(String topic, int keptPieces) {
    TopicImage it = image.topic(topic).orElseThrow();
    PartitionImage state = it.partitions().get(0);
    String folder = folder(topic);
    if (hasUploads(folder) && !content(folder).manifest().folder().startsWith(folder)) {
      writeManifestAgain(topic); // As a leader does before its first upload to a new folder.
    }
    TierPointer pointer = image.tiers().pointer(it.partition(0)).orElseThrow();
    var key =
        new ObjectKey(
            folder + "/0",
            pointer.generation() + 1,
            state.leaderEpoch(),
            world.random().nextInt(),
            ObjectKey.Kind.LOG);
    ownManifests.add(key.as(ObjectKey.Kind.MANIFEST).toString());
    long end = pointer.endOffset() + 1;
    List<Piece> pieces =
        new ArrayList<>(hasUploads(folder) ? byFolder.get(folder).pieces() : List.of());
    long start = Math.max(pointer.startOffset(), end - keptPieces);
    if (start > pointer.startOffset()) {
      report(topic, new TierUpdate().startOffset(start).borrowedFolders(null));
    }
    pieces.removeIf(piece -> piece.endOffset() <= start);
    ModelLog log = log(it).from(start);
    if (log.endOffset() < end) {
      log = log.with(state.leaderEpoch(), world.random().nextLong());
    }
    logs.put(it.id(), log);
    ModelLog.Batch batch = log.from(end - 1).batches().get(0);
    pieces.add(put(key, batch, pieces.stream().reduce((earlier, later) -> later)));
    commitManifest(
        it, new Content(key.as(ObjectKey.Kind.MANIFEST), pieces), start, batch.leaderEpoch());
    logs.put(it.id(), log.from(end - localRecords));
  }

  /** Uploads a piece again from the disk, which then keeps only {@link #localRecords}. */
  void repair(String topic, Piece lost) {
    TopicImage it = image.topic(topic).orElseThrow();
    List<Piece> pieces = new ArrayList<>(content(folder(topic)).pieces());
    int index = pieces.indexOf(lost);
    var key =
        new ObjectKey(
            lost.key().folder(),
            pointer(it).generation() + 1,
            it.partitions().get(0).leaderEpoch(),
            world.random().nextInt(),
            ObjectKey.Kind.LOG);
    ModelLog.Batch batch = log(it).from(lost.baseOffset()).batches().getFirst();
    pieces.set(
        index, put(key, batch, pieces.stream().limit(index).reduce((earlier, later) -> later)));
    byFolder.put(folder(topic), new Content(content(folder(topic)).manifest(), pieces));
    writeManifestAgain(topic);
    logs.put(it.id(), log(it).from(pointer(it).endOffset() - localRecords));
  }

  /** Raises the start offset, and writes a manifest without an upload. A piece has to remain. */
  void deleteRecords(String topic, long startOffset) {
    report(topic, new TierUpdate().startOffset(startOffset).borrowedFolders(null));
    Content last = content(folder(topic));
    List<Piece> kept =
        last.pieces().stream().filter(piece -> piece.endOffset() > startOffset).toList();
    byFolder.put(folder(topic), new Content(last.manifest(), kept));
    writeManifestAgain(topic);
  }

  /** The next generation has the same pieces, as after a change of the topic's settings. */
  void writeManifestAgain(String topic) {
    TopicImage it = image.topic(topic).orElseThrow();
    TierPointer pointer = pointer(it);
    Content last = content(folder(topic));
    var key =
        new ObjectKey(
            folder(topic) + "/0",
            pointer.generation() + 1,
            it.partitions().get(0).leaderEpoch(),
            world.random().nextInt(),
            ObjectKey.Kind.MANIFEST);
    ownManifests.add(key.toString());
    commitManifest(it, new Content(key, last.pieces()), pointer.startOffset(), pointer.lastEpoch());
  }

  private void commitManifest(TopicImage topic, Content content, long startOffset, int lastEpoch) {
    ObjectKey key = content.manifest();
    List<Piece> pieces = content.pieces();
    long end = pieces.get(pieces.size() - 1).endOffset();
    var manifest =
        new Manifest(
            stored(topic),
            startOffset,
            end,
            lastEpoch,
            pieces,
            image.tiers().ownership().lastMark());
    bucket.put(key.toString(), manifest.encode(key));
    boolean isAllOwn = pieces.get(0).key().folder().equals(key.folder());
    report(
        topic.name(),
        new TierUpdate()
            .manifest(key.toString())
            .generation(key.generation())
            .startOffset(startOffset)
            .endOffset(end)
            .lastEpoch(lastEpoch)
            .borrowedFolders(isAllOwn ? List.of() : null));
    byFolder.put(folder(topic.name()), content);
    startOffsets.put(folder(topic.name()), startOffset);
  }

  private Piece put(ObjectKey key, ModelLog.Batch batch, Optional<Piece> previous) {
    PieceMeta unmarked = batch.meta();
    long uploadedMs = bucket.nextTimestampMs();
    PieceMeta meta =
        image
            .tiers()
            .ownership()
            .lastMark()
            .map(
                mark ->
                    PieceOrigin.of(
                        mark,
                        unmarked.piece(key, batch.offset(), uploadedMs),
                        batch.leaderEpoch(),
                        previous))
            .map(unmarked::with)
            .orElse(unmarked);
    Piece piece = meta.piece(key, batch.offset(), uploadedMs);
    bucket.put(key.toString(), batch.bytes());
    bucket.put(piece.metaKey().toString(), meta.encode(piece.metaKey()));
    return piece;
  }

  static Manifest.Topic stored(TopicImage topic) {
    return new Manifest.Topic(topic.name(), 1, 2, Map.of());
  }

  /** As the topic's leader. */
  void report(String topic, TierUpdate update) {
    TopicImage it = image.topic(topic).orElseThrow();
    update.topicId(it.id()).folder(folder(topic)).leaderEpoch(it.partitions().get(0).leaderEpoch());
    assertEquals(
        new UpdateTiersReply(), decide(new UpdateTiersCommand().partitions(List.of(update))));
    deletedBefore.merge(folder(topic), update.startOffset(), Math::max);
  }

  Object decide(Object command) {
    if (!(command instanceof BeginRoundCommand || command instanceof FinishRoundCommand)) {
      needed().forEach(key -> lastNeededMicros.put(key, world.nowMicros()));
    }
    long index = image.metadataOffset() + 1;
    var step = decisions.steps(CommandLookup.of(command), command).next(image, index);
    commit(ImageUpdate.apply(image, index, step.records()).image());
    return step.reply();
  }

  private void commit(ClusterImage next) {
    image = next;
    brokers.values().forEach(broker -> broker.onCommitted(next));
  }

  // ---- what tests ask

  OwnerShell owner(int brokerId) {
    return brokers.get(brokerId).owner;
  }

  ModelLog log(TopicImage topic) {
    return logs.getOrDefault(topic.id(), ModelLog.EMPTY);
  }

  long createdMs(TopicImage topic) {
    return createdMs.get(topic.id());
  }

  TierPointer pointer(TopicImage topic) {
    return image.tiers().pointer(topic.partition(0)).orElseThrow();
  }

  /** A recovery may bring deleted records back, and the next recovery may delete them again. */
  long firstUndeletedOffset(TopicImage topic) {
    return Math.max(
        pointer(topic).startOffset(), deletedBefore.getOrDefault(folder(topic.name()), 0L));
  }

  Content content(String folder) {
    return byFolder.get(folder);
  }

  boolean isOwn(TierPointer pointer) {
    return !pointer.hasManifest() || ownManifests.contains(pointer.manifest());
  }

  /** Whether a manifest has deleted records that this earlier metadata doesn't know as deleted. */
  boolean hasDeletedSince(ClusterImage earlier) {
    Map<String, Long> known = new HashMap<>();
    earlier
        .tiers()
        .topics()
        .values()
        .forEach(it -> known.put(it.folder(), it.pointer(0).startOffset()));
    return startOffsets.entrySet().stream()
        .anyMatch(it -> it.getValue() > known.getOrDefault(it.getKey(), 0L));
  }

  List<ObjectKey> othersManifestsIn(String folder) {
    return bucket.keys().stream()
        .filter(key -> key.startsWith(folder) && key.endsWith(".manifest"))
        .filter(key -> !ownManifests.contains(key))
        .map(key -> ObjectKey.parse(key).orElseThrow())
        .toList();
  }

  /** Whether the folder has an upload of its last generation, or a later, without a commit. */
  boolean endsWithInterruptedUpload(String folder) {
    Set<String> needed = needed();
    long generation = hasUploads(folder) ? content(folder).manifest().generation() : 0;
    return bucket.uploads().stream()
        .filter(key -> key.startsWith(folder) && !needed.contains(key))
        .anyMatch(key -> ObjectKey.parse(key).orElseThrow().generation() >= generation);
  }

  /** Only the claim of another cluster with the same id removes a cluster's last mark. */
  boolean hasLostItsLastMark() {
    return bucket.allMarks.reversed().stream()
        .filter(key -> key.startsWith(MarkObject.prefix(image.clusterId())))
        .filter(key -> image.tiers().isOwn(MarkObject.parse(key).orElseThrow()))
        .limit(1)
        .anyMatch(key -> !bucket.keys().contains(key));
  }

  boolean hasClaimed() {
    return hasClaimed;
  }

  boolean isRunning() {
    return !brokers.isEmpty();
  }

  boolean hasConflict() {
    return image.tiers().ownership().hasConflict();
  }

  boolean hasUploads(String folder) {
    return byFolder.containsKey(folder);
  }

  String folder(String topic) {
    return image.tiers().topic(image.topic(topic).orElseThrow().id()).orElseThrow().folder();
  }

  /** The objects of all topics. */
  Set<String> needed() {
    return image.tiers().topics().values().stream()
        .flatMap(topic -> Stream.ofNullable(byFolder.get(topic.folder())))
        .flatMap(Content::keys)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  void assertNotNeeded(String key) {
    if (!key.contains("/marks/")) {
      assertFalse(needed().contains(key), key + " is deleted while a cluster needs it");
      long unusedMicros = world.nowMicros() - lastNeededMicros.getOrDefault(key, -DELAY_MICROS);
      assertTrue(unusedMicros >= DELAY_MICROS, key + " is deleted after " + unusedMicros + " µs");
    }
  }
}
