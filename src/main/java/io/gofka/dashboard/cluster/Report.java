package io.gofka.dashboard.cluster;

import io.gofka.dashboard.cluster.Section.Mapped;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;

/**
 * One report of a node. A section is read when somebody asks for it, and again only when it has
 * changed. Confined to the event loop of the dashboard.
 */
public final class Report {
  private final JsonObject json;

  /** What was last read of each section; shared by the reports of one node. */
  private final Map<Section<?>, Mapped> latest;

  /** The report of a node that has sent none. */
  public Report() {
    this(new JsonObject());
  }

  /**
   * @param json an object for each section; must not be changed later
   */
  public Report(JsonObject json) {
    this(json, new HashMap<>());
  }

  private Report(JsonObject json, Map<Section<?>, Mapped> latest) {
    this.json = json;
    this.latest = latest;
  }

  /** This node's own report, whose sections need not be read. */
  static Report of(Map<Section<?>, Mapped> written) {
    JsonObject json = new JsonObject();
    written.forEach((section, content) -> json.put(section.name(), content.json()));
    return new Report(json, new HashMap<>(written));
  }

  /** A later report of the same node, in which unchanged parts are the same objects. */
  Report next(JsonObject later) {
    return new Report(later, latest);
  }

  JsonObject json() {
    return json;
  }

  /** Whether the node has sent this section. */
  public boolean has(Section<?> section) {
    return json.containsKey(section.name());
  }

  /** With the defaults of all fields if the node has not sent it, or it can't be read. */
  @SuppressWarnings("unchecked") // A section reads its own type.
  public <T> T section(Section<T> section) {
    JsonObject sent = json.getJsonObject(section.name());
    Map<String, Object> fields = sent == null ? Map.of() : sent.getMap();
    Object content = section.read(fields, latest.getOrDefault(section, Mapped.NONE));
    latest.put(section, new Mapped(content, fields));
    return (T) content;
  }
}
