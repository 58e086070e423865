package io.gofka.cluster.internals;

import com.hazelcast.config.Config;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.server.ServerContext;
import java.util.function.Function;

/**
 * Sets {@code SO_REUSEADDR} on Hazelcast's connections, for which Hazelcast has no setting. Without
 * it, no node on this machine could listen at a port that such a connection has been given.
 */
public final class ReusablePorts extends DefaultNodeContext {
  private ReusablePorts() {}

  public static void startMember(Config config) {
    HazelcastInstanceFactory.newHazelcastInstance(config, null, new ReusablePorts());
  }

  @Override
  public NodeExtension createNodeExtension(Node member) {
    return new DefaultNodeExtension(member) {
      @Override
      public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(
          ServerContext server) {
        return super.createChannelInitializerFn(server).andThen(ReusablePorts::reusing);
      }
    };
  }

  private static ChannelInitializer reusing(ChannelInitializer usual) {
    return channel -> {
      channel.socket().setReuseAddress(true);
      usual.initChannel(channel);
    };
  }
}
