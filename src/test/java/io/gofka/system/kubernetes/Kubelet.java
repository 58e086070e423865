package io.gofka.system.kubernetes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceList;
import io.gofka.system.process.NameServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A program that stands in for scheduler, kubelets and name servers: it runs each pod that the API
 * server lists as a {@link RunningPod}.
 *
 * <p>There is no proxy for Services. A Service's name leads to the addresses of its pods, and so
 * does its name for external-dns. Network policies and disruption budgets have no effect.
 */
final class Kubelet {
  static final String NAME_SERVER = "10.96.0.10";
  static final String PODS = "/api/v1/namespaces/orders/pods";
  static final int NODES = 4;

  private static final long POLL_NANOS = 400_000_000;
  private static final String EXTERNAL_NAME = "external-dns.alpha.kubernetes.io/hostname";

  private final AdminClient api;
  private final Path folder;
  private final String image;

  /** By the pods' uids. */
  private final Map<String, RunningPod> pods = new HashMap<>();

  private Kubelet(AdminClient api, Path folder, String image) {
    this.api = api;
    this.folder = folder;
    this.image = image;
  }

  /** Arguments: the API server's URL, the control plane's folder, its own folder, the image. */
  public static void main(String[] args) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) -> {
          failure.printStackTrace(System.out);
          Runtime.getRuntime().halt(1);
        });
    var kubelet =
        new Kubelet(
            new AdminClient(URI.create(args[0]), Path.of(args[1])), Path.of(args[2]), args[3]);
    kubelet.writeNames();
    new Thread(kubelet::serveNames).start();
    while (true) {
      kubelet.followPods();
      kubelet.writeNames();
      pause();
    }
  }

  static void pause() {
    LockSupport.parkNanos(POLL_NANOS);
  }

  private void serveNames() {
    try {
      NameServer.main(new String[] {folder.resolve("names").toString(), NAME_SERVER, "127.0.0.9"});
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void followPods() {
    Map<String, Pod> listed = new HashMap<>();
    for (Pod pod : api.get(PODS, PodList.class).orElseThrow().getItems()) {
      listed.put(pod.getMetadata().getUid(), pod);
    }
    pods.forEach((uid, running) -> running.onListed(Optional.ofNullable(listed.get(uid))));
    listed.forEach(
        (uid, pod) -> {
          // A volume is attached to one pod at a time.
          boolean waits = pods.values().stream().anyMatch(other -> other.isRunningAs(pod));
          if (!pods.containsKey(uid) && !waits) {
            pods.put(uid, new RunningPod(api, folder, image, pod, pods.size()).start());
          }
        });
  }

  /** In the form of /etc/hosts. Names without the cluster's domain are for clients on the host. */
  private void writeNames() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Service service :
        api.get("/api/v1/namespaces/orders/services", ServiceList.class).orElseThrow().getItems()) {
      for (RunningPod pod : pods.values()) {
        if (pod.isEndpointOf(service)) {
          names(service, pod).forEach(name -> lines.add(pod.address + " " + name));
        }
      }
    }
    Files.move(
        Files.write(folder.resolve("names.new"), lines),
        folder.resolve("names"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private static List<String> names(Service service, RunningPod pod) {
    String name = service.getMetadata().getName() + ".orders.svc";
    List<String> names = new ArrayList<>(List.of(name, name + ".cluster.local"));
    if (service.getMetadata().getName().equals(pod.subdomain())) {
      names.addAll(List.of(pod.name + "." + name, pod.name + "." + name + ".cluster.local"));
    }
    Optional.ofNullable(service.getMetadata().getAnnotations().get(EXTERNAL_NAME))
        .ifPresent(names::add);
    return names;
  }
}
