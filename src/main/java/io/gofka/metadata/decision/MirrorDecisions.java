package io.gofka.metadata.decision;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.ProducerIds;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.NamePattern;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorRequest.AlterMirrorConfig;
import io.gofka.protocol.message.AlterMirrorResponse;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.MirrorRemovalRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** Decisions about creating, changing and removing mirrors. No message repeats a secret. */
public final class MirrorDecisions {
  static final int MAX_MIRRORS = 100;

  /** Characters of all client properties together, including certificates. */
  static final int MAX_PROPERTIES_LENGTH = 1 << 20;

  private static final int NOT_GIVEN = -1;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

  private final TopicDecisions topics;
  private final RandomGenerator random;

  MirrorDecisions(TopicDecisions topics, RandomGenerator random) {
    this.topics = topics;
    this.random = random;
  }

  /**
   * @throws ApiException see {@link io.gofka.metadata.command.Commands#ALTER_MIRROR}
   */
  Decision<AlterMirrorResponse> alter(ClusterImage image, AlterMirrorRequest request) {
    MirrorAction action =
        MirrorAction.of(request.action())
            .orElseThrow(() -> invalid("unknown action " + request.action()));
    List<MetadataRecord> records =
        switch (action) {
          case CREATE -> create(image, request);
          case CREATE_RESTORE -> createRestore(image, request);
          case SET -> {
            MirrorImage old = existing(image, request.name());
            old.requireSource();
            yield List.of(changed(image, old, request));
          }
          case REMOVE, REMOVE_WITH_TOPICS -> remove(image, request, action);
        };
    return new Decision<>(records, new AlterMirrorResponse());
  }

  static MirrorImage existing(ClusterImage image, String name) {
    return image
        .mirrors()
        .mirror(name)
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "there is no mirror '" + name + "'; `gofka mirror` lists all"));
  }

  /**
   * The backup may be this cluster's own, with the ids of producers that still run. A new batch of
   * such a producer could pass for the repetition of a restored batch. So all ids that are given
   * from now on are higher, and the restored topics take only these ids.
   */
  private List<MetadataRecord> createRestore(ClusterImage image, AlterMirrorRequest request) {
    checkNew(image, request.name());
    if (request.source() == null
        || !NAME.matcher(request.source()).matches()
        || request.sourceClusterId() == null) {
      throw invalid("a restore needs the name of a point, and the id of the backup's cluster");
    }
    List<MetadataRecord> records = new ArrayList<>();
    long next = image.nextProducerId();
    records.add(
        ToRecord.lostEpochs(
            next < ProducerIds.FIRST_HIGH_ID ? ProducerIdBlocks.firstHighId(random) : next + 1));
    records.add(
        ToRecord.mirror(
            new MirrorImage(
                request.name(),
                MirrorImage.RESTORED_POINT + request.source(),
                request.sourceClusterId(),
                MirrorImage.DEFAULT_TOPICS,
                "",
                MirrorImage.DEFAULT_GROUPS,
                Set.of(),
                Map.of(),
                false,
                MirrorImage.NO_THROTTLE,
                image.metadataOffset() + 1)));
    return records;
  }

  private static void checkNew(ClusterImage image, String name) {
    if (!NAME.matcher(name).matches()) {
      throw invalid(
          "a mirror's name has up to 100 ASCII letters, digits, '.', '_' and '-', and begins with a letter or digit");
    }
    if (image.mirrors().mirror(name).isPresent()) {
      throw new ApiException(ErrorCode.DUPLICATE_RESOURCE, "mirror '" + name + "' already exists");
    }
    if (image.mirrors().byName().size() >= MAX_MIRRORS) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION, "a cluster has at most " + MAX_MIRRORS + " mirrors");
    }
  }

  private List<MetadataRecord> create(ClusterImage image, AlterMirrorRequest request) {
    String name = request.name();
    checkNew(image, name);
    String clusterId = request.sourceClusterId();
    if (request.source() == null || clusterId == null || clusterId.isEmpty()) {
      throw invalid("a new mirror needs the address and the cluster id of its source");
    }
    if (clusterId.equals(image.clusterId())) {
      throw invalid("the source is this cluster: give the address of another one");
    }
    MirrorImage defaults =
        new MirrorImage(
            name,
            "",
            clusterId,
            MirrorImage.DEFAULT_TOPICS,
            "",
            MirrorImage.DEFAULT_GROUPS,
            Set.of(),
            Map.of(),
            false,
            MirrorImage.NO_THROTTLE,
            0);
    List<MetadataRecord> records =
        new ArrayList<>(ProducerIdBlocks.continuingAtHighId(image, random));
    records.add(changed(image, defaults, request));
    return records;
  }

  private static MetadataRecord changed(
      ClusterImage image, MirrorImage old, AlterMirrorRequest request) {
    if (request.sourceClusterId() != null
        && !request.sourceClusterId().equals(old.sourceClusterId())) {
      throw invalid(
          "mirror '%s' copies from cluster %s, not %s: create another mirror for that one"
              .formatted(old.name(), old.sourceClusterId(), request.sourceClusterId()));
    }
    String source = request.source() == null ? old.source() : addresses(request.source());
    // Otherwise the stored password could be sent to a server of the caller's choice.
    if (!source.equals(old.source())
        && !old.clientProperties().isEmpty()
        && request.clientProperties() == null) {
      throw invalid("with another address, give the source's TLS settings and login again");
    }
    long throttle = request.throttleBytesPerSecond();
    if (throttle < NOT_GIVEN) {
      throw invalid("the throttle is positive, or 0 for none, not " + throttle);
    }
    return ToRecord.mirror(
        new MirrorImage(
            old.name(),
            source,
            old.sourceClusterId(),
            pattern("topics", request.topics(), old.topics()),
            pattern("excluded topics", request.exclude(), old.exclude()),
            pattern("groups", request.groups(), old.groups()),
            old.exclusions(),
            request.clientProperties() == null
                ? old.clientProperties()
                : properties(request.clientProperties()),
            acls(image, old, request.acls()),
            throttle == NOT_GIVEN ? old.throttleBytesPerSecond() : throttle,
            image.metadataOffset() + 1)); // Above every earlier version, also of a removed mirror.
  }

  /** Checks the source's addresses, and gives the form that is stored. */
  public static String addresses(String source) {
    List<String> addresses = new ArrayList<>();
    for (String address : source.split(",", -1)) {
      try {
        addresses.add(HostPort.parse(address).toString());
      } catch (IllegalArgumentException mistake) { // It may be a URL with a password.
        throw invalid(
            "address " + (addresses.size() + 1) + " of the source is not of the form host:port");
      }
    }
    return String.join(",", addresses);
  }

  private static String pattern(String what, String given, String old) {
    if (given == null) {
      return old;
    }
    try {
      NamePattern.check(given, what);
      return given;
    } catch (ApiException mistake) {
      throw invalid(mistake.getMessage());
    }
  }

  /** Refuses properties that would make a broker open a file. */
  public static Map<String, String> properties(List<AlterMirrorConfig> given) {
    Map<String, String> properties = new TreeMap<>();
    long length = 0;
    for (AlterMirrorConfig property : given) {
      if (property.key().endsWith(".location")) {
        throw invalid(
            "brokers open no files for a request: send the content in place of " + property.key());
      }
      String value = property.value().toString(UTF_8);
      if (properties.put(property.key(), value) != null) {
        throw invalid(property.key() + " occurs twice in the request");
      }
      length += property.key().length() + value.length();
    }
    if (length > MAX_PROPERTIES_LENGTH) {
      throw invalid(
          "the source's properties may have "
              + MAX_PROPERTIES_LENGTH
              + " characters, not "
              + length);
    }
    return properties;
  }

  /** Two mirrors would delete each other's ACLs. */
  private static boolean acls(ClusterImage image, MirrorImage old, byte given) {
    if (given < NOT_GIVEN || given > 1) {
      throw invalid("acls is 0 or 1, not " + given);
    }
    boolean acls = given == NOT_GIVEN ? old.acls() : given == 1;
    for (MirrorImage other : image.mirrors().byName().values()) {
      if (acls && other.acls() && !other.name().equals(old.name())) {
        throw new ApiException(
            ErrorCode.POLICY_VIOLATION,
            "only one mirror can copy ACLs: switch that off for mirror '"
                + other.name()
                + "' first");
      }
    }
    return acls;
  }

  private List<MetadataRecord> remove(
      ClusterImage image, AlterMirrorRequest request, MirrorAction action) {
    String name = existing(image, request.name()).name();
    if (!request.equals(new AlterMirrorRequest().name(name).action(action.code()))) {
      throw invalid("a request to remove a mirror has only its name");
    }
    List<DeleteTopicState> readOnly =
        image.mirrors().topicsOf(name).stream()
            .filter(MirroredTopicImage::isReadOnly)
            .map(topic -> new DeleteTopicState().name(null).topicId(topic.topicId()))
            .toList();
    List<MetadataRecord> records = new ArrayList<>();
    if (!readOnly.isEmpty()) {
      if (action == MirrorAction.REMOVE) {
        throw new ApiException(
            ErrorCode.POLICY_VIOLATION,
            "mirror '%s' has %s read-only topic(s), such as '%s': promote them, or delete them with --delete-topics"
                .formatted(
                    name,
                    readOnly.size(),
                    image.topicsById().get(readOnly.get(0).topicId()).name()));
      }
      // A refusal of single topics would leave them read-only, without their mirror.
      TopicProtection protection = TopicProtection.in(image);
      readOnly.forEach(it -> protection.checkDeletion(image.topicsById().get(it.topicId()).name()));
      records.addAll(topics.delete(image, new DeleteTopicsRequest().topics(readOnly)).records());
    }
    records.add(new MirrorRemovalRecord().name(name));
    return records;
  }

  private static ApiException invalid(String message) {
    return new ApiException(ErrorCode.INVALID_REQUEST, message);
  }
}
