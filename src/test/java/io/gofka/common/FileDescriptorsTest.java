package io.gofka.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class FileDescriptorsTest {
  private static FileDescriptors withSoftLimit(String limit) {
    return FileDescriptors.parse(
        """
        Max processes             63000                63000                processes
        Max open files            %s                 524288               files
        Max locked memory         8388608              8388608              bytes
        """
            .formatted(limit));
  }

  @Test
  void clientsLeaveAQuarterOfALowLimitAndAFixedNumberOfAHighLimit() {
    assertEquals(768, withSoftLimit("1024").maxConnections());
    assertEquals(97_440, withSoftLimit("100000").maxConnections());
  }

  @Test
  void unknownLimitRestrictsNoConnections() {
    assertEquals(Integer.MAX_VALUE, withSoftLimit("unlimited").maxConnections());
    assertEquals(Integer.MAX_VALUE, FileDescriptors.parse("").maxConnections());
  }

  @Test
  void onlyALowLimitIsWarnedOf() {
    assertTrue(withSoftLimit("1024").warning().orElseThrow().contains("only 1024 open files"));
    assertEquals(Optional.empty(), withSoftLimit("4096").warning());
  }

  @Test
  void ordinaryProcessHasDescriptorsLeft() {
    assertFalse(FileDescriptors.areUsedUp());
  }
}
