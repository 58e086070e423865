package io.gofka.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permissions;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.node.TestVertx;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What a logged-in user needs for each call and view, as docs/security.md promises it. */
class RequiredPermissionsTest {
  private static final Principal USER = new Principal("User", "u");
  private static final Map<String, String> FIELDS =
      Map.of("topic", "t", "group", "g", "name", "n", "id", "i");

  private final Vertx vertx = TestVertx.forTest();
  private final List<Area> areas = AllAreas.create(vertx);

  /** Allows what it has been told to, and remembers what it has denied last. */
  private static final class Grants implements Authorizer {
    private final Set<String> granted = new LinkedHashSet<>();
    private String denied;

    @Override
    public boolean may(
        Principal principal,
        InetAddress host,
        Operation operation,
        ResourceType type,
        String name) {
      String asked = operation + " " + type + " " + name.replace('\uffff', '*');
      if (!granted.contains(asked)) {
        denied = asked;
      }
      return granted.contains(asked);
    }

    @Override
    public boolean maySomewhere(
        Principal principal, InetAddress host, Operation operation, ResourceType type) {
      throw new UnsupportedOperationException();
    }

    Caller caller() {
      Set<Principal> chaosUsers = granted.contains("chaos.users") ? Set.of(USER) : Set.of();
      return new Caller(
          USER, InetAddress.getLoopbackAddress(), new Permissions(this, Map::of, chaosUsers));
    }
  }

  @Test
  void eachCallNeedsItsPermissions() {
    Map<String, String> needs = new TreeMap<>();
    for (Call call : calls()) {
      needs.put(call.name(), call.access() + ": " + needed(caller -> check(call, caller, FIELDS)));
    }
    assertEquals(
        """
        acl.create COMMAND: ALTER CLUSTER kafka-cluster
        acl.delete COMMAND: ALTER CLUSTER kafka-cluster
        broker.configure COMMAND: ALTER_CONFIGS CLUSTER kafka-cluster
        broker.losses FIGURES: DESCRIBE_CONFIGS CLUSTER kafka-cluster
        broker.settings FIGURES: DESCRIBE_CONFIGS CLUSTER kafka-cluster
        clock FIGURES: nothing
        connector FIGURES: DESCRIBE all, DESCRIBE_CONFIGS CLUSTER kafka-cluster
        connector.change COMMAND: ALTER CLUSTER kafka-cluster
        connector.check COMMAND: ALTER CLUSTER kafka-cluster
        connector.create COMMAND: ALTER CLUSTER kafka-cluster
        connector.delete COMMAND: ALTER CLUSTER kafka-cluster
        connector.offsets FIGURES: DESCRIBE all, DESCRIBE_CONFIGS CLUSTER kafka-cluster
        connector.pause COMMAND: ALTER CLUSTER kafka-cluster
        connector.plugins FIGURES: DESCRIBE CLUSTER kafka-cluster
        connector.reset COMMAND: ALTER CLUSTER kafka-cluster
        connector.restart COMMAND: ALTER CLUSTER kafka-cluster
        connector.resume COMMAND: ALTER CLUSTER kafka-cluster
        connector.stop COMMAND: ALTER CLUSTER kafka-cluster
        connectors FIGURES: DESCRIBE all
        doctor FIGURES: DESCRIBE all
        events FIGURES: DESCRIBE all
        faults.begin COMMAND: chaos.users, DESCRIBE all
        faults.undo COMMAND: chaos.users, DESCRIBE all
        faults.undo-all COMMAND: chaos.users, DESCRIBE all
        file.check RECORDS: WRITE TOPIC t
        file.send COMMAND: WRITE TOPIC t
        find FIGURES: DESCRIBE all
        group.delete COMMAND: DELETE GROUP g
        group.forget COMMAND: DELETE GROUP g, READ TOPIC t
        group.history FIGURES: DESCRIBE GROUP g
        group.move COMMAND: READ GROUP g
        group.offsets FIGURES: DESCRIBE GROUP g
        group.plan FIGURES: DESCRIBE GROUP g
        group.queue FIGURES: DESCRIBE GROUP g
        group.remove COMMAND: READ GROUP g
        group.skip COMMAND: READ GROUP g, READ TOPIC t
        group.skip.plan FIGURES: DESCRIBE GROUP g, READ TOPIC t
        letters.preview RECORDS: READ TOPIC t
        letters.send COMMAND: READ TOPIC t
        me FIGURES: nothing
        member.add COMMAND: ALTER CLUSTER kafka-cluster
        member.remove COMMAND: ALTER CLUSTER kafka-cluster
        moment FIGURES: DESCRIBE all
        moves.cancel COMMAND: ALTER CLUSTER kafka-cluster, DESCRIBE all, ALTER_CONFIGS CLUSTER kafka-cluster, ALTER_CONFIGS TOPIC *
        moves.plan FIGURES: DESCRIBE all
        moves.start COMMAND: ALTER CLUSTER kafka-cluster, DESCRIBE all
        moves.stop COMMAND: ALTER CLUSTER kafka-cluster, DESCRIBE all
        nodes.removal FIGURES: DESCRIBE all
        nodes.remove COMMAND: ALTER CLUSTER kafka-cluster, DESCRIBE all, ALTER_CONFIGS CLUSTER kafka-cluster
        record RECORDS: READ TOPIC t
        record-times FIGURES: DESCRIBE all
        record.batch RECORDS: READ TOPIC t
        record.bytes RECORDS: READ TOPIC t
        record.markers RECORDS: READ TOPIC t
        record.send COMMAND: WRITE TOPIC t
        records.count RECORDS: READ TOPIC t
        records.export RECORDS: READ TOPIC t
        records.schema RECORDS: READ TOPIC t
        scenarios.list FIGURES: nothing
        scenarios.run COMMAND: chaos.users, DESCRIBE all
        schema FIGURES: nothing
        schema.check FIGURES: nothing
        schema.configure COMMAND: nothing
        schema.delete COMMAND: nothing
        schema.register COMMAND: nothing
        schemas FIGURES: nothing
        search.steer RECORDS: nothing
        security.may FIGURES: DESCRIBE CLUSTER kafka-cluster
        topic FIGURES: DESCRIBE TOPIC t
        topic.brokers FIGURES: nothing
        topic.configure COMMAND: ALTER_CONFIGS TOPIC t
        topic.connectors FIGURES: DESCRIBE TOPIC t
        topic.create COMMAND: CREATE TOPIC n
        topic.delete COMMAND: DELETE TOPIC t
        topic.empty COMMAND: DELETE TOPIC t
        topic.losses FIGURES: DESCRIBE_CONFIGS TOPIC t
        topic.names FIGURES: nothing
        topic.older FIGURES: DESCRIBE TOPIC t
        topic.partitions COMMAND: ALTER TOPIC t
        topic.settings FIGURES: DESCRIBE_CONFIGS TOPIC t
        topic.subjects FIGURES: DESCRIBE TOPIC t
        topics FIGURES: nothing
        traffic.group.add COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.group.remove COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.group.set COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.group.start COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.group.startAll COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.group.stop COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.group.stopAll COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.producer.add COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.producer.remove COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.producer.set COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.producer.start COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.producer.startAll COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.producer.stop COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.producer.stopAll COMMAND: DESCRIBE all, READ TOPIC *, WRITE TOPIC *, READ GROUP *
        traffic.show FIGURES: DESCRIBE all
        transaction.end COMMAND: WRITE TRANSACTIONAL_ID i
        user.remove COMMAND: ALTER CLUSTER kafka-cluster
        user.set COMMAND: ALTER CLUSTER kafka-cluster
        """,
        table(needs));
  }

  @Test
  void eachViewNeedsItsPermissions() {
    Map<String, String> needs = new TreeMap<>();
    for (Area area : areas) {
      for (ViewType view : area.views()) {
        String kind = view.access() + (view.personal() ? ", personal: " : ", shared: ");
        needs.put(view.name(), kind + needed(caller -> check(view, caller)));
      }
    }
    assertEquals(
        """
        chaos FIGURES, shared: DESCRIBE all
        events FIGURES, shared: DESCRIBE all
        faults FIGURES, shared: DESCRIBE all
        flow FIGURES, shared: DESCRIBE all
        flow.keys RECORDS, shared: DESCRIBE all, READ TOPIC *
        group FIGURES, personal: DESCRIBE GROUP g
        groups FIGURES, personal: nothing
        messages RECORDS, personal: READ TOPIC t
        moves FIGURES, shared: DESCRIBE all
        node FIGURES, shared: DESCRIBE all
        nodes FIGURES, shared: DESCRIBE all
        now FIGURES, shared: DESCRIBE all
        partitions FIGURES, shared: DESCRIBE all
        positions FIGURES, personal: DESCRIBE TOPIC t
        raft FIGURES, shared: DESCRIBE all
        security FIGURES, personal: DESCRIBE CLUSTER kafka-cluster
        shell FIGURES, personal: nothing
        streams FIGURES, personal: DESCRIBE GROUP g, READ TOPIC g.streams
        streams.problems RECORDS, personal: DESCRIBE GROUP g, READ TOPIC g.streams
        streams.topology FIGURES, personal: DESCRIBE GROUP g
        tail RECORDS, personal: READ TOPIC t
        topic FIGURES, personal: DESCRIBE TOPIC t
        topics FIGURES, personal: nothing
        transactions FIGURES, shared: DESCRIBE all
        validation RECORDS, shared: READ TOPIC t
        """,
        table(needs));
  }

  @Test
  void createOnTheClusterAllowsToCreateAnyTopic() {
    Grants grants = new Grants();
    grants.granted.add("CREATE CLUSTER kafka-cluster");
    assertFalse(isForbidden(caller -> check(call("topic.create"), caller, FIELDS), grants));
  }

  @Test
  void endingATransactionWithoutItsIdNeedsAlterOnTheCluster() {
    assertEquals(
        "ALTER CLUSTER kafka-cluster",
        needed(caller -> check(call("transaction.end"), caller, Map.of())));
  }

  @Test
  void nothingIsNeededWithoutALogin() {
    calls().forEach(call -> check(call, Caller.ANYBODY, Map.of()));
  }

  private List<Call> calls() {
    return AllAreas.calls(areas);
  }

  private Call call(String name) {
    return calls().stream().filter(call -> call.name().equals(name)).findFirst().orElseThrow();
  }

  private static void check(Call call, Caller caller, Map<String, String> values) {
    call.permission().check(caller, name -> Optional.ofNullable(values.get(name)));
  }

  private static void check(ViewType view, Caller caller) {
    view.permission().check(caller, name -> Optional.ofNullable(FIELDS.get(name)));
  }

  /** Grants what was denied until the check passes. A refusal without a denial is for faults. */
  private static String needed(Consumer<Caller> check) {
    Grants grants = new Grants();
    while (isForbidden(check, grants)) {
      assertTrue(grants.granted.add(grants.denied == null ? "chaos.users" : grants.denied));
    }
    return grants.granted.isEmpty()
        ? "nothing"
        : String.join(", ", grants.granted)
            .replace(
                "DESCRIBE CLUSTER kafka-cluster, DESCRIBE TOPIC *, DESCRIBE GROUP *,"
                    + " DESCRIBE TRANSACTIONAL_ID *",
                "DESCRIBE all");
  }

  private static boolean isForbidden(Consumer<Caller> check, Grants grants) {
    grants.denied = null;
    try {
      check.accept(grants.caller());
      return false;
    } catch (Refused refused) {
      assertEquals(Refused.Kind.FORBIDDEN, refused.kind());
      return true;
    }
  }

  private static String table(Map<String, String> rows) {
    return rows.entrySet().stream()
        .map(row -> row.getKey() + " " + row.getValue() + "\n")
        .collect(Collectors.joining());
  }
}
