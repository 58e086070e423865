package io.gofka.dashboard.area.now;

import io.gofka.common.DiskHealth;
import io.gofka.common.Words;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.area.group.GroupTrouble;
import io.gofka.dashboard.area.node.NodeTrouble;
import io.gofka.dashboard.area.node.Placement;
import io.gofka.dashboard.area.topic.MirroredTopic;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.PartitionCount;
import io.gofka.tools.tiered.TieredTopic;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The health of a cluster in one sentence, and a second one that explains it.
 *
 * @param said what counts
 * @param rest why, or what else is to be known
 * @param group named in one of them; empty for none
 * @param manual the page and heading with the remedy; empty if all is well
 */
record Health(
    Level level, String said, String rest, Optional<String> group, Optional<String> manual) {
  /** A longer cause is only on the page of its topic. */
  private static final int MAX_CAUSE_CHARS = 160;

  private static final String DISK_MANUAL = "troubleshooting#a-disk-hangs-or-has-damaged-records";

  private static final String READY = "The cluster is ready.";
  private static final String NO_TOPIC = " There is no topic yet.";

  /** How the cluster is. */
  enum Level {
    OK,
    /** Nothing is known to be wrong, but a part is unknown. */
    UNKNOWN,
    WARN,
    BAD,
    /** Worse than it should be, because somebody has broken something on purpose. */
    FAULT;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A group that is behind.
   *
   * @param behind for people, such as {@code 42 s}
   * @param losing whether it falls back further
   */
  record Laggard(String group, String behind, boolean losing) {}

  /**
   * What the sentences depend on.
   *
   * @param brokers registered ones
   * @param controllerKnown whether a controller leads
   * @param troubles of nodes, the gravest first
   * @param recovering brokers that are back and catch up, such as {@code broker 2}
   * @param laggard the group that is furthest behind, when that is worth a word
   */
  record Situation(
      Placement placement,
      int brokers,
      boolean controllerKnown,
      List<NodeTrouble> troubles,
      List<String> recovering,
      Optional<Laggard> laggard) {}

  static Health of(Situation now) {
    Placement placement = now.placement();
    if (now.brokers() == 0) {
      return new Health(Level.BAD, "No broker is up.", "Start one, and it appears here.")
          .withManual("troubleshooting#a-node-doesnt-start-or-ends");
    }
    if (placement.withoutLeader().all() > 0) {
      return new Health(
              worse(now, Level.BAD),
              partitions(placement.withoutLeader(), placement, "has no leader.", "have no leader."),
              cause(now).map(Words::capital).orElse("No in-sync replica can be reached") + ".")
          .withManual("troubleshooting#a-partition-has-no-leader");
    }
    if (!now.controllerKnown()) {
      return new Health(
              worse(now, Level.BAD),
              "There is no active controller.",
              "Clients go on, but no leader can be elected"
                  + cause(now).map(why -> ": " + why).orElse("")
                  + ".")
          .withManual("troubleshooting#nodes-dont-work-together");
    }
    if (placement.belowMinimum().all() > 0) {
      return new Health(
              worse(now, Level.BAD),
              partitions(placement.belowMinimum(), placement, "refuses", "refuse")
                  + " records with acks=all.",
              "Too few replicas are in sync" + cause(now).map(why -> ": " + why).orElse("") + ".")
          .withManual("troubleshooting#records-arent-written");
    }
    if (placement.withFewerCopies().all() > 0) {
      return fewerCopies(now).withManual("cluster#when-nodes-fail");
    }
    return whole(now);
  }

  /** Records that a group leaves unread come first, unless the cluster itself has trouble. */
  Health with(List<GroupLag> worstFirst) {
    List<GroupLag> unread = worstFirst.stream().takeWhile(GroupLag::leavesRecordsUnread).toList();
    if (unread.isEmpty()) {
      return this;
    }
    GroupLag worst = unread.get(0);
    GroupTrouble trouble = worst.trouble().orElseThrow();
    String first = trouble.said(worst.group()) + ".";
    int more = unread.size() - 1;
    String others =
        more == 0
            ? ""
            : " "
                + number(more)
                + (more == 1 ? " more group leaves" : " more groups leave")
                + " records unread.";
    Optional<String> named = Optional.of(worst.group());
    if (level != Level.OK) {
      return new Health(level, said, rest + " " + first + others, named, manual);
    }
    String detail =
        trouble.kind() == GroupTrouble.Kind.LOST_MEMBERS
            ? (worst.records() == 1
                ? "1 record waits"
                : "Up to " + number(worst.records()) + " records wait")
            : Words.capital(trouble.detail());
    return new Health(Level.WARN, first, detail + "." + others + " " + said, named, manual)
        .withManual("dashboard#warnings-about-groups");
  }

  /**
   * A mirrored topic that needs somebody comes first, unless there is other trouble.
   *
   * @param more how many others need somebody
   */
  Health with(MirroredTopic worst, int more) {
    boolean isStopped = worst.state().isStopped();
    String state = isStopped ? "stopped" : worst.state().label();
    String first = "The mirror of " + worst.topic().name() + " is " + state + ".";
    String others =
        more == 0
            ? ""
            : number(more)
                + (more == 1
                    ? " more mirrored topic needs attention. "
                    : " more mirrored topics need attention. ");
    if (level != Level.OK) {
      return new Health(level, said, (rest + " " + first + " " + others).strip(), group, manual);
    }
    String cause =
        worst.notes().stream()
            .findFirst()
            .map(note -> note.split("(?<=\\.) ", 2)[0] + " ")
            .filter(sentence -> sentence.length() <= MAX_CAUSE_CHARS)
            .orElse("");
    return new Health(isStopped ? Level.BAD : Level.WARN, first, cause + others + said)
        .withManual("mirror#when-a-topic-needs-you");
  }

  /**
   * A stalled disk comes first, unless there is other trouble. A disk that recovers only explains
   * other trouble, because its broker is still fenced.
   *
   * @param node such as {@code broker 2}
   */
  Health withDisk(String node, DiskHealth disk) {
    String first = "The disk of " + node + " " + disk.predicate() + ".";
    if (level != Level.OK && disk.isStalledOrRecovering()) {
      return new Health(level, said, rest + " " + first, group, manual);
    }
    return disk.isStalled()
        ? new Health(Level.BAD, "The disk of " + node + " is stalled.", "Writes wait for it.")
            .withManual(DISK_MANUAL)
        : this;
  }

  /**
   * Damaged records come first, unless there is other trouble.
   *
   * @param brokers such as {@code broker 2}
   */
  Health withDamage(List<String> brokers) {
    if (brokers.isEmpty()) {
      return this;
    }
    String first =
        Words.capital(list(brokers))
            + (brokers.size() == 1 ? " has" : " have")
            + " damaged records.";
    return level == Level.OK
        ? new Health(
                Level.BAD, first, "Reads of these records fail. The page Doctor names the offsets.")
            .withManual(DISK_MANUAL)
        : new Health(level, said, rest + " " + first, group, manual);
  }

  /** Tiered topics that have a problem come first, unless there is other trouble. */
  Health withTiered(List<TieredTopic> failing) {
    if (failing.isEmpty()) {
      return this;
    }
    int more = failing.size() - 1;
    String others = more == 0 ? "" : " and " + number(more) + (more == 1 ? " other" : " others");
    String first = "Tiered storage fails for " + failing.get(0).name() + others + ".";
    return level == Level.OK
        ? new Health(Level.WARN, first, "Its page says why. " + said)
            .withManual("tiered#when-something-fails")
        : new Health(level, said, rest + " " + first, group, manual);
  }

  /** The same for a copy of the cluster that has used the bucket. */
  Health withBucket(BucketOwnership ownership) {
    if (!ownership.hasConflict()) {
      return this;
    }
    String first = "A copy of this cluster has used the bucket.";
    String remedy = "Deletions there are paused until you run gofka tiered claim.";
    return level == Level.OK
        ? new Health(Level.WARN, first, remedy + " " + said)
            .withManual("tiered#if-a-copy-has-used-the-same-bucket-and-prefix")
        : new Health(level, said, rest + " " + first + " " + remedy, group, manual);
  }

  /** Any other trouble comes first. A single broker has no place for another replica. */
  Health withSingleReplicas(Placement placement) {
    int single = placement.withOneCopy();
    if (level != Level.OK || single == 0 || placement.image().brokers().size() < 2) {
      return this;
    }
    return new Health(
            Level.WARN,
            number(single)
                + (single == 1 ? " partition has" : " partitions have")
                + " only one replica.",
            "One failed disk loses records. The page Doctor has the command that adds replicas. "
                + rest,
            group,
            manual)
        .withManual("cluster#change-the-replication-factor");
  }

  /**
   * Without current metadata, nothing is known about the health. Unknown controllers forbid the
   * level OK, so call this method last.
   */
  Health withGaps(Optional<Gap> metadata, Optional<Gap> quorum) {
    if (metadata.isPresent()) {
      return new Health(
          metadata.get().kind() == Gap.Kind.PENDING ? Level.UNKNOWN : Level.BAD,
          "The health of the cluster is unknown.",
          metadata.get().why());
    }
    if (quorum.isEmpty()) {
      return this;
    }
    Level best = quorum.get().kind() == Gap.Kind.FAILED ? Level.WARN : Level.UNKNOWN;
    return new Health(
        level == Level.OK ? best : level,
        said.equals(READY) ? "No partition is visible." : said,
        rest.replace(NO_TOPIC, "") + " The state of the controllers is unknown.",
        group,
        manual);
  }

  private Health(Level level, String said, String rest) {
    this(level, said, rest, Optional.empty(), Optional.empty());
  }

  private Health withManual(String section) {
    return new Health(level, said, rest, group, Optional.of(section));
  }

  private static Health fewerCopies(Situation now) {
    Placement placement = now.placement();
    PartitionCount few = placement.withFewerCopies();
    String some = few.internal() == 0 ? number(few.own()) : few.text();
    String who =
        few.all() == placement.allPartitions()
            ? (few.all() == 1 ? "It runs" : "All run")
            : some + (few.all() == 1 ? " runs" : " run");
    String copies =
        placement.copiesInSync().isEmpty()
            ? "too few in-sync replicas"
            : placement.copiesInSync() + " replicas";
    Optional<String> cause = causeOf(now.troubles().stream().filter(NodeTrouble::broker).toList());
    if (cause.isEmpty() && !now.recovering().isEmpty()) {
      return new Health(
          Level.WARN,
          "Every partition has a leader.",
          Words.capital(list(now.recovering()))
              + (now.recovering().size() == 1 ? " is" : " are")
              + " catching up; until then "
              + who.toLowerCase(Locale.ROOT)
              + " with "
              + copies
              + ".");
    }
    return new Health(
        worse(now, Level.WARN),
        "Every partition has a leader.",
        who + " with " + copies + cause.map(why -> ": " + why).orElse("") + ".");
  }

  /** Every partition has all its copies. */
  private static Health whole(Situation now) {
    Placement placement = now.placement();
    String said =
        placement.partitions() == 0
            ? READY
            : placement.partitions() == 1
                ? "The partition is healthy."
                : "All " + number(placement.partitions()) + " partitions are healthy.";
    if (!now.troubles().isEmpty()) {
      return new Health(
              worse(now, Level.WARN),
              said,
              Words.capital(causeOf(now.troubles()).orElseThrow()) + ".")
          .withManual("cluster#when-nodes-fail");
    }
    String answers = now.brokers() == 1 ? "The broker answers." : "Every broker answers.";
    return now.laggard()
        .map(
            behind ->
                new Health(
                    Level.OK,
                    said,
                    answers
                        + " "
                        + behind.group()
                        + " is "
                        + behind.behind()
                        + " behind"
                        + (behind.losing() ? ", and its lag grows." : "."),
                    Optional.of(behind.group()),
                    Optional.empty()))
        .orElseGet(
            () ->
                new Health(Level.OK, said, placement.topics() == 0 ? answers + NO_TOPIC : answers));
  }

  /** A level of trouble, or that of a fault on purpose when nothing else is the cause. */
  private static Level worse(Situation now, Level level) {
    boolean onPurpose =
        !now.troubles().isEmpty() && now.troubles().stream().allMatch(NodeTrouble::onPurpose);
    return onPurpose ? Level.FAULT : level;
  }

  private static Optional<String> cause(Situation now) {
    return causeOf(now.troubles().stream().filter(NodeTrouble::broker).toList())
        .or(() -> causeOf(now.troubles()));
  }

  /** The first trouble, and how many nodes have others. */
  private static Optional<String> causeOf(List<NodeTrouble> troubles) {
    int more = troubles.size() - 1;
    return troubles.stream()
        .findFirst()
        .map(NodeTrouble::sentence)
        .map(
            first ->
                more == 0
                    ? first
                    : first
                        + "; "
                        + more
                        + " more "
                        + (more == 1 ? "node has" : "nodes have")
                        + " trouble");
  }

  /** As the begin of a sentence. */
  private static String partitions(
      PartitionCount part, Placement placement, String one, String many) {
    boolean all = part.all() == placement.allPartitions();
    if (part.all() == 1) {
      return (all ? "The partition" : part.text()) + " " + one;
    }
    return (all ? "All " : "") + part.text() + " " + many;
  }

  private static String number(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }

  private static String list(List<String> names) {
    return names.size() < 3
        ? String.join(" and ", names)
        : names.get(0) + " and " + (names.size() - 1) + " more brokers";
  }
}
