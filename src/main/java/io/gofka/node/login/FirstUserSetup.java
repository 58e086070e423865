package io.gofka.node.login;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.common.Scram;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.FirstUsers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.node.StartException;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Has the active controller create the users of {@code login.users}, before the node opens its
 * listeners. Each name is taken from a file only once in the life of a cluster.
 */
public final class FirstUserSetup {
  private static final Logger LOG = Loggers.of(FirstUserSetup.class);

  private FirstUserSetup() {}

  /**
   * Completes when this node's image has the users; fails with a {@link StartException}.
   *
   * @param passwords by user
   */
  public static Future<Void> run(Vertx vertx, Bus bus, Map<String, String> passwords) {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .compose(image -> create(vertx, bus, notYetTaken(image, passwords)))
        .recover(
            cause ->
                Future.failedFuture(
                    new StartException(
                        "The users of login.users can't be created: " + cause.getMessage())));
  }

  private static Map<String, String> notYetTaken(ClusterImage image, Map<String, String> all) {
    Map<String, String> rest = new TreeMap<>(all);
    rest.keySet()
        .removeIf(
            user ->
                image.scramCredentials().containsKey(ScramCredentialImage.Key.ofFirstUser(user)));
    List<String> known =
        all.keySet().stream()
            .filter(
                user -> !rest.containsKey(user) || !ScramCredentialImage.of(image, user).isEmpty())
            .toList();
    if (!known.isEmpty()) {
      LOG.info(
          "login.users has no effect on {}, which the cluster has or had already. Passwords are"
              + " changed with 'gofka users set' or kafka-configs.sh",
          String.join(", ", known));
    }
    return rest;
  }

  private static Future<Void> create(Vertx vertx, Bus bus, Map<String, String> passwords) {
    if (passwords.isEmpty()) {
      return Future.succeededFuture();
    }
    return vertx
        .executeBlocking(() -> command(passwords), false)
        .compose(
            users -> ForwardingVerticle.ask(bus, Commands.FIRST_USERS, users, Principal.ANONYMOUS))
        .compose(created -> bus.delivered(ImageAddresses.METADATA_CHANGED))
        .onSuccess(done -> LOG.info("The cluster now has the users {}", passwords.keySet()));
  }

  private static FirstUsers command(Map<String, String> passwords) {
    SecureRandom random = new SecureRandom();
    List<ScramCredentialUpsertion> credentials = new ArrayList<>();
    passwords.forEach(
        (user, password) -> {
          for (Scram scram : Scram.values()) {
            byte[] salt = Scram.randomText(random).getBytes(US_ASCII);
            byte[] salted = scram.saltedPassword(password, salt, Scram.MIN_ITERATIONS);
            credentials.add(
                new ScramCredentialUpsertion()
                    .name(user)
                    .mechanism(scram.code())
                    .iterations(Scram.MIN_ITERATIONS)
                    .salt(Unpooled.wrappedBuffer(salt))
                    .saltedPassword(Unpooled.wrappedBuffer(salted)));
          }
        });
    return new FirstUsers(new AlterUserScramCredentialsRequest().upsertions(credentials));
  }
}
