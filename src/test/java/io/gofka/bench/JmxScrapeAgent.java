package io.gofka.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.tools.attach.VirtualMachine;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Gives Apache Kafka a route {@code /metrics}. Kafka has only JMX, and Prometheus scrapes it
 * through a Java agent. This agent does the least that such an agent must: it writes a line for
 * each numeric attribute of Kafka's MBeans.
 */
public final class JmxScrapeAgent {
  private JmxScrapeAgent() {}

  /** The process must have the tests' classes on its class path. */
  static URI loadInto(long pid) throws Exception {
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", JmxScrapeAgent.class.getName());
    Path jar = TestFolders.create("agent").resolve("agent.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    int port = Ports.free();
    VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
    try {
      jvm.loadAgent(jar.toString(), Integer.toString(port));
    } finally {
      jvm.detach();
    }
    return URI.create("http://127.0.0.1:" + port + "/metrics");
  }

  /** The broker's JVM calls this. */
  public static void agentmain(String port) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    var server = HttpServer.create(address, 0);
    server.createContext("/metrics", JmxScrapeAgent::answer);
    server.start();
  }

  private static void answer(HttpExchange exchange) throws IOException {
    MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
    exchange.sendResponseHeaders(200, 0);
    try (var out = new BufferedWriter(new OutputStreamWriter(exchange.getResponseBody(), UTF_8))) {
      for (ObjectName name : beans.queryNames(null, null)) {
        if (name.getDomain().startsWith("kafka")) {
          write(beans, name, out);
        }
      }
    }
  }

  private static void write(MBeanServer beans, ObjectName name, Writer out) throws IOException {
    try {
      String[] attributes =
          Stream.of(beans.getMBeanInfo(name).getAttributes())
              .map(MBeanAttributeInfo::getName)
              .toArray(String[]::new);
      for (Attribute attribute : beans.getAttributes(name, attributes).asList()) {
        if (attribute.getValue() instanceof Number value) {
          out.write(name + " " + attribute.getName() + " " + value + "\n");
        }
      }
    } catch (JMException unregistered) {
      // The MBean has gone since the query.
    }
  }
}
