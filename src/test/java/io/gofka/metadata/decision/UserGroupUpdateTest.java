package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.protocol.message.AlterUserGroupsRequest;
import io.gofka.protocol.message.AlterUserGroupsRequest.MemberChange;
import io.gofka.protocol.message.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserGroupUpdateTest {
  private ClusterImage image = ClusterImage.EMPTY;

  private static MemberChange add(String group, String user) {
    return new MemberChange().group(group).user(user);
  }

  private List<MetadataRecord> alter(MemberChange... changes) {
    var request = new AlterUserGroupsRequest().changes(List.of(changes));
    List<MetadataRecord> records = new UserGroupUpdate(image).decide(request).records();
    image = ImageUpdate.apply(image, image.metadataOffset() + 1, records).image();
    return records;
  }

  private ErrorCode refusal(MemberChange... changes) {
    return assertThrows(ApiException.class, () -> alter(changes)).errorCode();
  }

  @Test
  void membersComeAndGoAndRepetitionsWriteNothing() {
    assertEquals(List.of(), alter(add("shop", "ann").removed(true)));

    alter(add("shop", "bob"), add("shop", "ann"), add("eu", "ann"));
    assertEquals(
        Map.of("eu", List.of("ann"), "shop", List.of("ann", "bob")), image.membersByGroup());
    assertEquals(List.of(), alter(add("shop", "bob")));

    alter(add("shop", "bob").removed(true), add("eu", "ann").removed(true));
    assertEquals(Map.of("shop", List.of("ann")), image.membersByGroup());
    assertEquals(List.of("ann"), List.copyOf(image.groupsByUser().keySet()));
  }

  @ParameterizedTest
  @CsvSource({"'',ann", "*,ann", "Group:a,ann", "a,' '", "a,*", "a,Group:b", "a,User:ann"})
  void wrongNameRefusesTheWholeRequest(String group, String user) {
    assertEquals(ErrorCode.INVALID_REQUEST, refusal(add("shop", "ann"), add(group, user)));
  }

  @Test
  void userIsInAtMost500Groups() {
    alter(IntStream.range(0, 500).mapToObj(i -> add("g" + i, "ann")).toArray(MemberChange[]::new));

    assertEquals(ErrorCode.POLICY_VIOLATION, refusal(add("more", "ann")));
    assertEquals(2, alter(add("more", "ann"), add("g0", "ann").removed(true)).size());
  }
}
