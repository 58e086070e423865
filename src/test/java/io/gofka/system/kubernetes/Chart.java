package io.gofka.system.kubernetes;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The Helm chart, and values that together use all of its parts. */
public final class Chart {
  public static final String FOLDER = Manifests.FOLDER.resolve("chart").toString();

  /** TLS from the Secret kafka-tls, and logins. */
  public static final String SECURED =
      """
      tls: {secret: kafka-tls}
      logins: {enabled: true}
      """;

  /** Values by the names of their releases. */
  static final Map<String, String> COMBINATIONS =
      Map.of(
          "gofka",
          "{}",
          "single",
          """
          brokers: {count: 1, storage: {size: 1Gi, className: fast}}
          controllers: {count: 1}
          racks: {nodeLabel: ""}
          guard: false
          existingSecret: own
          image: {repository: registry.example.com/gofka, pullPolicy: Always, pullSecrets: [pull]}
          settings: {kafka.log.retention.ms: 6048000000, http.registry_port: 8081}
          backup: {claim: kafka-backup, schedule: "0 * * * *", keep: 30d, options: [--throttle=50]}
          pods:
            labels: {team: shop}
            env: [{name: KAFKA_HEAP_OPTS, value: -Xmx256m}]
            volumes: [{name: more, emptyDir: {}}]
            volumeMounts: [{name: more, mountPath: /more}]
          securityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}
          """,
          "separate",
          """
          brokers: {count: 4, nodeSelector: {disk: ssd}, tolerations: [{key: kafka, operator: Exists}]}
          controllers: {count: 5, separate: true}
          tls: {secret: kafka-tls}
          bucket: {name: archive, region: eu-central-1}
          backup: {bucket: {name: safe, region: eu-central-1}, maxAgeHours: 3}
          serviceAccount: {annotations: {example.com/role: kafka}}
          networkPolicy:
            clients: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
          monitoring: {podMonitor: true, rules: true, dashboard: true, labels: {release: prometheus}}
          """,
          "ports",
          SECURED
              + """
              brokers: {count: 11}
              external: {type: NodePort, domain: kafka.example.com, firstNodePort: 30010}
              ingress: {host: kafka.example.com}
              topics: {orders: {partitions: 6}}
              users: {shop: {secret: shop-login}, billing: {secret: billing-login, key: word}}
              acls: [{principal: shop, allow: [producer], topic: orders}]
              owns: {acls: [shop]}
              backup: {bucket: {name: safe, prefix: orders, secret: backup-keys}}
              """,
          "all",
          """
          controllers: {separate: true}
          tls: {certManager: {issuer: kafka-ca}}
          logins:
            enabled: true
            superUsers: [ops]
            oauth: {issuer: "https://login.example.com/realms/shop", audience: kafka}
          ingress: {host: kafka.example.com, className: nginx, tlsSecret: page-tls, serviceAnnotations: {a: b}}
          hooks: {labels: {sidecar.istio.io/inject: "false"}, annotations: {linkerd.io/inject: disabled}}
          singleSignOn: {clientId: kafka-page, secret: page-login}
          external: {type: LoadBalancer, domain: kafka.example.com, trafficPolicy: Local}
          bucket: {name: archive, endpoint: "https://s3.example.com", prefix: a/b, secret: keys}
          monitoring: {podMonitor: true, rules: true, dashboard: true}
          """);

  private Chart() {}

  /** Writes text to a new file, and returns its path. */
  public static String file(String text) {
    try {
      return Files.writeString(TestFolders.create("values").resolve("file.yaml"), text).toString();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** The command line of Helm, which then uses nothing of the user's own. */
  static List<String> helm(Path kubeconfig, List<String> words) {
    Path home = kubeconfig.resolveSibling("helm");
    List<String> command = new ArrayList<>(List.of("env", "--ignore-environment"));
    command.addAll(List.of("PATH=" + System.getenv("PATH"), "HOME=" + home, "helm"));
    command.addAll(List.of("--kubeconfig", kubeconfig.toString(), "--namespace", Pod.NAMESPACE));
    command.addAll(words);
    return command;
  }

  /** Runs a command of Helm that needs no cluster. */
  static ForkedProcess.Result offline(String... words) {
    return ForkedProcess.run(helm(Path.of(file("")), List.of(words)), LIMIT);
  }

  static ForkedProcess.Result template(String release, String values, String... options) {
    List<String> words = new ArrayList<>(List.of("template", release, FOLDER, "-f", file(values)));
    words.addAll(List.of(options));
    return offline(words.toArray(String[]::new));
  }

  /** The output of {@code helm template}. */
  public static String text(String release, String values, String... options) {
    ForkedProcess.Result result = template(release, values, options);
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }

  static List<JsonNode> render(String release, String values) {
    return Manifests.documents(text(release, values));
  }
}
