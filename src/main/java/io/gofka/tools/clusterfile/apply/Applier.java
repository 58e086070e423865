package io.gofka.tools.clusterfile.apply;

import io.gofka.client.GofkaException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.schema.Registry;
import io.gofka.tools.admin.AclWarnings;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFileException;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Problem;
import io.gofka.tools.clusterfile.plan.Change;
import io.gofka.tools.clusterfile.plan.ChangePlan;
import io.gofka.tools.clusterfile.plan.EarlierStarts;
import io.gofka.tools.clusterfile.plan.NewDeclarations;
import io.gofka.tools.clusterfile.plan.PlanRules;
import io.gofka.tools.clusterfile.plan.Planner;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.SettingsChange;
import io.gofka.tools.loss.LossCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Makes a cluster match a file: {@link #plan}, {@link #check}, {@link #apply}, {@link #awaitMatch}.
 * Used by one thread, which it blocks.
 *
 * <p>Methods fail with a {@link GofkaException} or a {@link io.gofka.schema.RegistryException} if
 * the cluster doesn't answer, or refuses a change.
 */
public final class Applier {
  private static final long FIRST_PAUSE_MS = 20;
  private static final long MAX_PAUSE_MS = 1_000;

  /** Another node may create a topic first, with the settings of another file. */
  private static final int MAX_ROUNDS = 5;

  private final Tools tools;
  private final Supplier<Optional<Registry>> registry;
  private final ClusterFile file;
  private final Map<Kind, String> warnings = new EnumMap<>(Kind.class);
  private Optional<Connectors> connect = Optional.empty();
  private boolean keepsRecords;
  private List<Change> skipped = List.of();

  /** Changes that the cluster would accept, with their passwords, which no text shows. */
  public static final class Checked {
    private final List<Change> changes;
    private final Map<String, String> passwords;

    private final Map<String, SettingsChange> connectors;

    private Checked(
        List<Change> changes,
        Map<String, String> passwords,
        Map<String, SettingsChange> connectors) {
      this.connectors = connectors;
      this.changes = changes;
      this.passwords = passwords;
    }
  }

  /**
   * @param registry called only if the file concerns schemas; empty if the cluster names none
   */
  public Applier(Tools tools, Supplier<Optional<Registry>> registry, ClusterFile file) {
    this.tools = tools;
    this.registry = registry;
    this.file = file;
  }

  /** Without workers, the connectors of a file are unknown. */
  public void useWorkers(Connectors workers) {
    connect = Optional.of(workers);
  }

  /** What the cluster has of the resources that the file names or owns. */
  public ClusterState state() {
    return new StateReader(tools, registry, connect, file).readWithoutDependents();
  }

  /** Lets all further plans leave out the changes of topics that have a risk. */
  public void keepRecords() {
    keepsRecords = true;
  }

  /** The changes that the last plan lacks because of {@link #keepRecords}. */
  public List<Change> skipped() {
    return skipped;
  }

  public ChangePlan plan(PlanRules rules) {
    ChangePlan all =
        Planner.plan(file, new StateReader(tools, registry, connect, file).readForPlan(), rules);
    Predicate<Change> isSkipped =
        it -> keepsRecords && it.kind() == Kind.TOPICS && !it.risks().isEmpty();
    skipped = all.changes().stream().filter(isSkipped).toList();
    List<Change> rest = all.changes().stream().filter(isSkipped.negate()).toList();
    return new ChangePlan(rest, all.withheld(), all.conflicts(), all.gaps());
  }

  /** The plan to show: its risks say how many records go. */
  public ChangePlan counted(ChangePlan plan, Duration limit) {
    return new CountedRisks(new LossCheck(tools, limit), limit).in(plan);
  }

  /**
   * Changes nothing.
   *
   * @param references gives the value of a password's reference, or throws an
   *     IllegalArgumentException with the reason
   * @throws ClusterFileException with all gaps and conflicts, and all changes that would be refused
   */
  public Checked check(ChangePlan plan, UnaryOperator<String> references) {
    PlanChecks checks = new PlanChecks(tools, this::requireRegistry, connect, references);
    plan.changes().forEach(checks::check);
    List<Problem> problems = new ArrayList<>(plan.conflicts());
    plan.gaps().forEach(gap -> problems.add(new Problem(Problem.NO_LINE, gap.message())));
    problems.addAll(checks.problems());
    if (!problems.isEmpty()) {
      throw new ClusterFileException(file.name(), problems);
    }
    return new Checked(plan.changes(), checks.passwords(), checks.connectors());
  }

  private Registry requireRegistry() {
    return registry.get().orElseThrow();
  }

  /**
   * Fails if the cluster now needs a change that the plan doesn't have. A plan that has waited for
   * a confirmation may hide a risk: the retention that it raises may be higher by now.
   */
  public void requireCurrent(ChangePlan plan, PlanRules rules) {
    ChangePlan now = plan(rules);
    if (!new HashSet<>(now.changes()).equals(new HashSet<>(plan.changes()))) {
      throw new GofkaException.Refused(
          "the cluster has changed since the plan was made; nothing has been changed, so run the command again",
          null);
    }
  }

  /** Stops at the first failure. */
  public void apply(Checked checked, Consumer<Change> onDone) {
    new Operations(
            tools,
            this::requireRegistry,
            checked.passwords,
            connect,
            checked.connectors,
            warnings::put)
        .perform(checked.changes, onDone);
  }

  /** What {@link #apply} has left incomplete in changes that count as done. */
  public Optional<String> warning() {
    return warnings.values().stream().reduce((first, next) -> first + " " + next);
  }

  /**
   * Waits until the broker shows all changes; Kafka's brokers learn of them after the answer.
   * Returns the last plan, which still has changes or gaps if the time is over.
   */
  public ChangePlan awaitMatch(PlanRules rules, Duration limit) throws InterruptedException {
    PlanRules comparing = new PlanRules(rules.deletes(), false, rules.login());
    long deadlineMs = Clock.SYSTEM.nowMs() + limit.toMillis();
    Backoff pauses = Backoff.withoutJitter(FIRST_PAUSE_MS, MAX_PAUSE_MS);
    ChangePlan rest = plan(comparing);
    while (!(rest.changes().isEmpty() && rest.gaps().isEmpty())
        && Clock.SYSTEM.nowMs() < deadlineMs) {
      Thread.sleep(pauses.nextMs());
      rest = plan(comparing);
    }
    return rest;
  }

  /**
   * Applies the file where nobody sees a plan, as at the start of a Gofka node. It deletes nothing,
   * and leaves out changes with a risk, and all but the {@link NewDeclarations}: a node that
   * restarts with an old file must not shorten a retention or bring a user back. Several nodes may
   * do this at the same time.
   *
   * @return the differences that remain and the ACLs that can't match, each as a line with its
   *     place in the file
   * @throws ClusterFileException as {@link #check}, but not for conflicts
   */
  public List<String> applyUnattended(
      EarlierStarts earlier, UnaryOperator<String> references, Consumer<Change> onDone) {
    List<Problem> leftOut = List.of();
    for (int round = 0; ; round++) {
      ClusterState state = state();
      var declarations = new NewDeclarations(file, state, earlier);
      // Only a later round notes what this round applies, so a start after a crash applies the
      // rest.
      earlier.note(declarations.settled());
      ChangePlan plan = Planner.plan(declarations.file(), state, PlanRules.NO_DELETIONS);
      List<Change> safe = plan.changes().stream().filter(it -> it.risks().isEmpty()).toList();
      // A start leaves connectors out, so it needn't know them.
      var gaps = plan.gaps().stream().filter(gap -> gap.kind() != Kind.CONNECTORS).toList();
      Checked checked = check(new ChangePlan(safe, List.of(), List.of(), gaps), references);
      // What another broker has applied since the state was read seems removed, for one round.
      boolean isConfirmed = declarations.leftOut().equals(leftOut);
      leftOut = declarations.leftOut();
      if ((safe.isEmpty() && isConfirmed) || round == MAX_ROUNDS) {
        return remaining(plan, leftOut);
      }
      apply(checked, onDone);
    }
  }

  private List<String> remaining(ChangePlan plan, List<Problem> leftOut) {
    List<Problem> rest = new ArrayList<>(plan.conflicts());
    rest.addAll(leftOut);
    for (Change change : plan.changes()) {
      String why =
          change.risks().isEmpty() ? "it doesn't take effect" : String.join("; ", change.risks());
      rest.add(new Problem(change.line(), change.summary() + " is left to 'gofka apply': " + why));
    }
    file.acls()
        .forEach(
            (acl, line) ->
                AclWarnings.of(List.of(acl)).forEach(text -> rest.add(new Problem(line, text))));
    return rest.stream().distinct().map(problem -> problem.in(file.name())).toList();
  }

  /** Returns when the running brokers of a Gofka cluster all know of the changes. */
  public void awaitBrokers() {
    Freshness.awaitBrokers(tools);
  }
}
