package io.gofka.client.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.GroupType;
import io.gofka.protocol.message.ListGroupsResponse;
import io.gofka.protocol.message.ListGroupsResponse.ListedGroup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WrongGroupTypeTest {
  private final ListGroupsResponse listing =
      new ListGroupsResponse()
          .groups(
              List.of(
                  new ListedGroup().groupId("of-old-broker"),
                  new ListedGroup().groupId("g").groupType("streams")));

  @Test
  void listingTellsTheType() {
    assertEquals(Optional.of(GroupType.STREAMS), WrongGroupType.typeIn(listing, "g"));
  }

  @Test
  void typeIsUnknownIfTheListingLacksTheGroupOrItsType() {
    assertEquals(Optional.empty(), WrongGroupType.typeIn(listing, "hidden"));
    assertEquals(Optional.empty(), WrongGroupType.typeIn(listing, "of-old-broker"));
  }
}
