package io.gofka.common.internals;

import io.netty.channel.EventLoop;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.impl.ContextBuilderImpl;
import io.vertx.core.impl.ResourceHook;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.deployment.Deployment;
import io.vertx.core.internal.deployment.DeploymentContext;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Deployments on a chosen {@link EventLoop}. {@code deployVerticle} takes the loops in turn. */
public final class Deployments {
  private Deployments() {}

  /**
   * The context of a new deployment, on the same event loop as {@code beside}. Its undeployment
   * ends the timers, bus consumers, servers, clients and worker pools that were created on it. The
   * caller starts and stops the verticle.
   */
  public static Future<Context> open(Context beside) {
    ContextInternal loop = (ContextInternal) beside;
    OnLoop deployment = new OnLoop(loop);
    return loop.owner()
        .deploymentManager()
        .deploy(null, loop, deployment)
        .map(known -> deployment.context);
  }

  /**
   * Lets a late callback find a closed resource, instead of none. A {@code WorkerExecutor} throws
   * if its pool was refused here, or if the garbage collector has taken the closed pool.
   */
  private static final class Resources extends CloseFuture {
    @SuppressWarnings("ModifiedButNotUsed")
    private final Set<Closeable> kept = ConcurrentHashMap.newKeySet();

    @Override
    public synchronized boolean add(Closeable hook) {
      if (!(hook instanceof ResourceHook)) {
        return super.add(hook);
      }
      kept.add(hook);
      if (!super.add(hook)) {
        hook.close(Promise.promise());
      }
      return true;
    }

    @Override
    public boolean remove(Closeable hook) {
      kept.remove(hook);
      return super.remove(hook);
    }
  }

  private static final class OnLoop implements Deployment {
    private final CloseFuture resources = new Resources();
    private ContextInternal context;

    OnLoop(ContextInternal loop) {
      this.context = loop;
    }

    @Override
    public Future<?> deploy(DeploymentContext known) {
      ContextBuilderImpl builder = (ContextBuilderImpl) context.toBuilder();
      context = builder.withDeployment(known.id()).withCloseFuture(resources).build();
      return Future.succeededFuture();
    }

    @Override
    public Future<?> undeploy() {
      return context.succeededFuture().compose(onItsLoop -> resources.close());
    }

    @Override
    public Future<?> cleanup() {
      return Future.succeededFuture();
    }

    @Override
    public Set<Context> contexts() {
      return Set.of(context);
    }

    @Override
    public Set<Deployable> instances() {
      return Set.of();
    }

    @Override
    public DeploymentOptions options() {
      return new DeploymentOptions();
    }

    @Override
    public String identifier() {
      return "gofka";
    }
  }
}
