package io.gofka.cluster.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cluster.discovery.SeenNodes.Member;
import io.gofka.cluster.discovery.SeenNodes.News;
import io.gofka.common.ClusterSecret;
import io.gofka.common.FoundNode;
import io.gofka.common.FoundNodes;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeenNodesTest {
  private static final FoundNode ONE = node("one", 1);
  private static final FoundNode TWO =
      new FoundNode("two", Set.of(Role.BROKER, Role.CONTROLLER), new HostPort("::1", 2));

  private final SeenNodes seen = new SeenNodes(node("self", 9), ClusterSecret.NONE);

  @Test
  void membersAreTheNodesThatTheySayTheyAre() {
    News news = seen.onMembers(List.of(member(ONE), member(TWO)));
    assertEquals(Optional.of(new FoundNodes(List.of(ONE, TWO))), news.all());
    assertEquals(List.of(ONE, TWO), news.found());
  }

  @Test
  void withASecretOnlyWhatItHasSignedCounts() {
    ClusterSecret old = new ClusterSecret(List.of("old"), true);
    ClusterSecret both = new ClusterSecret(List.of("new", "old"), true);
    Map<String, String> altered = MemberAttributes.signed(TWO, old);
    altered.put("gofka.address", "127.0.0.1:7");
    List<Member> members =
        List.of(
            new Member("a", MemberAttributes.signed(ONE, both)),
            new Member("b", altered),
            member(TWO));

    News required = new SeenNodes(node("self", 9), old).onMembers(members);
    News optional =
        new SeenNodes(node("self", 9), new ClusterSecret(old.values(), false)).onMembers(members);

    assertEquals(List.of(ONE), required.found());
    assertEquals(
        List.of(
            "b is ignored: it has another server.cluster.secret than this node",
            "member of two is ignored: it has no server.cluster.secret, which is required"),
        required.refused());
    assertEquals(List.of(ONE, TWO), optional.found());
  }

  @Test
  void onlyChangesAreNews() {
    seen.onMembers(List.of(member(ONE)));
    assertEquals(
        new News(Optional.empty(), List.of(), List.of()), seen.onMembers(List.of(member(ONE))));
    assertEquals(List.of(TWO), seen.onMembers(List.of(member(TWO), member(ONE))).found());
    assertEquals(Optional.of(new FoundNodes(List.of())), seen.onMembers(List.of()).all());
  }

  @Test
  void nodeThatMovedIsThereTwiceUntilItsOldMemberIsGone() {
    seen.onMembers(List.of(member(ONE)));
    News moved = seen.onMembers(List.of(member(ONE), member(node("one", 5))));
    assertEquals(List.of(ONE, node("one", 5)), moved.all().orElseThrow().nodes());
    assertEquals(List.of(node("one", 5)), moved.found());
  }

  @Test
  void thisNodesOwnFormerMemberIsNoOtherNode() {
    assertEquals(Optional.empty(), seen.onMembers(List.of(member(node("self", 9)))).all());
  }

  @Test
  void anotherNodeOfThisNameIsFound() {
    FoundNode other = node("self", 8);
    assertEquals(List.of(other), seen.onMembers(List.of(member(other))).found());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          gofka.node-id |                 | no attribute gofka.node-id
          gofka.node-id | a b             | not a name of a node: "a b"
          gofka.roles   | emperor         | no known role: "emperor"
          gofka.address | host            | not an address: "host"
          gofka.address | host:0          | not an address: "host:0"
          gofka.address | host:70000      | not an address: "host:70000"
          gofka.address | $(reboot):5     | not an address: "$(reboot):5"
          gofka.address | ünlesbar:5      | not an address: "?nlesbar:5"
          """)
  void nonsenseIsIgnoredAndNamedOnce(String attribute, String value, String told) {
    Map<String, String> attributes = new HashMap<>(MemberAttributes.of(ONE));
    if (value == null) {
      attributes.remove(attribute);
    } else {
      attributes.put(attribute, value);
    }
    List<Member> members = List.of(new Member("[10.0.0.9]:5701", attributes), member(TWO));
    News news = seen.onMembers(members);
    assertEquals(List.of("[10.0.0.9]:5701 is ignored: " + told), news.refused());
    assertEquals(List.of(TWO), news.found());
    assertEquals(List.of(), seen.onMembers(members).refused());
  }

  @Test
  void longValuesStayOutOfTheLog() {
    Map<String, String> attributes = new HashMap<>(MemberAttributes.of(ONE));
    attributes.put("gofka.roles", "x".repeat(100_000));
    List<String> refused = seen.onMembers(List.of(new Member("m", attributes))).refused();
    assertEquals(List.of("m is ignored: gofka.roles has 100000 characters"), refused);
    attributes.put("gofka.roles", "x".repeat(250));
    refused = seen.onMembers(List.of(new Member("n", attributes))).refused();
    assertTrue(refused.get(0).length() < 100, refused.get(0));
  }

  @Test
  void rolesOfLaterReleasesAreLeftOut() {
    Map<String, String> attributes = new HashMap<>(MemberAttributes.of(ONE));
    attributes.put("gofka.roles", "broker,archivist");
    assertEquals(List.of(ONE), seen.onMembers(List.of(new Member("m", attributes))).found());
  }

  @Test
  void numberOfNodesHasALimit() {
    List<Member> crowd =
        IntStream.range(0, SeenNodes.MAX_NODES + 5)
            .mapToObj(each -> member(node("n" + each, 1)))
            .toList();
    assertEquals(SeenNodes.MAX_NODES, seen.onMembers(crowd).found().size());
  }

  private static FoundNode node(String name, int port) {
    return new FoundNode(name, Set.of(Role.BROKER), new HostPort("host", port));
  }

  private static Member member(FoundNode node) {
    return new Member("member of " + node.nodeId(), MemberAttributes.of(node));
  }
}
