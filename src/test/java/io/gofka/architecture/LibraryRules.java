package io.gofka.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.gofka.architecture.ClassKinds.FOLDER_STORE;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.gofka.cluster.internals.GrpcInternals;
import io.gofka.cluster.internals.ReusablePorts;

/** Which classes may use which library. */
final class LibraryRules {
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
      ".*\\.((Json|Jackson3|Kafka|Avro|Protobuf)Codec|(Json|Jackson3)(Number|Primitive)Check|(Avro|Protobuf)Format|GeneratedClasses)(\\$.*)?";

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

  private LibraryRules() {}
}
