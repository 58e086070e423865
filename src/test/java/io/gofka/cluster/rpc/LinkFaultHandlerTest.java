package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.NodeFaults.LinkFault;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a cut connection does at the moment when it is whole again. */
class LinkFaultHandlerTest {
  private final LinkFaultHandler fault = new LinkFaultHandler(new LinkFault(true, true, 0, 0));
  private final List<Object> received = new ArrayList<>();

  /** As HTTP/2 does: what is sent or received makes room for more. */
  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          fault,
          new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
              received.add(message);
              context.writeAndFlush("answer to " + message);
            }
          });

  @Test
  void nothingIsLostThatIsSentWhileTheLinkHeals() {
    channel
        .writeAndFlush("first")
        .addListener(sent -> channel.writeAndFlush("after the first was sent"));
    channel.writeAndFlush("second");
    channel.writeOneInbound("request");
    assertEquals(List.of(), received);
    assertEquals(0, channel.outboundMessages().size());

    fault.end();
    assertEquals(List.of("request"), received);
    assertEquals(
        List.of("first", "second", "answer to request", "after the first was sent"),
        List.copyOf(channel.outboundMessages()));
    channel.writeOutbound("later");
    assertEquals("later", List.copyOf(channel.outboundMessages()).get(4));
  }
}
