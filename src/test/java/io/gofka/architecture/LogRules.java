package io.gofka.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.gofka.architecture.ClassKinds.ADDRESSES;
import static io.gofka.architecture.ClassKinds.SHELL;
import static io.gofka.architecture.Imports.inOrder;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.gofka.log.message.LogAddresses;

/** The order of the folders in {@code log}, and the boundaries of a shard. */
final class LogRules {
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
    "io.gofka.log.shard.opening",
    "io.gofka.log.shard.damage",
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

  @ArchTest
  static final ArchRule LOGS_KNOW_MIRRORS_ONLY_AS_TOPIC_WRITERS =
      noClasses()
          .that()
          .resideInAPackage("io.gofka.log..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching("io\\.gofka\\.metadata\\.image\\.Mirror.*");

  /** A mirror may also ask for offsets and read, as any client does. */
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
                          && !access
                              .getName()
                              .matches("LOG_.*MIRROR.*|LOG_FIND_OFFSETS|LOG_READ")));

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

  private LogRules() {}
}
