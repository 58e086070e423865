package io.gofka.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.protocol.GofkaField.RegistryQuery;
import io.gofka.protocol.GofkaField.UserRemoval;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GofkaFieldTest {
  @Test
  void valuesKeepTheirTextOnTheWire() {
    assertText("", GofkaField.REGISTRY_QUERY, RegistryQuery.ALWAYS);
    assertText("if-used", GofkaField.REGISTRY_QUERY, RegistryQuery.IF_USED);
    assertText("", GofkaField.USER_REMOVAL, UserRemoval.LEAVE_GROUPS);
    assertText("keep-groups", GofkaField.USER_REMOVAL, UserRemoval.KEEP_GROUPS);
    assertText("", GofkaField.IS_REMOVAL_COMPLETE, true);
    assertText("incomplete", GofkaField.IS_REMOVAL_COMPLETE, false);
    assertText("slow-ms=240", GofkaField.SYNC_TROUBLE, new SyncTrouble(240, false));
    assertText("slow-ms=0 damaged-journal", GofkaField.SYNC_TROUBLE, new SyncTrouble(0, true));
  }

  @Test
  void wordsOfALaterReleaseAreIgnored() {
    assertEquals(new SyncTrouble(7, true), SyncTrouble.parse("a=1 slow-ms=7 damaged-journal b"));
    assertEquals(SyncTrouble.NONE, SyncTrouble.parse("very-slow-ms=7 slow-ms=x"));
  }

  private static <T> void assertText(String text, GofkaField<T> field, T value) {
    List<RawTaggedField> sent = field.of(value);
    assertEquals(10_000, sent.getFirst().tag());
    assertEquals(text, sent.getFirst().data().toString(UTF_8));
    assertEquals(Optional.of(value), field.in(sent));
  }
}
