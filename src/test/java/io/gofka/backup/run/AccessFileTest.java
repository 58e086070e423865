package io.gofka.backup.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Acl.Operation;
import io.gofka.tools.admin.Quota;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Ownership;
import io.gofka.tools.clusterfile.format.ClusterFileReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AccessFileTest {
  private static final Acl ANN_READS = acl("User:ann", true, Operation.READ, Acl.Type.TOPIC, "a");
  private static final Acl ANN_WRITES = acl("User:ann", true, Operation.WRITE, Acl.Type.TOPIC, "a");
  private static final Acl BOB_READS = acl("User:bob", true, Operation.READ, Acl.Type.TOPIC, "a");
  private static final Acl ALL_DO_ALL = acl("User:*", true, Operation.ALL, Acl.Type.TOPIC, "b");

  private final AccessFile file = new AccessFile();
  private SavedAccess saved;

  private static Acl acl(String who, boolean allows, Operation what, Acl.Type type, String prefix) {
    return new Acl(who, "*", allows, what, type, prefix, true);
  }

  private void addQuota(Map<String, String> names, Map<String, Double> limits) {
    Map<String, Optional<String>> entity = new TreeMap<>();
    names.forEach((type, name) -> entity.put(type, Optional.of(name)));
    file.addQuota(new Quota(entity, new TreeMap<>(limits)));
  }

  @CanIgnoreReturnValue
  private ClusterFile finish(Acl... acls) {
    List.of(acls).forEach(file::addAcl);
    saved = file.finish();
    return ClusterFileReader.read(Path.of("saved"), saved.clusterFile());
  }

  private void assertNamed(String... texts) {
    for (String text : texts) {
      assertTrue(saved.warnings().toString().contains(text), saved.warnings()::toString);
      assertTrue(saved.clusterFile().contains(text), saved::clusterFile);
    }
  }

  @Test
  void unreadableKindIsNamedAndNotOwned() {
    file.onUnreadable(Kind.QUOTAS, "forbidden");
    ClusterFile read = finish(ANN_READS);
    assertEquals(Set.of(ANN_READS), read.acls().keySet());
    assertEquals(Ownership.NOTHING, read.owns());
    assertNamed("quotas are not saved: forbidden");
  }

  @Test
  void withoutAnyKindThereIsNoFile() {
    List.of(Kind.GROUPS, Kind.USER_GROUPS, Kind.ACLS, Kind.QUOTAS)
        .forEach(kind -> file.onUnreadable(kind, "forbidden"));
    assertEquals("", file.finish().clusterFile());
  }

  @Test
  void oddAclsThatDenyNothingInGofkaCostNoOtherAcl() {
    ClusterFile read =
        finish(
            ALL_DO_ALL,
            acl("User:a", false, Operation.UNKNOWN, Acl.Type.TOPIC, "b"),
            acl("User:b", false, Operation.READ, Acl.Type.UNKNOWN, "b"),
            acl("no\ntype", true, Operation.READ, Acl.Type.TOPIC, "b"),
            new Acl("User:d", "10.0.0.0/99", false, Operation.READ, Acl.Type.TOPIC, "b", false));
    assertEquals(Set.of(ALL_DO_ALL), read.acls().keySet());
    assertNamed("User:a deny unknown", "User:b deny read on unknown", "no\\u000atype", "/99");
  }

  /** With ZooKeeper, an empty prefix matches every topic. */
  @Test
  void lostDenyTakesTheAclsWithItThatItOverrules() {
    Acl deny = acl("User:ann", false, Operation.READ, Acl.Type.TOPIC, "");
    ClusterFile read = finish(ANN_READS, ANN_WRITES, BOB_READS, ALL_DO_ALL, deny);
    assertEquals(Set.of(ANN_WRITES, BOB_READS), read.acls().keySet());
    assertNamed(deny.text(), ANN_READS.text(), ALL_DO_ALL.text());
  }

  @Test
  void denyForAUserGroupWithUnknownMembersIsAsGoodAsLost() {
    file.onUnreadable(Kind.USER_GROUPS, "no answer");
    Acl deny = acl("Group:guests", false, Operation.WRITE, Acl.Type.TOPIC, "a");
    assertEquals(Set.of(ANN_READS, deny), finish(ANN_READS, ANN_WRITES, deny).acls().keySet());
  }

  @Test
  void oddLimitsAndSettingsCostOnlyThemselves() {
    addQuota(Map.of("user", "ann"), Map.of("producer_byte_rate", 5.0, "vendor_rate", 1.0));
    addQuota(Map.of("user", "bob"), Map.of("request_percentage", Double.POSITIVE_INFINITY));
    addQuota(Map.of("tenant", "t"), Map.of("producer_byte_rate", 5.0));
    addQuota(Map.of("user", "a client-id=b"), Map.of("producer_byte_rate", 6.0));
    addQuota(Map.of("user", "a", "client-id", "b"), Map.of("producer_byte_rate", 7.0));
    file.addGroup("billing", Map.of("consumer.session.timeout.ms", "50000", "vendor.key", "1"));
    file.addGroup("", Map.of("consumer.session.timeout.ms", "50000"));

    ClusterFile read = finish();
    assertEquals(Set.of("user=ann", "user=a client-id=b"), read.quotas().keySet());
    assertEquals(
        Map.of("producer_byte_rate", "5"), read.quotas().get("user=ann").limits().values());
    assertEquals(Set.of("billing"), read.groups().keySet());
    assertEquals(
        Map.of("consumer.session.timeout.ms", "50000"), read.groups().get("billing").values());
    assertNamed("vendor_rate", "user=bob", "tenant=t", "=7.0", "vendor.key=1", "can't express");
  }

  @Test
  void oddNamesAreSaved() {
    List<String> names =
        List.of("*", "a*", " ", "no", "null", "~", "<<", "ä\n\u0000", "${env:X}", "a,b");
    Acl[] acls =
        names.stream()
            .map(it -> new Acl("User:" + it, it, false, Operation.WRITE, Acl.Type.GROUP, it, false))
            .toArray(Acl[]::new);
    names.forEach(it -> addQuota(Map.of("client-id", it), Map.of("producer_byte_rate", 5.0)));
    ClusterFile read = finish(acls);
    assertEquals(List.of(), saved.warnings());
    assertEquals(Set.of(acls), read.acls().keySet());
    assertEquals(names.size(), read.quotas().size());
  }

  @Test
  void manyOddAclsMakeOneWarningAndAreAllInTheComments() {
    finish(
        IntStream.range(0, 200)
            .mapToObj(it -> acl("User:u" + it, true, Operation.UNKNOWN, Acl.Type.TOPIC, "a"))
            .toArray(Acl[]::new));
    assertEquals(1, saved.warnings().size());
    assertEquals(200, saved.clusterFile().lines().filter(it -> it.startsWith("# User:u")).count());
  }
}
