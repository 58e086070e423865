package io.gofka.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.kubernetes.Manifests;
import io.gofka.system.kubernetes.PodProcess;
import io.gofka.system.process.Await;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The pods of the manifests as processes, treated as Kubernetes treats pods. */
@Needs(Need.KUBECTL)
class KubernetesIT {
  private List<PodProcess> pods = List.of();

  /** Pods that have stopped, or were told that they may, and are not live again. */
  private final AtomicInteger absent = new AtomicInteger();

  @AfterEach
  void stop() {
    pods.forEach(PodProcess::close);
  }

  private String bootstrap() {
    return pods.stream()
        .filter(PodProcess::isBroker)
        .map(PodProcess::bootstrap)
        .collect(Collectors.joining(","));
  }

  private static void awaitReady(PodProcess pod) {
    Await.until(() -> pod.name() + " is ready:\n" + pod.log(), pod::isReady);
  }

  private void assertNothingIsUnderReplicated() throws Exception {
    try (Admin admin = KafkaClients.admin(bootstrap())) {
      Set<String> topics = KafkaClients.get(admin.listTopics().names());
      List<TopicPartitionInfo> behind =
          KafkaClients.get(admin.describeTopics(topics).allTopicNames()).values().stream()
              .flatMap(topic -> topic.partitions().stream())
              .filter(partition -> partition.isr().size() < partition.replicas().size())
              .toList();
      assertEquals(List.of(), behind);
    }
  }

  @Test
  @InLongRuns
  void restartsOfPodsAreNotNoticedByClients() throws Exception {
    restartAll("base");
  }

  @InLongRuns
  @Test
  void restartsOfControllersAndOfBrokersAreNotNoticedByClients() throws Exception {
    restartAll("separate-roles");
    // All are deleted; nobody waits for those that won't come back.
    List<CompletableFuture<Void>> deleted =
        pods.stream().map(pod -> CompletableFuture.runAsync(() -> delete(pod))).toList();
    deleted.forEach(CompletableFuture::join);
  }

  private void restartAll(String folder) throws Exception {
    pods = PodProcess.of(Manifests.of(Manifests.FOLDER.resolve(folder)));
    PodProcess first = pods.get(0);
    first.start();
    Await.until("a pod without others is live", first::isLive);
    assertTrue(!first.isReady());
    pods.stream().skip(1).forEach(PodProcess::start);
    pods.forEach(KubernetesIT::awaitReady);
    try (var load = new ReplicatedLoad(bootstrap(), "rolling", List.of("none"))) {
      load.start();
      load.awaitProgress();
      for (List<PodProcess> set :
          pods.stream().collect(Collectors.groupingBy(PodProcess::isBroker)).values()) {
        // Two pods are deleted in the same moment, and then the third.
        var third = CompletableFuture.runAsync(() -> replace(set.get(2)));
        replace(set.get(1));
        third.get();
        replace(set.get(0));
        load.awaitProgress();
      }
      assertEquals(List.of(), load.endAndCheck());
    }
  }

  private static void delete(PodProcess pod) {
    try {
      assertEquals(200, pod.preStop(), pod::log);
      pod.terminate();
    } catch (Exception failure) {
      throw new AssertionError(pod.name() + " was not deleted", failure);
    }
  }

  /** What Kubernetes does when a pod is deleted, or the template of its set has changed. */
  private void replace(PodProcess pod) {
    try {
      assertEquals(200, pod.preStop(), pod::log);
      assertEquals(1, absent.incrementAndGet(), "pods that were allowed to stop");
      assertNothingIsUnderReplicated();
      pod.terminate();
      pod.start();
      Await.until(() -> pod.name() + " is live:\n" + pod.log(), pod::isLive);
      absent.decrementAndGet();
      awaitReady(pod);
    } catch (Exception failure) {
      throw new AssertionError(pod.name() + " was not replaced", failure);
    }
  }
}
