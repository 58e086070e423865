package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.AclMessages;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageDifference;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.acl.Permission;
import io.gofka.protocol.message.CreateAclsRequest;
import io.gofka.protocol.message.CreateAclsRequest.AclCreation;
import io.gofka.protocol.message.DeleteAclsRequest;
import io.gofka.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AclDecisionsTest {
  private static final byte ANY = 1;
  private static final byte MATCH = 2;
  private static final byte LITERAL = 3;
  private static final byte PREFIXED = 4;

  private ClusterImage image = ClusterImage.EMPTY;
  private ImageChange change;

  private static AclCreation read(String topic, byte pattern) {
    return new AclCreation()
        .resourceType(ResourceType.TOPIC.code())
        .resourceName(topic)
        .resourcePatternType(pattern)
        .principal("User:alice")
        .host("*")
        .operation(Operation.READ.code())
        .permissionType(Permission.ALLOW.code());
  }

  private static DeleteAclsFilter filter(String name, byte pattern) {
    return new DeleteAclsFilter()
        .resourceTypeFilter(ANY)
        .resourceNameFilter(name)
        .patternTypeFilter(pattern)
        .principalFilter(null)
        .hostFilter(null)
        .operation(ANY)
        .permissionType(ANY);
  }

  private <R> R apply(Decision<R> decision) {
    change = ImageUpdate.apply(image, image.metadataOffset() + 1, decision.records());
    image = change.image();
    return decision.reply();
  }

  private List<ErrorCode> create(AclCreation... acls) {
    return apply(AclDecisions.create(image, new CreateAclsRequest().creations(List.of(acls))))
        .results()
        .stream()
        .map(result -> ErrorCode.of(result.errorCode()))
        .toList();
  }

  /** For each filter, its error and the names that it selects; deletes nothing. */
  private List<String> selected(DeleteAclsFilter... filters) {
    return AclDecisions.delete(image, new DeleteAclsRequest().filters(List.of(filters)))
        .reply()
        .filterResults()
        .stream()
        .map(
            result ->
                ErrorCode.of(result.errorCode()).name()
                    + result.matchingAcls().stream().map(a -> a.resourceName()).sorted().toList())
        .toList();
  }

  @Test
  void subnetIsChecked() {
    assertEquals(
        List.of(ErrorCode.INVALID_REQUEST, ErrorCode.INVALID_REQUEST, ErrorCode.NONE),
        create(
            read("a", LITERAL).host("10.0.0.0/33"),
            read("a", LITERAL).host(""),
            read("a", LITERAL)));

    assertEquals(List.of(ErrorCode.NONE), create(read("a", LITERAL).host("10.0.0.0/8")));
  }

  @Test
  void aclMayNameAUserGroup() {
    assertEquals(List.of(ErrorCode.NONE), create(read("a", LITERAL).principal("Group:shop")));
  }

  @Test
  void equalAclsAreStoredOnce() {
    create(read("a", LITERAL), read("a", LITERAL), read("a", PREFIXED));
    assertEquals(2, image.acls().size());
    assertEquals(List.of(ErrorCode.NONE), create(read("a", LITERAL)));
    assertEquals(Set.of(), change.changedAcls());
  }

  @Test
  void invalidAclsAreRefusedOneByOne() {
    List<ErrorCode> errors =
        create(
            read("valid", LITERAL),
            read("", LITERAL),
            read("a", MATCH),
            read("a", LITERAL).principal("alice"),
            read("a", LITERAL).operation(ANY),
            read("a", LITERAL).permissionType(ANY),
            read("a", LITERAL).resourceType((byte) 99),
            read("a", LITERAL).resourceType(ResourceType.CLUSTER.code()));
    assertEquals(ErrorCode.NONE, errors.get(0));
    assertEquals(Collections.nCopies(7, ErrorCode.INVALID_REQUEST), errors.subList(1, 8));
    assertEquals(1, image.acls().size());
  }

  @Test
  void onlyMatchSelectsThePrefixesAndTheWildcardOfAName() {
    create(read("shop", LITERAL), read("sh", PREFIXED), read("*", LITERAL), read("s", LITERAL));
    assertEquals(
        List.of(
            "NONE[*, sh, shop]",
            "NONE[shop]",
            "NONE[]",
            "NONE[sh]",
            "NONE[*, s, sh, shop]",
            "NONE[]",
            "NONE[]",
            "INVALID_REQUEST[]"),
        selected(
            filter("shop", MATCH),
            filter("shop", ANY),
            filter("shop", PREFIXED),
            filter(null, PREFIXED),
            filter(null, MATCH).principalFilter("User:alice").hostFilter("*"),
            filter(null, ANY).principalFilter("User:*"),
            filter(null, ANY).operation(Operation.DESCRIBE.code()),
            filter(null, (byte) 0)));
  }

  @Test
  void changesTellWhichAclsHaveComeAndGoneAlsoWhenCombinedOrCompared() {
    create(read("old", LITERAL), read("kept", LITERAL));
    ClusterImage before = image;
    create(read("new", LITERAL));
    ImageChange first = change;
    var twice = List.of(filter("old", ANY), filter("old", MATCH));
    apply(AclDecisions.delete(image, new DeleteAclsRequest().filters(twice)));
    assertEquals(List.of("NONE[kept, new]"), selected(filter(null, ANY)));
    Set<UUID> expected =
        Stream.of("old", "new")
            .map(name -> AclImage.of(AclMessages.acl(read(name, LITERAL))).id())
            .collect(Collectors.toSet());
    assertEquals(expected, ImageDifference.sum(before, List.of(first, change)).changedAcls());
    assertEquals(expected, ImageDifference.between(before, image).changedAcls());
  }

  @Test
  void requestThatSelectsTooManyIsRefusedAsAWhole() {
    create(read("a", LITERAL), read("b", LITERAL));
    var filters = Collections.nCopies(5_001, filter(null, ANY)).toArray(DeleteAclsFilter[]::new);
    assertEquals(
        ErrorCode.POLICY_VIOLATION,
        assertThrows(ApiException.class, () -> selected(filters)).errorCode());
  }
}
