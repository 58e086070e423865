package io.gofka.client.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import io.gofka.client.Codec;
import io.gofka.client.GofkaException.BadData;
import io.gofka.client.GofkaException.Unavailable;
import io.gofka.client.Topic;
import java.io.EOFException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class CodecFailuresTest {
  private RuntimeException thrown;

  private final Codec<String> codec = Codec.string().map(this::unlessThrown, this::unlessThrown);
  private final TypedRecord<String, String> read =
      new TypedRecord<>(
          new StoredRecord("orders", 3, 7, 0, null, new byte[] {'a'}, List.of()), codec, codec);
  private final RecordToSend<?, ?> toSend =
      RecordToSend.of(Topic.of("orders", codec, codec).record("a"));

  private String unlessThrown(String text) {
    if (thrown != null) {
      throw thrown;
    }
    return text;
  }

  @Test
  void codecThatCannotReachItsServiceIsUnavailableAndIsAskedAgain() {
    for (RuntimeException outage :
        List.of(
            Unavailable.inCodec("the registry answers 503", null),
            new Unavailable("the topic of the schemas has no leader", null, true),
            new IllegalStateException(new UncheckedIOException(new ConnectException())),
            new UncheckedIOException(new UnknownHostException("registry")),
            new UncheckedIOException(new HttpTimeoutException("late")),
            new CompletionException(new TimeoutException()))) {
      thrown = outage;

      Unavailable ofRead = assertThrows(Unavailable.class, read::value, outage::toString);
      Unavailable ofSend = assertThrows(Unavailable.class, () -> toSend.encode(0));

      assertSame(outage, ofRead.getCause());
      assertFalse(ofSend.outcomeUnknown());
      assertTrue(CodecFailures.isOutage(new IllegalStateException(ofRead)));
      assertTrue(CodecFailures.isOutage(ofSend));
      assertEquals("orders-3@7: 1 unreadable bytes", read.toString());
    }
    thrown = null;
    assertEquals("a", read.value());
  }

  @Test
  void otherFailuresBlameTheData() {
    var badHost = new InvalidFormatException(null, "no address", "x", InetAddress.class);
    badHost.initCause(new UnknownHostException("x"));
    for (RuntimeException failure :
        List.of(
            new IllegalArgumentException("unknown magic byte"),
            new UncheckedIOException(new EOFException()),
            new UncheckedIOException(badHost),
            new BadData("its schema's host is gone for good", new UnknownHostException()))) {
      thrown = failure;

      assertFalse(CodecFailures.isOutage(assertThrows(BadData.class, read::value)));
      assertThrows(BadData.class, () -> toSend.encode(0));
    }
  }

  @Test
  void handlersOwnOutageIsLeftToThePolicy() {
    assertFalse(CodecFailures.isOutage(new Unavailable("no leader", null, false)));
    assertFalse(CodecFailures.isOutage(new UncheckedIOException(new ConnectException())));
  }
}
