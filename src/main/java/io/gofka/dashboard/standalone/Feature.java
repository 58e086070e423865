package io.gofka.dashboard.standalone;

/** What a dashboard outside a node may lack. */
enum Feature {
  FLOW("Kafka's protocol doesn't tell which clients write, or how records are replicated."),
  RAFT("Kafka's protocol doesn't tell the elections of the controllers."),
  CHAOS("Only a Gofka node causes faults and runs test clients. Try them with gofka demo."),
  MOVES(
      "Only a Gofka node moves replicas from its page. In a terminal, use gofka cluster balance."),
  SCHEMAS(
      "The brokers advertise no schema registry. Start gofka dashboard again with --registry URL.");

  private final String why;

  Feature(String why) {
    this.why = why;
  }

  /** Why the page lacks the feature, in whole sentences. */
  String why() {
    return why;
  }
}
