import { once } from 'node:events';
import { createServer } from 'node:net';
import { isFree } from '../../node/config/listen-addresses.ts';

/**
 * Stays below the ephemeral range (from 32768 on Linux, 49152 on Windows and macOS), where an outgoing
 * connection could take a restarting workstation's port. Stays above 10080, the highest port that browsers
 * block (Fetch, "port blocking").
 */
const FIRST = 11_000;
const BLOCK = 1_000;
const BLOCKS = 21;

/** Takes a block that no other test process has, by listening on its first port until this process ends. */
async function claimBlock(): Promise<number> {
  for (let tries = 0; tries < BLOCKS; tries += 1) {
    const port = FIRST + ((process.pid + tries) % BLOCKS) * BLOCK;
    const server = createServer().listen({ host: '127.0.0.1', port, exclusive: true }).unref();
    if (await once(server, 'listening').catch(() => null)) return port;
  }
  throw new Error(`Other processes have all ${BLOCKS} blocks of test ports.`);
}

let block: Promise<number> | undefined;
let next = 0;

/** Returns `count` ports currently free on 127.0.0.1. Reuses a port only after cycling through the block. */
export async function freePorts(count: number): Promise<number[]> {
  const blockStart = await (block ??= claimBlock());
  const ports: number[] = [];
  for (let tries = 0; ports.length < count; tries += 1) {
    if (tries > BLOCK)
      throw new Error(`Cannot find ${count} free ports among the ${BLOCK} starting at ${blockStart}.`);
    const port = blockStart + (next++ % BLOCK);
    if (await isFree({ host: '127.0.0.1', port })) ports.push(port);
  }
  return ports;
}

/** Finds a port p for the demo, such that p to p+2 (HTTP) and p+10 to p+12 (peers) are free. */
export async function firstPort(): Promise<number> {
  for (;;) {
    const [first = 0] = await freePorts(1);
    const all = [0, 1, 2, 10, 11, 12].map((n) => ({ host: '127.0.0.1', port: first + n }));
    if (first <= 65_000 && (await Promise.all(all.map(isFree))).every(Boolean)) return first;
  }
}
