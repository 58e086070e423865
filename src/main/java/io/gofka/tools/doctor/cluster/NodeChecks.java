package io.gofka.tools.doctor.cluster;

import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.Words;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedCertificate;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.ClusterDescription.ControllerRole;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.Voters;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.CertificateEnd;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Judges the quorum, and the certificates, clocks and releases of the nodes. */
final class NodeChecks {
  private static final int SAFE_VOTERS = 3;
  private static final long MAX_SILENCE_MS = 10_000;
  private static final long MAX_CLOCK_DIFFERENCE_MS = 5_000;
  private static final Set<ErrorCode> NO_ANSWER =
      Set.of(ErrorCode.REQUEST_TIMED_OUT, ErrorCode.BROKER_NOT_AVAILABLE);

  private NodeChecks() {}

  static List<Finding> nodes(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.NODES);
    List<Node> nodes = List.of();
    Set<Integer> stalled = DiskChecks.stalledNodes(facts);
    for (ClusterDescription cluster : verdict.use(facts.cluster())) {
      nodes = cluster.nodes();
      SortedSet<Integer> unanswered = unanswered(facts.nodes().items());
      if (cluster.quorum().leaderId().isPresent()) {
        judgeQuorum(cluster, stalled, verdict);
      } else {
        reportLostQuorum(unanswered, verdict);
      }
      judgeFenced(nodes, stalled, verdict);
      if (cluster.quorum().leaderId().isPresent()) {
        judgeSilence(nodes, unanswered, verdict);
      }
    }
    return verdict.orPassed(
        "%s and %s run."
            .formatted(
                Counts.of(ids(nodes, it -> it.broker().isPresent()).size(), "broker"),
                Counts.of(ids(nodes, NodeChecks::votes).size(), "voting controller")));
  }

  private static void judgeFenced(List<Node> nodes, Set<Integer> stalled, Verdict verdict) {
    List<Integer> silent = ids(nodes, it -> isFenced(it) && !stalled.contains(it.id()));
    if (!silent.isEmpty()) {
      verdict.warn(
          Cause.BROKER_FENCED,
          "Fenced, because down or cut off: " + Words.named("broker", silent) + ".",
          "Start these brokers. 'gofka brokers' shows their state.");
    }
    List<Integer> running = ids(nodes, it -> isFenced(it) && stalled.contains(it.id()));
    if (!running.isEmpty()) {
      verdict.warn(
          Cause.BROKER_FENCED,
          "Fenced, because of a stalled disk: " + Words.named("broker", running) + ".",
          "See the check of the disks. A broker returns when its disk has been quick for a minute.");
    }
  }

  /** Without visualizers, which have no numeric id. */
  private static SortedSet<Integer> unanswered(List<DescribedNode> answers) {
    return answers.stream()
        .filter(it -> it.nodeId() >= 0 && NO_ANSWER.contains(ErrorCode.of(it.errorCode())))
        .map(DescribedNode::nodeId)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Only an active controller tells who votes, so all nodes that don't answer are named. */
  private static void reportLostQuorum(Set<Integer> unanswered, Verdict verdict) {
    verdict.fail(
        Cause.NO_CONTROLLER,
        "No active controller answers: the quorum is lost, and no failed leader is replaced."
            + (unanswered.isEmpty()
                ? ""
                : " No answer at server.port: " + Words.named("node", unanswered) + "."),
        "Start a majority of the controllers, with their data directories.");
  }

  /** The controllers notice a silent broker only after a timeout, and a silent observer never. */
  private static void judgeSilence(List<Node> nodes, Set<Integer> unanswered, Verdict verdict) {
    List<Integer> silent =
        ids(nodes, it -> unanswered.contains(it.id()) && !isFenced(it) && !isMissingVoter(it));
    if (!silent.isEmpty()) {
      verdict.warn(
          Cause.NO_ANSWER,
          "No answer at server.port: " + Words.named("node", silent) + ".",
          "Check that these nodes run and aren't frozen, and that the other nodes reach that port.");
    }
  }

  private static boolean isFenced(Node node) {
    return node.broker().filter(Broker::fenced).isPresent();
  }

  private static void judgeQuorum(
      ClusterDescription cluster, Set<Integer> stalled, Verdict verdict) {
    List<Integer> missing = ids(cluster.nodes(), NodeChecks::isMissingVoter);
    if (!missing.isEmpty()) {
      verdict.warn(
          Cause.CONTROLLER_MISSING,
          "The quorum lacks the vote of " + Words.named("controller", missing) + ".",
          stalled.containsAll(missing)
              ? "See the check of the disks: a controller can't vote while its disk hangs."
              : "Start these controllers. 'gofka cluster' shows their state.");
    }
    for (int id : ids(cluster.nodes(), NodeChecks::hasLostVote)) {
      verdict.warn(
          Cause.VOTE_LOST,
          "The vote of controller "
              + id
              + " is lost, because it runs with a new metadata directory.",
          Voters.remedyForLostVote(id));
    }
    int voters = ids(cluster.nodes(), NodeChecks::votes).size();
    if (voters < SAFE_VOTERS) {
      verdict.warn(
          Cause.FEW_CONTROLLERS,
          "The quorum has %s, so it survives no failure.".formatted(Counts.of(voters, "voter")),
          "Run three controllers; 'gofka cluster add-controller' adds a voter.");
    }
  }

  private static boolean votes(Node node) {
    return node.controller()
        .filter(it -> it.role() != ControllerRole.OBSERVER || it.lostVote().isPresent())
        .isPresent();
  }

  private static boolean hasLostVote(Node node) {
    return node.controller().filter(it -> it.lostVote().isPresent()).isPresent();
  }

  private static boolean isMissingVoter(Node node) {
    return node.controller()
        .filter(
            it ->
                it.lostVote().isEmpty()
                    && it.role() == ControllerRole.VOTER
                    && it.lastFetchAgoMs().orElse(Long.MAX_VALUE) > MAX_SILENCE_MS)
        .isPresent();
  }

  private static List<Integer> ids(List<Node> nodes, Predicate<Node> wanted) {
    return nodes.stream().filter(wanted).map(Node::id).toList();
  }

  static List<Finding> certificates(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.CERTIFICATES);
    TreeSet<Instant> ends = new TreeSet<>();
    for (DescribedNode node : verdict.use(facts.describedNodes())) {
      for (DescribedCertificate certificate : node.certificates()) {
        Instant end = Instant.ofEpochMilli(certificate.validUntilMs());
        String owner = certificate.usedBy() + " on node " + ClusterFacts.nameOf(node);
        CertificateEnd.judge(Check.CERTIFICATES, owner, end, facts.time()).ifPresent(verdict::add);
        ends.add(end);
      }
    }
    return verdict.orPassed(
        ends.isEmpty()
            ? "No node uses a certificate."
            : "The first certificate expires at " + Words.time(ends.first()) + ".");
  }

  /** Each clock lies within its tolerance, so the difference has a least and a greatest value. */
  static List<Finding> clocks(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.CLOCKS);
    List<DescribedNode> nodes = verdict.use(facts.describedNodes());
    if (nodes.size() < 2) {
      return verdict.orPassed("There is only one node.");
    }
    DescribedNode ahead = Collections.max(nodes, Comparator.comparingLong(NodeChecks::earliest));
    DescribedNode behind = Collections.min(nodes, Comparator.comparingLong(NodeChecks::latest));
    long greatestMs =
        nodes.stream().mapToLong(NodeChecks::latest).max().orElseThrow()
            - nodes.stream().mapToLong(NodeChecks::earliest).min().orElseThrow();
    if (earliest(ahead) - latest(behind) > MAX_CLOCK_DIFFERENCE_MS) {
      verdict.warn(
          Cause.CLOCKS_DIFFER,
          "The clock of node %s is %s s ahead of the clock of node %s. Retention, timestamps and the end of tokens depend on the clocks."
              .formatted(
                  ClusterFacts.nameOf(ahead),
                  Counts.text(Math.round((ahead.clockOffsetMs() - behind.clockOffsetMs()) / 1e3)),
                  ClusterFacts.nameOf(behind)),
          "Synchronize the machines' clocks by NTP.");
    } else if (greatestMs > MAX_CLOCK_DIFFERENCE_MS) {
      verdict.gap("The nodes have answered too slowly for a comparison of their clocks.");
    }
    return verdict.orPassed("The clocks differ by at most " + Counts.text(greatestMs) + " ms.");
  }

  private static long earliest(DescribedNode node) {
    return node.clockOffsetMs() - node.clockToleranceMs();
  }

  private static long latest(DescribedNode node) {
    return node.clockOffsetMs() + node.clockToleranceMs();
  }

  static List<Finding> versions(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.VERSIONS);
    TreeMap<String, List<String>> byRelease = new TreeMap<>();
    for (DescribedNode node : verdict.use(facts.describedNodes())) {
      byRelease
          .computeIfAbsent(node.release(), any -> new ArrayList<>())
          .add(ClusterFacts.nameOf(node));
    }
    if (byRelease.size() > 1) {
      verdict.warn(
          Cause.MIXED_VERSIONS,
          byRelease.entrySet().stream()
              .map(each -> each.getKey() + " on " + Words.named("node", each.getValue()))
              .collect(Collectors.joining("; ", "The releases differ: ", ".")),
          "Finish the rolling upgrade.");
    }
    return verdict.orPassed("All nodes run release " + Words.list(byRelease.keySet()) + ".");
  }
}
