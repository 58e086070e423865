package io.gofka.dashboard.cluster;

import io.gofka.dashboard.cluster.Section.Mapped;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * One report of a node. A section is read when somebody asks for it, and again only when it has
 * changed. Confined to the event loop of the dashboard.
 */
public final class Report {
  private final JsonObject json;

  /** What was last read of each section; shared by the reports of one node. */
  private final Map<Section<?>, Mapped> latest;

  /** The sections that were never JSON. */
  private final Map<Section<?>, Object> given = new HashMap<>();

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

  /** A copy with a section that is only read in this process, and so needs no JSON. */
  public <T> Report with(Section<T> section, T content) {
    Report copy = new Report(json, latest);
    copy.given.putAll(given);
    copy.given.put(section, content);
    return copy;
  }

  JsonObject json() {
    return json;
  }

  /** Empty when the node has not sent the section, or when it can't be read. */
  @SuppressWarnings("unchecked") // A section reads its own type.
  <T> Optional<T> find(Section<T> section) {
    JsonObject sent = json.getJsonObject(section.name());
    if (sent == null) {
      return Optional.ofNullable((T) given.get(section));
    }
    Mapped content = section.read(sent.getMap(), latest.getOrDefault(section, Mapped.NONE));
    latest.put(section, content);
    return Optional.ofNullable((T) content.value());
  }
}
