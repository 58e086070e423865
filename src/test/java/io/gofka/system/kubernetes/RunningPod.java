package io.gofka.system.kubernetes;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The life of one pod, in a thread of its own: init containers, the container with its probes and
 * restarts, preStop, and the stop. Pod N of a StatefulSet runs on node N, and each pod has a new
 * address. Output goes to {@code logs/POD.log}, starts and stops to {@code events}.
 */
final class RunningPod {
  private static final int OK = 200;

  /** For a container that the pod's deletion has kept from starting. */
  private static final int NOT_STARTED = -1;

  final String name;
  final String address;

  private final AdminClient api;
  private final Path folder;
  private final String image;
  private final Pod pod;
  private final PodFiles files;
  private final int number;
  private final Thread thread = new Thread(this::live);
  private volatile boolean deleted;
  private volatile boolean vanished;
  private volatile boolean ready;

  RunningPod(AdminClient api, Path folder, String image, Pod pod, int number) {
    this.api = api;
    this.folder = folder;
    this.image = image;
    this.pod = pod;
    this.number = number + 2;
    this.name = pod.getMetadata().getName();
    this.address = "10.244.0." + this.number;
    String index = pod.getMetadata().getLabels().getOrDefault("apps.kubernetes.io/pod-index", "0");
    this.files = new PodFiles(api, folder, pod, "node-" + Integer.parseInt(index) % Kubelet.NODES);
  }

  RunningPod start() {
    thread.start();
    return this;
  }

  /** A pod that is no longer listed was deleted by force, and is killed. */
  void onListed(Optional<Pod> now) {
    vanished = now.isEmpty();
    deleted = vanished || now.get().getMetadata().getDeletionTimestamp() != null;
  }

  boolean isRunningAs(Pod other) {
    return thread.isAlive() && name.equals(other.getMetadata().getName());
  }

  String subdomain() {
    return pod.getSpec().getSubdomain();
  }

  boolean isEndpointOf(Service service) {
    Map<String, String> selector = service.getSpec().getSelector();
    return thread.isAlive()
        && !selector.isEmpty()
        && files.labels().entrySet().containsAll(selector.entrySet())
        && ((ready && !deleted)
            || Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses()));
  }

  private void live() {
    String identity =
        "'metadata':{'name':'%s','uid':'%s'}".formatted(name, pod.getMetadata().getUid());
    try {
      send("POST", "/binding", "{%s,'target':{'name':'%s'}}".formatted(identity, files.node()));
      boolean succeeded = true;
      for (Container container : pod.getSpec().getInitContainers()) {
        succeeded = succeeded && runWithRestarts(container, true);
      }
      succeeded = succeeded && runWithRestarts(pod.getSpec().getContainers().get(0), false);
      report(succeeded ? "Succeeded" : "Failed", false);
      if (deleted) {
        String uid = pod.getMetadata().getUid();
        send("DELETE", "", "{'gracePeriodSeconds':0,'preconditions':{'uid':'%s'}}".formatted(uid));
      }
    } catch (IOException | InterruptedException failure) {
      throw new IllegalStateException(name, failure);
    }
  }

  private boolean runWithRestarts(Container container, boolean isInit)
      throws IOException, InterruptedException {
    while (true) {
      int code = run(container, isInit);
      if (deleted || pod.getSpec().getRestartPolicy().equals("Never") || (isInit && code == 0)) {
        return code == 0;
      }
      event("restarts " + container.getName() + " after code " + code);
      Kubelet.pause();
    }
  }

  private int run(Container container, boolean isInit) throws IOException, InterruptedException {
    Optional<List<String>> command = awaitCommand(container);
    if (command.isEmpty()) {
      return NOT_STARTED;
    }
    Process process = podman(command.get());
    if (!isInit) {
      event("runs");
      report("Running", false);
    }
    while (!process.waitFor(ready ? 1_000 : 500, TimeUnit.MILLISECONDS) && !deleted) {
      if (container.getReadinessProbe() != null && isReady(container) != ready) {
        event(ready ? "is not ready" : "is ready");
        report("Running", !ready);
      }
    }
    if (process.isAlive()) {
      stop(container, process);
    }
    if (ready) {
      report("Running", false);
    }
    return process.waitFor();
  }

  /** No time limit applies, but a pod whose liveness probe fails never counts as ready. */
  private boolean isReady(Container container) {
    return Probes.status(address, container, container.getReadinessProbe().getHttpGet()) == OK
        && (ready
            || Probes.status(address, container, container.getLivenessProbe().getHttpGet()) == OK);
  }

  private void stop(Container container, Process process) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    long graceNanos = TimeUnit.SECONDS.toNanos(pod.getSpec().getTerminationGracePeriodSeconds());
    if (!vanished && container.getLifecycle() != null) {
      int status =
          Probes.status(address, container, container.getLifecycle().getPreStop().getHttpGet());
      event("has preStop " + status);
    }
    // Podman refuses a signal for a container that is still being created.
    boolean signalled = false;
    while (!process.waitFor(signalled ? 400 : 0, TimeUnit.MILLISECONDS)) {
      boolean kills = vanished || System.nanoTime() - startNanos > graceNanos;
      if (kills || !signalled) {
        String signal = kills ? "KILL" : "TERM";
        signalled = podman(List.of("kill", "--signal", signal, name)).waitFor() == 0;
      }
    }
    event("has stopped with code " + process.exitValue());
  }

  /** Empty if the pod is deleted while a Secret or ConfigMap is missing. */
  private Optional<List<String>> awaitCommand(Container container) throws IOException {
    String reported = "";
    while (!deleted) {
      try {
        return Optional.of(command(container));
      } catch (PodFiles.Missing missing) {
        if (!missing.getMessage().equals(reported)) {
          reported = missing.getMessage();
          event("waits: " + reported);
        }
        Kubelet.pause();
      }
    }
    return Optional.empty();
  }

  private List<String> command(Container container) throws IOException {
    var user = pod.getSpec().getSecurityContext();
    var security = container.getSecurityContext();
    if (!container.getImage().startsWith("gofka:") || !container.getCommand().isEmpty()) {
      throw new AssertionError(name + " needs another image or entry point");
    }
    List<String> words =
        new ArrayList<>(List.of("run", "--rm", "--name=" + name, "--hostname=" + name));
    words.addAll(
        List.of(
            "--network=pods",
            "--ip=" + address,
            "--mac-address=02:00:00:00:00:%02x".formatted(number)));
    words.addAll(List.of("--dns=" + Kubelet.NAME_SERVER, "--dns-option=ndots:5"));
    for (String domain : List.of("orders.svc.", "svc.", "")) {
      words.add("--dns-search=" + domain + "cluster.local");
    }
    words.add("--user=" + user.getRunAsUser() + ":" + user.getRunAsGroup());
    words.add("--group-add=" + user.getFsGroup());
    words.add("--read-only=" + security.getReadOnlyRootFilesystem());
    words.add("--security-opt=no-new-privileges=" + !security.getAllowPrivilegeEscalation());
    security.getCapabilities().getDrop().forEach(dropped -> words.add("--cap-drop=" + dropped));
    words.add(
        "--memory="
            + Quantity.getAmountInBytes(container.getResources().getLimits().get("memory"))
                .longValue());
    words.addAll(List.of("--read-only-tmpfs=false", "--no-healthcheck", "--image-volume=ignore"));
    for (VolumeMount mount : container.getVolumeMounts()) {
      String mode = Boolean.TRUE.equals(mount.getReadOnly()) ? "ro" : "rw";
      words.add(
          "--volume=" + files.mount(mount.getName()) + ":" + mount.getMountPath() + ":" + mode);
    }
    Map<String, String> variables = new HashMap<>(files.of(container));
    variables.put("KUBERNETES_SERVICE_HOST", api.url.getHost());
    variables.put("KUBERNETES_SERVICE_PORT", "" + api.url.getPort());
    // Many nodes share few processors, and end before the second compiler would pay.
    variables.put("KAFKA_OPTS", "-XX:TieredStopAtLevel=1");
    variables.forEach((variable, value) -> words.add("--env=" + variable + "=" + value));
    words.add(image);
    container.getArgs().forEach(argument -> words.add(Variables.expanded(argument, variables)));
    return words;
  }

  private Process podman(List<String> words) throws IOException {
    List<String> command = new ArrayList<>(List.of("podman"));
    command.addAll(words);
    // The pods of a Job have a random end.
    String log = files.labels().getOrDefault("job-name", name) + ".log";
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(
            ProcessBuilder.Redirect.appendTo(folder.resolve("logs").resolve(log).toFile()))
        .start();
  }

  private void report(String phase, boolean isReady) {
    ready = isReady;
    send(
        "PATCH",
        "/status",
        "{'metadata':{'uid':'%s'},'status':{'phase':'%s','conditions':[{'type':'Ready','status':'%s'}]}}"
            .formatted(pod.getMetadata().getUid(), phase, isReady ? "True" : "False"));
  }

  private void send(String method, String part, String body) {
    api.send(method, Kubelet.PODS + "/" + name + part, body);
  }

  private void event(String what) throws IOException {
    Files.writeString(folder.resolve("events"), name + " " + what + "\n", CREATE, APPEND);
  }
}
