package io.gofka.cluster.discovery;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.Logger;
import io.gofka.cluster.discovery.SeenNodes.Member;
import io.gofka.cluster.internals.ReusablePorts;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.stream.Collectors;

/**
 * The member of a Hazelcast cluster that stands for this node. Used once; {@link #start} and {@link
 * #stop} block, and may be called by different threads.
 */
final class HazelcastShell {
  private static final org.slf4j.Logger LOG = Loggers.of(HazelcastShell.class);

  /** One error of Hazelcast is logged in this time: it may repeat one thousands of times. */
  private static final long ERROR_INTERVAL_MS = 60_000;

  private final Places places;
  private final Runnable changed;
  private final AtomicLong nextErrorMs = new AtomicLong(Long.MIN_VALUE);
  private volatile HazelcastInstance instance;
  private volatile boolean merging;
  private volatile boolean stopped;

  /**
   * @param changed called by a thread of Hazelcast when there may be other members than before
   */
  HazelcastShell(Places places, Runnable changed) {
    this.places = places;
    this.changed = changed;
  }

  /**
   * Joins the others, or begins a cluster if there are none yet; both merge when they meet.
   *
   * @throws IOException when that isn't possible now; the message names the cause
   */
  void start() throws IOException {
    InetAddress bind = ownAddress();
    try {
      Logger.newLoggerFactory(HazelcastConfig.LOGGING); // Or it warns of Java's modules.
      ReusablePorts.startMember(HazelcastConfig.of(places, bind, new Listener()));
    } catch (RuntimeException | LinkageError failure) {
      stop();
      throw new IOException(reason(failure), failure);
    }
    changed.run();
  }

  @SuppressWarnings("ReferenceEquality") // A failure without a cause is its own root.
  private String reason(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    if (root instanceof ClassNotFoundException) {
      return "the class path lacks com.hazelcast:hazelcast, or a part of it: " + root.getMessage();
    }
    if (root instanceof BindException) {
      return "hazelcast.port: can't listen at port " + places.port() + ": " + root.getMessage();
    }
    return root instanceof SocketException && places.isMulticast()
        ? "multicast doesn't work here ("
            + root.getMessage()
            + "); set hazelcast.members or hazelcast.service"
        : failure + (root == failure ? "" : ", caused by " + root);
  }

  private InetAddress ownAddress() throws IOException {
    String host = places.self().address().host();
    InetAddress[] all;
    try {
      all = InetAddress.getAllByName(host);
    } catch (UnknownHostException unknown) {
      throw new IOException("server.address: the name " + host + " has no address", unknown);
    }
    for (InetAddress address : all) {
      if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
        return address;
      }
    }
    throw new IOException("server.address: " + host + " is no address of this machine");
  }

  /**
   * All members but this one, in the order in which they joined. None while two clusters merge, or
   * after the end.
   */
  List<Member> others() {
    HazelcastInstance running = instance;
    List<Member> others = new ArrayList<>();
    if (running != null && !stopped) {
      for (com.hazelcast.cluster.Member member : running.getCluster().getMembers()) {
        if (!member.localMember()) {
          others.add(new Member(member.getAddress().toString(), member.getAttributes()));
        }
      }
    }
    return others;
  }

  /** Whether it has to start again to meet the others: see {@link ListedNodes}. Blocks. */
  boolean missesListedNodes() {
    Cluster cluster = instance.getCluster();
    return ListedNodes.areMissed(
        places,
        cluster.getLocalMember().getSocketAddress(),
        cluster.getMembers().stream()
            .map(member -> member.getSocketAddress())
            .collect(Collectors.toSet()));
  }

  /** Whether {@link #others} currently tells too few. */
  boolean isMerging() {
    return merging;
  }

  /** Whether it has joined and then ended by itself, as it does after some of its errors. */
  boolean hasFailed() {
    HazelcastInstance running = instance;
    return running != null && !stopped && !running.getLifecycleService().isRunning();
  }

  /** Leaves the others, which notice it by the closed connections. */
  void stop() {
    stopped = true;
    HazelcastInstance running = instance;
    if (running != null) {
      running.getLifecycleService().terminate();
    }
  }

  private void onLog(LogEvent event) {
    long nowMs = Clock.SYSTEM.nowMs();
    long dueMs = nextErrorMs.get();
    String message = event.getLogRecord().getMessage();
    boolean error = event.getLogRecord().getLevel().intValue() >= Level.SEVERE.intValue();
    if (error
        && !stopped
        && nowMs >= dueMs
        && nextErrorMs.compareAndSet(dueMs, nowMs + ERROR_INTERVAL_MS)) {
      LOG.warn("Error of Hazelcast: {}", message, event.getLogRecord().getThrown());
    } else {
      LOG.debug("Hazelcast: {}", message);
    }
  }

  /** Gets the instance before it joins, so that it can be stopped at any time. */
  private final class Listener
      implements MembershipListener, LifecycleListener, HazelcastInstanceAware {
    @Override
    public void setHazelcastInstance(HazelcastInstance made) {
      if (instance == null) {
        instance = made;
        made.getLoggingService().addLogListener(Level.WARNING, HazelcastShell.this::onLog);
      }
    }

    @Override
    public void memberAdded(MembershipEvent event) {
      changed.run();
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
      changed.run();
    }

    @Override
    public void stateChanged(LifecycleEvent event) {
      merging = event.getState() == LifecycleState.MERGING;
      if (stopped && event.getState() == LifecycleState.STARTING) {
        throw new IllegalStateException("stopped during the start");
      }
      changed.run();
    }
  }
}
