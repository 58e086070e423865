package io.gofka.system.mirror;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;

/** Lists topics with Kafka's client and Amazon's library. Arguments: address, property files. */
public final class AmazonClient {
  private AmazonClient() {}

  public static void main(String[] arguments) throws Exception {
    for (int i = 1; i < arguments.length; i++) {
      var properties = new Properties();
      try (var in = Files.newBufferedReader(Path.of(arguments[i]))) {
        properties.load(in);
      }
      properties.put("bootstrap.servers", arguments[0]);
      try (Admin admin = Admin.create(properties)) {
        System.out.println(admin.listTopics().names().get());
      }
    }
  }
}
