/** How far our writes are from what three processes in Node can do here at all, in turns over the same consoles' connections. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ownCertificate } from '../../../electron/http/lan-certificate.ts';
import { freePorts } from '../../../electron/testing/free-ports.ts';
import { RunningProcess } from '../../../electron/testing/running-process.ts';
import { withBundled } from '../../measure/bundled.ts';
import type { Clients } from '../client/clients.ts';
import { Etcd } from '../etcd/etcd.ts';
import { compared, type Loaded, loaded } from '../loaded.ts';
import type { Part, Rates } from '../part.ts';
import { untilQuiet } from '../quiet.ts';
import { warmUp } from '../warm-up.ts';
import { withClients } from '../with-clients.ts';

const CLIENTS = [1, 16, 64, 256] as const;
const LOAD = { warmUpMs: 500, ms: 2_000, operation: 'write' } as const;

type Bare = Readonly<{ called: string; isSecure: boolean; kind: 'bare' | 'least' | 'rules' }>;
const BARE: readonly Bare[] = [
  { called: 'bare Node', isSecure: true, kind: 'bare' },
  { called: 'bare Node, without TLS', isSecure: false, kind: 'bare' },
  // What a rewrite of everything could come to at best.
  { called: 'bare Node, with the least state machine', isSecure: true, kind: 'least' },
  // What would be left to do with any other consensus, store and links.
  { called: 'bare Node, without TLS, with the shop’s rules', isSecure: false, kind: 'rules' },
];

/** Has so many clients write to it. */
type Writing = (clients: number) => Promise<Loaded>;

export const floor: Part = {
  name: 'floor',
  minutes: 7,
  onlyByName: true,
  measure: ({ rounds, againstEtcd }) =>
    withBundled('build/bench/floor/node.ts', (program) =>
      withClients({}, async (shop, clients) => {
        const etcd = againstEtcd ? await Etcd.start() : null;
        const others = new Map<string, Writing>();
        const started: Started[] = [];
        try {
          if (etcd !== null) others.set('etcd', (count) => etcd.load({ clients: count, ...LOAD }));
          for (const bare of BARE) {
            const one = await startBare(program, bare);
            started.push(one);
            others.set(bare.called, await writingTo(() => Promise.resolve(one.url), clients));
          }
          const ours = await writingTo(async () => shop.url(await shop.untilLed()), clients);
          const rows: Rates[] = [];
          for (const count of CLIENTS) rows.push(...(await inTurns(ours, others, count, rounds)));
          return rows;
        } finally {
          await Promise.all([etcd?.stop(), ...started.map(({ stop }) => stop())]);
        }
      }),
    ),
};

/** @param leader gives the URL of who leads now */
async function writingTo(leader: () => Promise<string>, clients: Clients): Promise<Writing> {
  const url = await leader();
  await clients.order({ kind: 'lay', url });
  await warmUp(clients, url);
  return async (count) =>
    loaded(await clients.order({ kind: 'load', url: await leader(), run: 'floor', clients: count, ...LOAD }));
}

async function inTurns(
  own: Writing,
  others: ReadonlyMap<string, Writing>,
  count: number,
  rounds: number,
): Promise<readonly Rates[]> {
  const ours: Loaded[] = [];
  const rivals = Array.from(others, ([beside, write]) => ({ beside, write, loads: [] as Loaded[] }));
  for (let round = 0; round < rounds; round++)
    for (const { write, loads } of [{ write: own, loads: ours }, ...rivals]) {
      await untilQuiet();
      loads.push(await write(count));
    }
  return rivals.map(({ beside, loads }) => ({
    kind: 'rates',
    what: `writes, ${count} client${count === 1 ? '' : 's'}`,
    beside,
    ...compared([ours, loads]),
  }));
}

type Started = Readonly<{ url: string; stop: () => Promise<void> }>;

async function startBare(program: string, { isSecure, kind }: Bare): Promise<Started> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-floor-'));
  if (isSecure) {
    const certificate = await ownCertificate(directory)({ addresses: [], names: [] });
    await writeFile(join(directory, 'tls.json'), JSON.stringify(certificate));
  }
  const [leader = 0, ...followers] = await freePorts(3);
  const start = async (...ports: readonly number[]) => {
    const args = [program, directory, kind, ...ports.map(String)];
    const node = new RunningProcess(process.execPath, args, { ipc: true });
    await node.sent('ready');
    return node;
  };
  const nodes = await Promise.all(followers.map((port) => start(port)));
  nodes.push(await start(leader, ...followers));
  return {
    url: `http://127.0.0.1:${leader}`,
    stop: async () => {
      await Promise.all(nodes.map((node) => node.kill()));
      await rm(directory, { recursive: true, force: true });
    },
  };
}
