package guide;

import io.gofka.client.*;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.unchecked.Unchecked;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;

class Configuring {
  static Gofka connect(Vertx vertx, SSLContext sslContext, String password) {
    Gofka kafka =
        Gofka.builder("broker-1:9093,broker-2:9093")
            .vertx(vertx)
            .tls(sslContext)
            .login("shop", password)
            .properties(Map.of("client.id", "shop", "linger.ms", 20))
            .connect();
    return kafka;
  }

  static Gofka rotate(AtomicReference<SSLContext> currentContext, Path passwordFile) {
    Gofka kafka =
        Gofka.builder("broker-1:9093")
            .tls(() -> currentContext.get())
            .login(
                "shop",
                Uni.createFrom()
                    .item(Unchecked.supplier(() -> Files.readString(passwordFile).strip())))
            .connect();
    return kafka;
  }
}
