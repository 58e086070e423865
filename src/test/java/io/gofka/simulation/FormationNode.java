package io.gofka.simulation;

import io.gofka.common.ApiException;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.formation.AcceptorState;
import io.gofka.metadata.raft.formation.DiscoveredFormation;
import io.gofka.metadata.raft.formation.FormationEffect;
import io.gofka.metadata.raft.formation.FormationEffect.AskAll;
import io.gofka.metadata.raft.formation.FormationEffect.AskPromise;
import io.gofka.metadata.raft.formation.FormationEffect.Form;
import io.gofka.metadata.raft.formation.FormationEffect.Join;
import io.gofka.metadata.raft.formation.PromiseReply;
import io.gofka.metadata.raft.formation.PromiseRequest;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A controller without a list of the others: its disk, and {@link DiscoveredFormation} as it is
 * while the node runs. What is written reaches the disk later and in order, or never.
 */
final class FormationNode {
  private static final long DISK_MICROS = 3 * World.MILLIS;

  private final World world;
  private final FormationNetwork network;
  private final String name;
  private final int controllers;
  private HostPort address;
  private ReplicaIdentity identity;
  private AcceptorState promises = AcceptorState.INITIAL;
  private UUID incarnationId;
  private int life;
  private boolean up;
  private long diskFreeMicros;
  private long timerMicros;
  private DiscoveredFormation core;

  FormationNode(FormationNetwork network, World world, String name, int controllers, int port) {
    this.network = network;
    this.world = world;
    this.name = name;
    this.controllers = controllers;
    this.address = new HostPort(name, port);
    this.identity = ReplicaIdentity.of(newId());
  }

  private UUID newId() {
    return new UUID(world.random().nextLong(), world.random().nextLong());
  }

  String name() {
    return name;
  }

  HostPort address() {
    return address;
  }

  boolean isUp() {
    return up;
  }

  /** As it is on the disk. */
  ReplicaIdentity identity() {
    return identity;
  }

  AcceptorState promises() {
    return promises;
  }

  void learn(String clusterId) {
    identity = identity.of(clusterId);
  }

  void start() {
    if (up) {
      return;
    }
    up = true;
    incarnationId = newId();
    core =
        new DiscoveredFormation(
            new DiscoveredFormation.Self(
                new ReplicaKey(name, identity.directoryId()),
                incarnationId,
                address,
                identity.clusterId(),
                controllers),
            identity.standing(),
            promises,
            world.random().split());
    perform(core.onTick(nowMs()));
  }

  void crash() {
    up = false;
    life++;
  }

  /** It starts at another address after that. */
  void move(int port) {
    address = new HostPort(name, port);
  }

  void find(List<HostPort> hints) {
    if (up) {
      core.onFound(hints);
    }
  }

  private long nowMs() {
    return world.nowMicros() / World.MILLIS;
  }

  NodeStatus status() {
    SortedMap<String, HostPort> peers = new TreeMap<>();
    identity
        .firstVoters()
        .ifPresent(
            first -> first.voters().values().forEach(v -> peers.put(v.nodeId(), v.address())));
    return new NodeStatus(
        identity.clusterId(),
        name,
        identity.directoryId(),
        incarnationId,
        Set.of(Role.CONTROLLER),
        address,
        identity.standing(),
        identity.formedWith(),
        Collections.unmodifiableSortedMap(peers),
        "");
  }

  /** Answers when the promise is on the disk. */
  void onRequest(PromiseRequest request, Consumer<PromiseReply> answer, Consumer<String> refusal) {
    PromiseReply reply;
    try {
      reply = core.onRequest(request, nowMs());
    } catch (ApiException refused) {
      refusal.accept(refused.getMessage());
      return;
    }
    write(() -> promises = reply.state(), () -> answer.accept(reply));
  }

  /** The last write before a crash may have reached the disk although nobody was told. */
  private void write(Runnable change, Runnable done) {
    diskFreeMicros = Math.max(diskFreeMicros, world.nowMicros()) + world.about(DISK_MICROS);
    int began = life;
    boolean survives = world.chance(0.5);
    world.at(
        diskFreeMicros,
        () -> {
          if (life == began) {
            if (network.kills(this)) {
              return;
            }
            change.run();
            network.check();
            if (!network.kills(this)) {
              done.run();
            }
          } else if (survives && life == began + 1 && !up) {
            change.run();
            network.check();
          }
        });
  }

  private void perform(List<FormationEffect> effects) {
    for (FormationEffect effect : effects) {
      if (network.kills(this)) {
        return;
      }
      if (effect instanceof AskAll ask) {
        ask.peers().forEach((peer, at) -> ask(ask.round(), peer, at));
      } else if (effect instanceof AskPromise ask) {
        ask.controllers().forEach((peer, at) -> ask(ask.request(), peer, at));
      } else if (effect instanceof Form form) {
        trace("forms " + form.directories().keySet());
        ReplicaIdentity formed = identity.formed(form.voters(), form.directories());
        write(() -> identity = formed, () -> {});
      } else if (effect instanceof Join join) {
        trace("joins " + join.peer());
        ReplicaIdentity joined = identity.joined();
        write(() -> identity = joined, () -> {});
      } else if (effect instanceof FormationEffect.Waits waits) {
        trace("waits: " + waits.why());
      }
    }
    armTimer();
  }

  private void trace(String what) {
    if (world.tracing()) {
      world.trace(name + " " + what);
    }
  }

  private void armTimer() {
    long dueMs = core.nextDeadlineMs();
    if (dueMs == Long.MAX_VALUE) {
      return;
    }
    timerMicros = Math.max(world.nowMicros() + 1, dueMs * World.MILLIS);
    long mine = timerMicros;
    int began = life;
    world.at(
        mine,
        () -> {
          if (life == began && timerMicros == mine) {
            perform(core.onTick(nowMs()));
          }
        });
  }

  private void ask(int round, String peer, HostPort at) {
    int began = life;
    network.call(
        this,
        at,
        (other, answer, refusal) -> answer.accept(other.status()),
        (NodeStatus status) -> {
          if (life == began) {
            perform(core.onAnswer(round, peer, status, nowMs()));
          }
        },
        why -> {
          if (life == began) {
            perform(core.onNoAnswer(round, peer, why, nowMs()));
          }
        });
  }

  private void ask(PromiseRequest request, String peer, HostPort at) {
    int began = life;
    Consumer<PromiseReply> answered =
        reply -> {
          if (life == began) {
            trace(peer + " answers " + request + " with " + reply.state());
            perform(core.onReply(request, reply, nowMs()));
          }
        };
    Consumer<String> failed =
        why -> {
          if (life == began) {
            perform(core.onNoReply(request, peer, why, nowMs()));
          }
        };
    if (peer.equals(name)) {
      onRequest(request, answered, failed);
    } else {
      network.call(
          this, at, (other, answer, no) -> other.onRequest(request, answer, no), answered, failed);
    }
  }

  boolean isNew() {
    return identity.standing() == Standing.NEW;
  }
}
