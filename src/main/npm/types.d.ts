/// <reference lib="esnext.disposable" />

export interface Options {
  /** The number of nodes; one by default. */
  nodes?: number;
  /** Names of topics to create, or names with their numbers of partitions. */
  topics?: readonly string[] | Readonly<Record<string, number>>;
  /** Broker settings by Kafka's names. */
  settings?: Readonly<Record<string, string | number | boolean>>;
  /** The path of a cluster file with topics, schemas and ACLs. */
  clusterFile?: string;
  /** The first node's port for Kafka's clients; a free port by default. */
  port?: number;
  /** The port of the dashboard and the schema registry; a free port by default. */
  httpPort?: number;
}

export interface Node {
  readonly id: number;
  readonly bootstrap: string;
}

/** A cluster in a process of its own. It ends with this process at the latest, and keeps nothing. */
export interface Cluster extends AsyncDisposable {
  /** The value for `bootstrap.servers`. */
  readonly bootstrap: string;
  /** The same addresses as a list, as KafkaJS takes them. */
  readonly brokers: string[];
  /** The URL of the dashboard. */
  readonly dashboard: string;
  /** The URL of the schema registry. */
  readonly schemaRegistry: string;
  readonly nodes: readonly Node[];
  /** Ends a node at once, as `kill -9` does. */
  kill(nodeId: number): Promise<void>;
  /** Shuts a node down in order. */
  stop(nodeId: number): Promise<void>;
  /** Starts a node that was killed or stopped, with its data and its port. */
  start(nodeId: number): Promise<void>;
  /** Kills a node if it runs, and starts it again. */
  restart(nodeId: number): Promise<void>;
  /** Ends the cluster, and resolves when it is gone. A second call does nothing. */
  close(): Promise<void>;
}

/** Starts a cluster, and resolves when it is ready. Rejects with Gofka's message if the cluster doesn't start. */
export function start(options?: Options): Promise<Cluster>;
