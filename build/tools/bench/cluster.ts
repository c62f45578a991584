/** A three-node cluster on loopback, controlled only through command lines, signals and HTTP. */
import { type Call, Client } from '#electron/test/support/load/client.ts';
import { RunningProcess } from '#electron/test/support/running-process.ts';
import { until } from '#electron/test/support/until.ts';

/** Writes cycle through this many records. */
export const RECORDS = 1_000;
export const START_TIMEOUT_MS = 120_000;
const VALUE_LENGTH = 200;

export class ClusterNode {
  readonly url: string;
  readonly #client: Client;
  readonly #spawn: () => RunningProcess;
  #process: RunningProcess;

  /** Starts the process without waiting for it to listen on `url`. */
  constructor(url: string, executable: string, args: readonly string[]) {
    this.url = url;
    this.#client = new Client(url);
    // Loading extra CA certificates would add to the startup time, and a node never uses them.
    this.#spawn = () => new RunningProcess(executable, args, { env: { NODE_EXTRA_CA_CERTS: undefined } });
    this.#process = this.#spawn();
  }

  /** Returns the JSON body of a 2xx response, and rejects on any other outcome. */
  async request(call: Call): Promise<unknown> {
    const reply = await this.#client.call(call);
    if (reply.kind === 'answered' && reply.status < 300) return reply.body;
    throw new Error(`${call.method} ${this.url}${call.path} failed: ${JSON.stringify(reply)}`);
  }

  assertRunning(): void {
    if (!this.#process.isRunning) throw new Error(`The node at ${this.url} exited:\n${this.#process.stderr}`);
  }

  signal(signal: NodeJS.Signals): void {
    this.#process.signal(signal);
  }

  async kill(): Promise<void> {
    await this.#process.kill();
    this.#client.close();
  }

  async restart(): Promise<void> {
    await this.kill();
    this.#process = this.#spawn();
  }
}

/** The requests that differ between PrintRaft and etcd. */
export type Protocol = Readonly<{
  isLeader: (node: ClusterNode) => Promise<boolean>;
  /** A linearizable read, which only succeeds once the node has caught up. */
  read: Call;
  write: (record: number, value: string) => Call;
}>;

export class Cluster {
  readonly nodes: readonly ClusterNode[];
  readonly #protocol: Protocol;
  #writes = 0;

  constructor(nodes: readonly ClusterNode[], protocol: Protocol) {
    this.nodes = nodes;
    this.#protocol = protocol;
  }

  /** Writes a new value to the next record, and resolves once it is committed. */
  async write(node: ClusterNode): Promise<void> {
    const n = this.#writes++;
    await node.request(this.#protocol.write(n % RECORDS, String(n).padEnd(VALUE_LENGTH, 'x')));
  }

  /** Waits until the node serves linearizable reads. */
  async waitUntilReady(node: ClusterNode): Promise<void> {
    const read = () => node.request(this.#protocol.read).catch(() => node.assertRunning());
    await until(`a read from ${node.url}`, read, START_TIMEOUT_MS);
  }

  /** Waits until every node is ready, and returns the leader. */
  async waitForLeader(): Promise<ClusterNode> {
    await Promise.all(this.nodes.map((node) => this.waitUntilReady(node)));
    return until('a leader', async () => {
      const isLeader = await Promise.all(this.nodes.map(this.#protocol.isLeader));
      return this.nodes.find((_, n) => isLeader[n]);
    });
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill()));
  }
}
