package io.gofka.dashboard.area.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permissions;
import io.gofka.dashboard.feed.Query;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupViewsTest {
  private static final PartitionOrder ALL = PartitionOrder.of(Query.parse(""));

  private final GroupWorld world = new GroupWorld().topic("orders", 3);
  private final GroupLags lags = new GroupLags(world.cluster);
  private final LagCauses causes =
      new LagCauses(world.cluster, (caller, from) -> Future.succeededFuture(Map.of()));

  private JsonObject list(String query) {
    return new GroupsView(world.cluster, lags, GroupOrder.of(Query.parse(query)), Caller.ANYBODY)
        .show();
  }

  @Test
  void theListIsPagedAndFilteredByTheNode() {
    for (int i = 0; i < 120; i++) {
      world.commit("group-" + (1_000 + i), "orders", 0, 0);
    }
    world.commit("billing", "orders", 0, 0).members("billing", 2);
    JsonObject third = list("sort=name&page=3");
    assertEquals(121, third.getInteger("found"));
    assertEquals(3, third.getInteger("pages"));
    assertEquals(21, third.getJsonArray("order").size());
    assertEquals(new JsonArray().add("billing"), list("q=BILL").getJsonArray("order"));
    assertEquals(120, list("show=idle").getInteger("found"));
    assertEquals(3, list("page=99").getInteger("page"));
  }

  @Test
  void anOrderThatDoesNotExistIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> list("sort=size"));
    assertThrows(IllegalArgumentException.class, () -> list("show=all"));
  }

  @Test
  void eachPartitionHasItsMemberAndTheSlowMemberIsFirst() {
    world.log("orders", 0, 0, 50).log("orders", 1, 0, 50);
    world.commit("billing", "orders", 0, 50).commit("billing", "orders", 1, 10);
    world.members("billing", 2, "billing-1", "billing-2");
    world.pass(9_000);
    GroupView view = new GroupView(world.cluster, lags, causes, "billing", ALL, Caller.ANYBODY);
    assertTrue(world.cluster.interests.get("groups").getJsonObject("names").getBoolean("billing"));
    JsonObject shown = view.show();
    assertEquals(
        "billing-2", shown.getJsonObject("rows").getJsonObject("orders-1").getString("member"));
    assertEquals(40, shown.getJsonObject("rows").getJsonObject("orders-1").getLong("records"));
    assertEquals("id-billing-2", shown.getJsonObject("who").fieldNames().iterator().next());
    // It was assigned, but nothing has been committed there.
    assertFalse(shown.getJsonObject("rows").getJsonObject("orders-2").containsKey("offset"));
    view.close();
    assertTrue(world.cluster.interests.isEmpty());
  }

  private JsonObject group(String query) {
    PartitionOrder order = PartitionOrder.of(Query.parse(query));
    return new GroupView(world.cluster, lags, causes, "billing", order, Caller.ANYBODY).show();
  }

  @Test
  void offsetsAreFilteredByTopicOrOwnerAndSortedByLag() {
    world.topic("Clicks", 70).log("Clicks", 69, 0, 9).log("orders", 1, 0, 5);
    for (int partition = 0; partition < 70; partition++) {
      world.commit("billing", "Clicks", partition, 0);
    }
    world.commit("billing", "orders", 1, 0).members("billing", 2, "one", "two");

    assertEquals(
        List.of("Clicks-69", "orders-1"),
        group("by=lag").getJsonArray("order").stream().limit(2).toList());
    assertEquals(10, group("find=click&page=2").getJsonArray("order").size());
    assertEquals(JsonArray.of("orders-1", "orders-2"), group("find=two").getJsonArray("order"));
    assertThrows(IllegalArgumentException.class, () -> group("by=size"));
  }

  @Test
  void partitionWithoutOwnerAndOffsetIsShownWithItsEnd() {
    world.log("orders", 2, 0, 7).members("billing", 1, "one").unowned("billing", 1, "why");
    JsonObject row = group("").getJsonObject("rows").getJsonObject("orders-2");
    assertEquals("", row.getString("member"));
    assertEquals(7, row.getLong("end"));
  }

  @Test
  void historyAndTargetsAreOnlyForThoseWhoMayDescribeTheirTopics() {
    world.commit("billing", "orders", 0, 0).members("billing", 1, "one");
    world.details(
        "billing",
        new JsonObject(
            """
            {"named": ["orders", "secret"], "history": {"text": "secret[0]"},
             "who": {"id-one": {"target": "secret[1]"}}}"""));
    Authorizer allButOne =
        new Authorizer() {
          @Override
          public boolean may(
              Principal principal,
              InetAddress host,
              Operation operation,
              ResourceType type,
              String name) {
            return !name.equals("secret");
          }

          @Override
          public boolean maySomewhere(
              Principal principal, InetAddress host, Operation operation, ResourceType type) {
            return true;
          }
        };
    Caller ann =
        new Caller(
            Principal.parse("User:ann"),
            InetAddress.getLoopbackAddress(),
            new Permissions(allButOne, Map::of, Set.of()));

    String all =
        new GroupView(world.cluster, lags, causes, "billing", ALL, Caller.ANYBODY).show().encode();
    String few = new GroupView(world.cluster, lags, causes, "billing", ALL, ann).show().encode();

    assertTrue(all.contains("secret[0]") && all.contains("secret[1]"), all);
    assertTrue(few.contains("orders") && !few.contains("secret"), few);
  }

  @Test
  void aGroupThatANodeRunsCanBeChanged() {
    world.commit("audit", "orders", 0, 0).commit("billing", "orders", 0, 0);
    world.section(
        "clients", new JsonObject().put("groups", new JsonObject().put("audit", new JsonObject())));
    assertTrue(
        new GroupView(world.cluster, lags, causes, "audit", ALL, Caller.ANYBODY)
            .show()
            .getBoolean("runs"));
    assertFalse(
        new GroupView(world.cluster, lags, causes, "billing", ALL, Caller.ANYBODY)
            .show()
            .getBoolean("runs"));
  }

  @Test
  void aGroupIsOnlyMissingWhenTheBrokersHaveReported() {
    assertTrue(
        new GroupView(world.cluster, lags, causes, "none", ALL, Caller.ANYBODY)
            .show()
            .getBoolean("known"));
    world.cluster.nodes.clear();
    world.silent();
    assertFalse(
        new GroupView(world.cluster, lags, causes, "none", ALL, Caller.ANYBODY)
            .show()
            .getBoolean("known"));
  }
}
