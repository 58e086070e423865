package io.gofka;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameStartingWith;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.gofka.cluster.internals.GrpcInternals;
import io.gofka.cluster.internals.ReusablePorts;
import io.gofka.common.Clock;
import io.gofka.common.internals.VertxWarnings;
import io.gofka.log.message.LogAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.protocol.ApiKey;
import io.gofka.support.ClassesWithImports;
import io.gofka.support.PackageOrder;
import io.vertx.core.eventbus.EventBus;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Which way imports point, and what a core may not touch. A rule that is wrong changes together
 * with this test.
 */
@AnalyzeClasses(locations = ArchitectureTest.Product.class)
@ArchTag("ci") // ArchUnit's engine doesn't read @InCi.
class ArchitectureTest {
  public static final class Product implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> test) {
      return Set.of(Location.of(ClassesWithImports.jar().toUri()));
    }
  }

  private static final String[] FEATURES = {
    "io.gofka.protocol.record..",
    "io.gofka.platform.disk..",
    "io.gofka.metadata..",
    "io.gofka.log..",
    "io.gofka.coordinator..",
    "io.gofka.chaos.fault.."
  };

  /**
   * Classes that touch the outside, and say so in their name; nested classes go with the class
   * around them.
   */
  private static final DescribedPredicate<JavaClass> SHELL =
      DescribedPredicate.describe(
          "a shell class",
          javaClass -> {
            JavaClass outer = javaClass;
            while (outer.getEnclosingClass().isPresent()) {
              outer = outer.getEnclosingClass().get();
            }
            return simpleNameEndingWith("Verticle").test(outer)
                || simpleNameEndingWith("Shell").test(outer)
                || outer.getSimpleName().equals("NodeRegistry")
                || simpleNameStartingWith("File").test(outer)
                || simpleNameStartingWith("Grpc").test(outer);
          });

  /** A list of bus addresses, or a request that is declared in it. */
  private static final DescribedPredicate<JavaClass> ADDRESSES =
      DescribedPredicate.describe(
          "bus addresses", javaClass -> javaClass.getName().matches(".*Addresses(\\$.*)?"));

  /** The classes behind {@code stateIn}. */
  private static final DescribedPredicate<JavaClass> FOLDER_STORE =
      DescribedPredicate.describe(
          "the store in a folder",
          javaClass ->
              javaClass.getName().matches("io\\.gofka\\.streams\\.state\\..*(Rocks|Folder).*"));

  /** Classes without I/O, clock and threads, which simulations run as they are. */
  private static final DescribedPredicate<JavaClass> CORE =
      resideInAnyPackage(FEATURES)
          .or(
              resideInAnyPackage(
                  "io.gofka.streams.state..",
                  "io.gofka.streams.operator..",
                  "io.gofka.streams.topology..",
                  "io.gofka.streams.task..",
                  "io.gofka.streams.assign.."))
          .and(DescribedPredicate.not(SHELL.or(FOLDER_STORE)));

  private static ArchRule only(String aPackage, String... allowed) {
    return noClasses()
        .that()
        .resideInAPackage(aPackage)
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("io.gofka..")
                .and(DescribedPredicate.not(resideInAnyPackage(allowed))))
        .as(aPackage + " imports nothing of ours but " + String.join(", ", allowed));
  }

  /** Each package may import those named before it, not those behind. */
  private static ArchRule inOrder(String... packages) {
    CompositeArchRule rule = null;
    for (int i = 0; i < packages.length - 1; i++) {
      ArchRule next =
          noClasses()
              .that()
              .resideInAPackage(packages[i])
              .should()
              .dependOnClassesThat()
              .resideInAnyPackage(Arrays.copyOfRange(packages, i + 1, packages.length));
      rule = rule == null ? CompositeArchRule.of(next) : rule.and(next);
    }
    return rule.as("imports point from " + String.join(" ← ", packages));
  }

  /**
   * The public types of a package name only types of the packages that match, also as type
   * arguments.
   */
  private static ArchRule showOnly(String aPackage, String allowedPackages) {
    return classes()
        .that()
        .resideInAPackage(aPackage)
        .and()
        .arePublic()
        .should(
            new ArchCondition<JavaClass>("show only types of " + allowedPackages) {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                Stream<JavaClass> ofMembers =
                    type.getMembers().stream()
                        .filter(member -> member.getModifiers().contains(JavaModifier.PUBLIC))
                        .map(JavaMember::getAllInvolvedRawTypes)
                        .flatMap(Set::stream);
                Stream.concat(ofMembers, type.getAllClassesSelfIsAssignableTo().stream())
                    .filter(shown -> !shown.getPackageName().matches(allowedPackages))
                    .forEach(
                        shown ->
                            events.add(
                                SimpleConditionEvent.violated(
                                    type, type.getName() + " shows " + shown.getName())));
              }
            });
  }

  /** The top-level packages, and last the classes beside them. */
  private static final String[] TOP_LEVEL =
      Stream.concat(
              PackageOrder.TOP_LEVEL.stream().map(name -> "io.gofka." + name + ".."),
              Stream.of("io.gofka"))
          .toArray(String[]::new);

  @ArchTest static final ArchRule IMPORTS_POINT_ONE_WAY = inOrder(TOP_LEVEL);

  @ArchTest
  static final ArchRule EVERY_PACKAGE_HAS_ITS_PLACE_IN_THE_ORDER =
      classes().should().resideInAnyPackage(TOP_LEVEL);

  @ArchTest
  static final ArchRule CLIENT_KNOWS_NO_NODE =
      only(
          "io.gofka.client..",
          "io.gofka.client..",
          "io.gofka.schema..",
          "io.gofka.protocol..",
          "io.gofka.common..");

  /**
   * Tools reach a cluster only through a client. They know the form of a bucket's error messages.
   */
  @ArchTest
  static final ArchRule TOOLS_KNOW_NO_NODE =
      only(
          "io.gofka.tools..",
          "io.gofka.tools..",
          "io.gofka.streams..",
          "io.gofka.client..",
          "io.gofka.platform.bucket",
          "io.gofka.schema..",
          "io.gofka.protocol..",
          "io.gofka.common..");

  @ArchTest
  static final ArchRule BUS_KNOWS_NO_FEATURE =
      only("io.gofka.platform.bus..", "io.gofka.platform.bus..", "io.gofka.common..");

  @ArchTest
  static final ArchRule PARTS_OF_THE_PLATFORM_SHARE_ONLY_THE_BUS =
      slices()
          .matching("io.gofka.platform.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(alwaysTrue(), resideInAnyPackage("io.gofka.platform.bus"))
          .ignoreDependency(
              resideInAnyPackage("io.gofka.platform.bucket"),
              nameMatching(".*\\.config\\.Remote(Config|Requests.*)"));

  @ArchTest
  static final ArchRule METADATA_FOLDERS =
      inOrder(
          "io.gofka.metadata.image",
          "io.gofka.metadata.raft..",
          "io.gofka.metadata.record",
          "io.gofka.metadata.command",
          "io.gofka.metadata.election",
          "io.gofka.metadata.decision",
          "io.gofka.metadata.recovery",
          "io.gofka.metadata.controller",
          "io.gofka.metadata.node");

  @ArchTest
  static final ArchRule RAFT_KNOWS_NOTHING_OF_WHAT_IT_REPLICATES =
      only(
          "io.gofka.metadata.raft..",
          "io.gofka.metadata.raft..",
          "io.gofka.platform..",
          "io.gofka.common..");

  @ArchTest
  static final ArchRule LOGS_AND_COORDINATORS_DECIDE_BY_THE_IMAGE =
      noClasses()
          .that(resideInAnyPackage("io.gofka.log..", "io.gofka.coordinator.."))
          .and(DescribedPredicate.not(SHELL))
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("io.gofka.metadata..")
                  .and(DescribedPredicate.not(resideInAnyPackage("io.gofka.metadata.image")))
                  .and(DescribedPredicate.not(ADDRESSES)));

  @ArchTest
  static final ArchRule LOGS_KNOW_MIRRORS_ONLY_AS_TOPIC_WRITERS =
      noClasses()
          .that()
          .resideInAPackage("io.gofka.log..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching("io\\.gofka\\.metadata\\.image\\.Mirror.*");

  /** A mirror may also ask for offsets, as any client does. */
  @ArchTest
  static final ArchRule MIRRORS_USE_ONLY_THEIR_OWN_ADDRESSES_OF_A_SHARD =
      noClasses()
          .that()
          .resideInAPackage("io.gofka.mirror..")
          .should()
          .accessFieldWhere(
              DescribedPredicate.describe(
                  "the field is a shard's address for other senders",
                  access ->
                      access.getTargetOwner().isEquivalentTo(LogAddresses.class)
                          && !access.getName().matches("LOG_.*MIRROR.*|LOG_FIND_OFFSETS")));

  /** The verticle only connects the addresses. */
  @ArchTest
  static final ArchRule SHARDS_SERVE_MIRRORS_ONLY_IN_SHARD_MIRRORS =
      noClasses()
          .that()
          .resideInAPackage("io.gofka.log..")
          .and()
          .resideOutsideOfPackage("io.gofka.log.message")
          .and()
          .haveNameNotMatching(".*\\.(ShardMirrors|LogShardVerticle)(\\$.*)?")
          .should()
          .dependOnClassesThat()
          .haveNameMatching("io\\.gofka\\.log\\.message\\.\\w*Mirror.*");

  private static final String BEHIND_SHARD_TIER =
      "(No)?BucketTier|Shard(Uploads|Confirmations|RemoteReads)|PartitionUploads";

  /** Other classes may only construct the parts. */
  @ArchTest
  static final ArchRule SHARDS_REACH_THE_BUCKET_ONLY_THROUGH_SHARD_TIER =
      noClasses()
          .that()
          .resideInAPackage("io.gofka.log.shard..")
          .and()
          .haveNameNotMatching(".*\\.(" + BEHIND_SHARD_TIER + ")(\\$.*)?")
          .should()
          .accessTargetWhere(
              DescribedPredicate.describe(
                  "the target uploads or reads from the bucket",
                  access ->
                      access.getName().matches("LOG_.*_REMOTE|LOG_READ_LAST_META")
                          || (access
                                  .getTargetOwner()
                                  .getSimpleName()
                                  .matches(BEHIND_SHARD_TIER + "|Uploader|RemoteReads")
                              && !access.getName().equals("<init>"))));

  /** A broker without mirrors loads the handlers, but no class of the client. */
  @ArchTest
  static final ArchRule HANDLERS_OF_MIRRORS_NEED_NO_CLIENT =
      only(
          "io.gofka.mirror.api",
          "io.gofka.mirror.api",
          "io.gofka.broker.api",
          "io.gofka.metadata..",
          "io.gofka.platform..",
          "io.gofka.protocol..",
          "io.gofka.common..");

  @ArchTest
  static final ArchRule RUNTIME_KNOWS_NO_COORDINATOR =
      noClasses()
          .that()
          .resideInAPackage("io.gofka.coordinator.runtime..")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("io.gofka.coordinator..")
                  .and(
                      DescribedPredicate.not(
                          resideInAnyPackage("io.gofka.coordinator.runtime.."))));

  @ArchTest
  static final ArchRule COORDINATORS_ASK_EACH_OTHER_OVER_THE_BUS =
      slices()
          .matching("io.gofka.coordinator.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(
              alwaysTrue(), resideInAnyPackage("io.gofka.coordinator.runtime..").or(ADDRESSES))
          .ignoreDependency(
              resideInAnyPackage("io.gofka.coordinator.group.."),
              resideInAnyPackage("io.gofka.coordinator.share.state"));

  @ArchTest
  static final ArchRule BROKER_FOLDERS =
      inOrder("io.gofka.broker.telemetry..", "io.gofka.broker.api..", "io.gofka.broker.network..");

  private static final String[] FOLDERS_OF_LOG = {
    "io.gofka.log.disk",
    "io.gofka.log.compact",
    "io.gofka.log.segment",
    "io.gofka.log.producer",
    "io.gofka.log.partition",
    "io.gofka.log.tier..",
    "io.gofka.log.shard.table",
    "io.gofka.log.shard.work",
    "io.gofka.log.shard.tier",
    "io.gofka.log.shard.read",
    "io.gofka.log.shard.leader",
    "io.gofka.log.shard.append",
    "io.gofka.log.shard.cleaning",
    "io.gofka.log.shard.directory",
    "io.gofka.log.shard.replication",
    "io.gofka.log.shard.query",
    "io.gofka.log.shard"
  };

  @ArchTest static final ArchRule LOG_FOLDERS = inOrder(FOLDERS_OF_LOG);

  @ArchTest
  static final ArchRule EVERY_FOLDER_OF_THE_SHARD_HAS_ITS_PLACE_IN_THE_ORDER =
      classes()
          .that()
          .resideInAPackage("io.gofka.log.shard..")
          .should()
          .resideInAnyPackage(FOLDERS_OF_LOG);

  @ArchTest
  static final ArchRule NO_PART_TAKES_THE_WHOLE_SHARD =
      noClasses()
          .that()
          .haveNameNotMatching(".*\\.LogShard(Verticle)?(\\$.*)?")
          .should()
          .dependOnClassesThat()
          .haveSimpleName("LogShard");

  /** Who asks a shard knows its messages, not its logs. */
  @ArchTest
  static final ArchRule LOG_MESSAGES =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.gofka.log..", "io.gofka.node..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.gofka.log.segment",
              "io.gofka.log.producer",
              "io.gofka.log.partition",
              "io.gofka.log.shard..");

  @ArchTest
  static final ArchRule RAFT_FOLDERS =
      inOrder(
          "io.gofka.metadata.raft",
          "io.gofka.metadata.raft.core",
          "io.gofka.metadata.raft.formation",
          "io.gofka.metadata.raft.storage",
          "io.gofka.metadata.raft.shell");

  @ArchTest
  static final ArchRule REPLICA =
      noClasses()
          .that()
          .resideInAPackage("io.gofka.log.replica..")
          .and(DescribedPredicate.not(SHELL.or(ADDRESSES)))
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("io.gofka..")
                  .and(
                      DescribedPredicate.not(
                          resideInAnyPackage(
                              "io.gofka.log.replica..",
                              "io.gofka.metadata.image..",
                              "io.gofka.common.."))));

  private static final String[] ADAPTERS = {
    "io.gofka.common.internals", "io.gofka.cluster.internals"
  };

  /** Vert.x's TLS factories count too: they depend on how Vert.x builds its pipeline. */
  private static final String INTERNAL_PACKAGES =
      "(io\\.vertx|io\\.netty|com\\.hazelcast)\\b.*\\.(impl|internal|spi\\.tls)\\b.*";

  @ArchTest
  static final ArchRule ONLY_ADAPTERS_USE_THE_INTERNALS_OF_LIBRARIES =
      noClasses()
          .that()
          .resideOutsideOfPackages(ADAPTERS)
          .should()
          .dependOnClassesThat(nameMatching(INTERNAL_PACKAGES))
          .orShould()
          .accessTargetWhere(accessTo("io\\.netty\\..*\\.unsafe\\(.*"));

  /** StreamSocket names only its own handler. */
  @ArchTest
  static final ArchRule ONLY_ADAPTERS_FIND_THE_HANDLERS_OF_VERTX_BY_NAME =
      noClasses()
          .that()
          .resideOutsideOfPackages(ADAPTERS)
          .and()
          .doNotHaveSimpleName("StreamSocket")
          .should()
          .accessTargetWhere(
              accessTo(
                  ".*ChannelPipeline\\.(addBefore|get|context|remove|replace)\\(java.lang.String.*"));

  /** FileMappings opens a class of the JDK, and PlainValues opens the user's records. */
  @ArchTest
  static final ArchRule REFLECTION_OPENS_NO_LIBRARY =
      noClasses()
          .that()
          .haveNameNotMatching(".*\\.(FileMappings|PlainValues)(\\$.*)?")
          .should()
          .accessTargetWhere(
              accessTo("java\\.lang\\..*\\.((set|trySet)Accessible|privateLookupIn)\\(.*"));

  private static DescribedPredicate<JavaAccess<?>> accessTo(String fullNames) {
    Pattern pattern = Pattern.compile(fullNames);
    return DescribedPredicate.describe(
        "the target matches " + fullNames,
        access -> pattern.matcher(access.getTarget().getFullName()).matches());
  }

  /** The compiler inlines the only constants that StandardLogging takes from VertxWarnings. */
  @ArchTest
  static final ArchRule RULES_SEE_WHAT_ONLY_THE_SOURCE_NAMES =
      classes()
          .that()
          .haveSimpleName("StandardLogging")
          .should()
          .dependOnClassesThat()
          .areAssignableTo(VertxWarnings.class);

  /** Its classes are loaded only when it is configured. */
  @ArchTest
  static final ArchRule ONLY_DISCOVERY_KNOWS_HAZELCAST =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.gofka.cluster.discovery..")
          .and()
          .doNotBelongToAnyOf(ReusablePorts.class)
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.hazelcast..");

  /** Its classes are loaded only with a bucket or AWS IAM, and the jar for tests lacks them. */
  @ArchTest
  static final ArchRule ONLY_THE_S3_CLIENT_KNOWS_THE_AWS_SDK =
      noClasses()
          .that()
          .haveNameNotMatching(
              ".*\\.(S3(Bucket|Connections|Credentials)|Aws(Signer|RoleKeys))(\\$.*)?")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("software.amazon..", "org.apache.hc..");

  @ArchTest
  static final ArchRule ONLY_RPC_KNOWS_HOW_NODES_TALK =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.gofka.cluster.rpc..")
          .and()
          .doNotBelongToAnyOf(GrpcInternals.class)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.gofka.cluster.rpc.proto..", "io.vertx.grpc..");

  @ArchTest
  static final ArchRule ONLY_RPC_AND_ITS_LANGUAGE_KNOW_PROTOBUF =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.gofka.cluster.rpc..", "io.gofka.schema.protobuf..")
          .and()
          .haveNameNotMatching("io\\.gofka\\.client\\..*Protobuf(Codec|Format)")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("com.google.protobuf..", "com.squareup..", "kotlin..");

  @ArchTest
  static final ArchRule ONLY_ITS_LANGUAGE_AND_CODEC_KNOW_AVRO =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.gofka.schema.avro..")
          .and()
          .haveNameNotMatching(
              "io\\.gofka\\.client\\..*(Avro(Codec|Format)|GeneratedClasses)(\\$.*)?")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.avro..");

  @ArchTest
  static final ArchRule ONLY_ITS_LANGUAGE_KNOWS_THE_VALIDATOR_OF_JSON_SCHEMA =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.gofka.schema.json..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.networknt..");

  /** Who depends on the client gets these libraries; all others are optional in the POM. */
  private static final DescribedPredicate<JavaClass> OPTIONAL_LIBRARY =
      DescribedPredicate.not(
          resideInAnyPackage(
              "io.gofka..",
              "java..",
              "javax.crypto..",
              "javax.net.ssl..",
              "javax.security..",
              "com.sun.security.auth.module..",
              "io.vertx.core..",
              "io.netty..",
              "io.smallrye..",
              "org.slf4j..",
              "net.jpountz..",
              "org.xerial.snappy..",
              "com.fasterxml.jackson.core..", // Vert.x needs it; only databind is optional.
              "com.github.luben.zstd..",
              "com.google.errorprone.annotations..",
              ""));

  /** Only those who use one of these codecs load it. */
  private static final String CODECS_OF_LIBRARIES =
      ".*\\.((Json|Jackson3|Kafka|Avro|Protobuf)Codec|(Json|Jackson3)NumberCheck|(Avro|Protobuf)Format|GeneratedClasses)(\\$.*)?";

  private static final String OF_MICROMETER =
      "io\\.gofka\\.client\\.(MicrometerMetrics|observe\\.MicrometerMeters)(\\$.*)?";
  private static final String OF_OPENTELEMETRY =
      "io\\.gofka\\.client\\.(OpenTelemetryTracing|observe\\.OpenTelemetryTracer)(\\$.*)?";

  @ArchTest
  static final ArchRule ONLY_ITS_METERS_KNOW_MICROMETER = onlyIn(OF_MICROMETER, "io.micrometer..");

  @ArchTest
  static final ArchRule ONLY_ITS_TRACER_KNOWS_OPENTELEMETRY =
      onlyIn(OF_OPENTELEMETRY, "io.opentelemetry..");

  /** No other class needs the library, or one of the classes that need it. */
  private static ArchRule onlyIn(String names, String library) {
    return noClasses()
        .that()
        .haveNameNotMatching(names)
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(library).or(HasName.Predicates.nameMatching(names)));
  }

  @ArchTest
  static final ArchRule CLIENT_NEEDS_FEW_LIBRARIES =
      noClasses()
          .that()
          .resideInAnyPackage("io.gofka.client..", "io.gofka.protocol..", "io.gofka.common..")
          .and()
          .resideOutsideOfPackage("io.gofka.protocol.codegen..")
          .and()
          .haveNameNotMatching(CODECS_OF_LIBRARIES)
          .and()
          .haveNameNotMatching(OF_MICROMETER + "|" + OF_OPENTELEMETRY)
          .should()
          .dependOnClassesThat(OPTIONAL_LIBRARY)
          .as("the client needs no library that is optional in the POM");

  /** A runtime may lack these modules of the JDK. */
  @ArchTest
  static final ArchRule ONLY_CLASSES_FOR_KERBEROS_KNOW_ITS_MODULES =
      noClasses()
          .that()
          .haveNameNotMatching(".*\\.Kerberos[A-Z][^.]*")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("javax.security..", "com.sun.security..")
                  .and(DescribedPredicate.not(resideInAnyPackage("javax.security.auth.x500.."))));

  @ArchTest
  static final ArchRule STREAMS_NEEDS_NO_MORE_LIBRARIES_BUT_ROCKSDB =
      noClasses()
          .that()
          .resideInAPackage("io.gofka.streams..")
          .should()
          .dependOnClassesThat(
              OPTIONAL_LIBRARY.and(DescribedPredicate.not(resideInAnyPackage("org.rocksdb.."))));

  /** They are loaded only for state in a folder. */
  @ArchTest
  static final ArchRule ONLY_ITS_STORE_KNOWS_ROCKSDB =
      noClasses()
          .that(DescribedPredicate.not(FOLDER_STORE))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.rocksdb..");

  @ArchTest
  static final ArchRule STREAMS_KNOWS_NO_NODE =
      only(
          "io.gofka.streams..",
          "io.gofka.streams..",
          "io.gofka.client..",
          "io.gofka.protocol..",
          "io.gofka.common..");

  private static final String[] FOLDERS_OF_STREAMS =
      Stream.of(
              "state",
              "operator",
              "topology",
              "task",
              "access",
              "query",
              "assign",
              "status",
              "instance",
              "driver")
          .map(name -> "io.gofka.streams." + name + "..")
          .toArray(String[]::new);

  @ArchTest static final ArchRule STREAMS_FOLDERS = inOrder(FOLDERS_OF_STREAMS);

  @ArchTest
  static final ArchRule EVERY_FOLDER_OF_STREAMS_HAS_ITS_PLACE_IN_THE_ORDER =
      classes()
          .that()
          .resideInAPackage("io.gofka.streams.*..")
          .should()
          .resideInAnyPackage(FOLDERS_OF_STREAMS);

  /** The folders below the public packages may change with each release. */
  @ArchTest
  static final ArchRule USERS_OF_STREAMS_SEE_ONLY_PUBLIC_TYPES =
      showOnly(
          "io.gofka.streams", "java\\..*|io\\.smallrye\\.mutiny|io\\.gofka\\.(client|streams)");

  /** The controller takes and answers them as they are: they travel to it from other nodes. */
  @ArchTest
  static final ArchRule REQUESTS_AND_RESPONSES_STOP_AT_THE_EDGE_AND_AT_THE_CONTROLLER =
      noClasses()
          .that()
          .resideInAnyPackage(FEATURES)
          .and()
          .resideOutsideOfPackage("io.gofka.metadata..")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("io.gofka.protocol.message..")
                  .and(simpleNameEndingWith("Request").or(simpleNameEndingWith("Response"))));

  /** Their versions belong to the API layer, and to the way between nodes. */
  @ArchTest
  static final ArchRule NO_FEATURE_ASKS_FOR_THE_VERSION_OF_A_REQUEST =
      noClasses()
          .that()
          .resideInAnyPackage(FEATURES)
          .and()
          .resideOutsideOfPackage("io.gofka.metadata.command..")
          .should()
          .dependOnClassesThat()
          .areAssignableTo(ApiKey.class);

  @ArchTest
  static final ArchRule GENERATOR_STAYS_OUT_OF_THE_RUNTIME =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.gofka.protocol.codegen..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.gofka.protocol.codegen..");

  @ArchTest
  static final ArchRule CORES_DO_NO_IO =
      noClasses()
          .that(CORE)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "io.vertx..",
                      "java.nio.file..",
                      "java.nio.channels..",
                      "java.net..",
                      "io.netty.channel..")
                  // Part of what a Disk says, whatever it consists of.
                  .and(
                      DescribedPredicate.not(
                          JavaClass.Predicates.equivalentTo(NoSuchFileException.class))));

  @ArchTest
  static final ArchRule CORES_READ_NO_CLOCK_AND_DRAW_NO_RANDOM_NUMBERS =
      noClasses()
          .that(CORE)
          .should()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(UUID.class, "randomUUID")
          .orShould()
          .callConstructor(Random.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(ThreadLocalRandom.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Thread.class);

  /** A task gets the time with each event, and its owner chooses the thread. */
  @ArchTest
  static final ArchRule CORES_OF_STREAMS_HAVE_NO_CLOCK_AND_NO_EXECUTOR =
      noClasses()
          .that(CORE)
          .and()
          .resideInAPackage("io.gofka.streams..")
          .and()
          .doNotHaveSimpleName("Now") // The owner of a task reads the clock by it.
          .should()
          .dependOnClassesThat(
              JavaClass.Predicates.assignableTo(Clock.class)
                  .or(JavaClass.Predicates.assignableTo(Executor.class)));

  /** The others here measure how many nanoseconds something takes. */
  @ArchTest
  static final ArchRule ONLY_THE_CLOCK_READS_THE_TIME =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.gofka.protocol.codegen..")
          .and()
          .doNotBelongToAnyOf(Clock.class)
          .and()
          .haveNameNotMatching(
              ".*\\.(LogCleanerVerticle|ProcessorWaits|BlockedThreadLog|PendingRequest|Stopwatch)(\\$.*)?")
          .should()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(Instant.class, "now");

  /** All others of ours, and the libraries, have other names in the jar for tests. */
  @ArchTest
  static final ArchRule TESTS_SEE_ONLY_TYPES_THAT_KEEP_THEIR_NAMES =
      showOnly("io.gofka.testing", "java\\..*|io\\.gofka\\.testing");

  /** A logger with the name of its class would get another name when the class moves. */
  @ArchTest
  static final ArchRule LOGGERS_ARE_NAMED_IN_ONE_PLACE =
      noClasses().should().callMethod(LoggerFactory.class, "getLogger", Class.class);

  /** Other consumers warn of messages that are on their way when a node stops. */
  @ArchTest
  static final ArchRule ONLY_THE_BUS_CREATES_CONSUMERS =
      noClasses()
          .that()
          .doNotBelongToAnyOf(Bus.class)
          .should()
          .callMethodWhere(
              target(owner(assignableTo(EventBus.class)))
                  .and(target(nameMatching("consumer|localConsumer"))));

  @ArchTest
  static final ArchRule VERTICLES_THAT_USE_THE_BUS_EXTEND_BUS_VERTICLE =
      noClasses()
          .that()
          .areAssignableTo(io.vertx.core.VerticleBase.class)
          .and()
          .areNotAssignableTo(BusVerticle.class)
          .should()
          .dependOnClassesThat()
          .areAssignableTo(Bus.class);

  @ArchTest
  static final ArchRule VERTICLES_END_IN_VERTICLE =
      classes()
          .that()
          .areAssignableTo(io.vertx.core.VerticleBase.class)
          .should()
          .haveSimpleNameEndingWith("Verticle");
}
