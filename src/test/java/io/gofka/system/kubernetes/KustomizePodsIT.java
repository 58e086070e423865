package io.gofka.system.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pods of the kustomize files run as containers, and Kubernetes' controllers replace them. */
@InLongRuns
@Needs({Need.NETWORK_NAMESPACES, Need.PODMAN, Need.KUBERNETES})
class KustomizePodsIT {
  @ParameterizedTest
  @CsvSource({
    "base, cluster-secret, gofka",
    "base, discovery, gofka",
    "separate-roles, cluster-secret, gofka gofka-controller"
  })
  void podsComeBackAtOtherAddressesOneAtATimeAndClientsNoticeNothing(
      String base, String component, String sets) throws IOException {
    try (Kubernetes kubernetes = new Kubernetes()) {
      kubernetes.start();
      var api = kubernetes.api();
      api.kubectl(
          "create", "secret", "generic", "gofka-cluster", "--from-literal=secret=0123456789abcdef");
      api.kubectl(
          "apply", "--validate=strict", "--kustomize=" + Manifests.overlay(base, component));
      kubernetes.awaitRollout("gofka", 3);
      try (var load = new PodLoad(kubernetes, "bootstrap.servers=gofka.orders.svc:9092")) {
        for (String set : sets.split(" ", -1)) {
          kubernetes.awaitRollout(set, 3);
          load.awaitProgress();
          // Two pods are deleted in the same moment, and then an update replaces all three.
          api.kubectl("delete", "pod", set + "-1", set + "-2", "--wait=false");
          kubernetes.awaitEvent(set + "-1 is ready", 2);
          kubernetes.awaitEvent(set + "-2 is ready", 2);
          api.kubectl("rollout", "restart", "statefulset/" + set);
          kubernetes.awaitRollout(set, 3);
          assertTookTurns(set, kubernetes.events());
        }
        load.endAndCheck();
      }
      assertTrue(kubernetes.log("gofka-0").contains("This node may stop now"));

      // Nobody waits for pods that won't come back.
      api.kubectl("delete", "statefulset", "--all");
      kubernetes.awaitEvent("gofka-0 has stopped with code 143", 2);
    }
  }

  /** After a pod has stopped, it runs again before the next pod has stopped. */
  private static void assertTookTurns(String set, List<String> events) {
    List<String> own = events.stream().filter(line -> line.matches(set + "-\\d .*")).toList();
    String absent = "";
    for (String event : own) {
      String pod = event.substring(0, event.indexOf(' '));
      if (event.contains("has preStop")) {
        assertEquals(pod + " has preStop 200", event);
      } else if (event.contains("has stopped")) {
        assertEquals("", absent, own::toString);
        assertEquals(pod + " has stopped with code 143", event);
        absent = pod;
      } else if (event.equals(absent + " runs")) {
        absent = "";
      }
    }
  }
}
