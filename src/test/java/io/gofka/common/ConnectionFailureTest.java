package io.gofka.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionFailureTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          finishConnect(..) failed with error(-111): Connection refused: localhost/127.0.0.1:1 | connection refused
          Connection refused: /127.0.0.1:19093              | connection refused
          recvAddress(..) failed with error(-104): Connection reset by peer | connection reset
          connection timed out after 5000 ms: /10.0.0.1:9092 | no answer
          finishConnect(..) failed with error(-113): No route to host: /10.0.0.1:9092 | no route to host
          An existing connection was forcibly closed by the remote host | connection reset
          An established connection was aborted by the software in your host machine | connection reset
          Operation timed out                               | no answer
          the certificate is not trusted                    | the certificate is not trusted
          """)
  void wordsOfLibrariesAreLeftOut(String message, String told) {
    assertEquals(told, ConnectionFailure.reason(new ConnectException(message)));
  }

  @Test
  void hostThatIsDownIsDescribedWithoutTheWordsOfLibraries() {
    // Netty's native transport gives this exception no message, and then appends the address.
    assertEquals(
        "no route to host",
        ConnectionFailure.reason(new NoRouteToHostException("null: c4/10.0.0.4:42069")));
    assertEquals(
        "no answer", ConnectionFailure.reason(new TimeoutException("Timeout 2000 (ms) fired")));
  }

  @Test
  void failureWithoutWordsIsNamedByItsKind() {
    assertEquals("IOException", ConnectionFailure.reason(new IOException()));
    assertEquals(
        "there is no host of that name",
        ConnectionFailure.reason(
            new UnknownHostException("Failed to resolve 'x' [A(1)] after 2 queries")));
  }
}
