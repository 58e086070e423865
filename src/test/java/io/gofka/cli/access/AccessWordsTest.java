package io.gofka.cli.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclWords;
import io.gofka.tools.admin.AclWords.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class AccessWordsTest {
  private static final Resource ORDERS = Resource.of(Acl.Type.TOPIC, "orders");
  private static final Resource BILLING = Resource.of(Acl.Type.GROUP, "billing");

  private static List<String> acls(boolean allows, String words, Resource... resources) {
    return AclWords.acls("ann", "*", allows, List.of(words.split(",", -1)), List.of(resources))
        .stream()
        .map(acl -> acl.operation() + " " + acl.name())
        .toList();
  }

  @Test
  void rolesStandForTheirOperations() {
    assertEquals(
        List.of("READ orders", "DESCRIBE orders", "READ billing"),
        acls(true, "consumer", ORDERS, BILLING));
    assertEquals(List.of("WRITE orders", "CREATE orders"), acls(false, "producer", ORDERS));
    assertEquals(
        List.of("DESCRIBE_CONFIGS orders"), acls(true, "DescribeConfigs,describe-configs", ORDERS));
  }

  @Test
  void operationThatFitsNoResourceIsAMistake() {
    assertThrows(IllegalArgumentException.class, () -> acls(true, "read,raed", ORDERS));
    assertThrows(IllegalArgumentException.class, () -> acls(true, "producer", ORDERS, BILLING));
    assertThrows(IllegalArgumentException.class, () -> acls(true, "read"));
  }

  @Test
  void starAtTheEndMakesAPrefix() {
    assertEquals(new Resource(Acl.Type.TOPIC, "ord", true), Resource.of(Acl.Type.TOPIC, "ord*"));
    assertEquals(new Resource(Acl.Type.TOPIC, "*", false), Resource.of(Acl.Type.TOPIC, "*"));
  }

  @Test
  @SuppressWarnings("EnumOrdinal") // That is what it tests.
  void constantsAreInTheOrderOfKafkasCodes() {
    for (AclOperation operation : AclOperation.values()) {
      assertEquals(operation.name(), Acl.Operation.values()[operation.code()].name());
    }
    for (ResourceType type : ResourceType.values()) {
      assertEquals(type.name(), Acl.Type.values()[type.code()].name());
    }
  }

  @Test
  void quotaIsForAnEntityAndHasLimits() {
    QuotaWords words =
        QuotaWords.of(List.of("client-id=a=b", "default-user", "producer_byte_rate=2KiB"));

    assertEquals(Map.of("user", Optional.empty(), "client-id", Optional.of("a=b")), words.entity());
    assertEquals(Map.of("producer_byte_rate", 2048.0), words.values());
    for (String wrong :
        List.of("x=1", "user=a", "user=a user=b x=1", "user=a x=-1", "user=a x=1KiB")) {
      assertThrows(
          IllegalArgumentException.class,
          () -> QuotaWords.of(List.of(wrong.split(" ", -1))).values(),
          wrong);
    }
  }
}
