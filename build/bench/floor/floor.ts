/** How far our writes are from what three processes in Node can do here at all, in turns over the same consoles' connections. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ownCertificate } from '../../../electron/http/lan-certificate.ts';
import { freePorts } from '../../../electron/testing/free-ports.ts';
import { RunningProcess } from '../../../electron/testing/running-process.ts';
import { startShop } from '../../../electron/testing/shop-processes.ts';
import { withBundled } from '../../measure/bundled.ts';
import type { Clients } from '../client/clients.ts';
import { Etcd } from '../etcd/etcd.ts';
import { ratioOf } from '../in-turns.ts';
import { compared, type Loaded, loaded } from '../loaded.ts';
import type { Figure, Part, Result } from '../part.ts';
import { untilQuiet } from '../quiet.ts';
import { warmUp } from '../warm-up.ts';
import { withClients } from '../with-clients.ts';

const CLIENTS = [1, 16, 64, 256] as const;
/** A workstation rests for most of a minute between its turns, in which V8 gives up what it compiled (`electron/shrinking.ts`). */
const LOAD = { warmUpMs: 3_000, ms: 2_000, operation: 'write' } as const;

type Bare = Readonly<{ called: string; isSecure: boolean; kind: 'bare' | 'least' | 'rules' }>;
const BARE: readonly Bare[] = [
  { called: 'bare Node', isSecure: true, kind: 'bare' },
  { called: 'bare Node, without TLS', isSecure: false, kind: 'bare' },
  // What a rewrite of everything could come to at best.
  { called: 'bare Node, with the least state machine', isSecure: true, kind: 'least' },
  // What would be left to do with any other consensus, store and links.
  { called: 'bare Node, without TLS, with the shop’s rules', isSecure: false, kind: 'rules' },
];

/** What a leader could do if its followers cost nothing: no links, and nobody else who wants a core. */
const ALONE = 'one workstation alone';

/** Has so many clients write to it. */
type Writing = (clients: number) => Promise<Loaded>;

export const floor: Part = {
  name: 'floor',
  minutes: 12,
  onlyByName: true,
  measure: ({ rounds, againstEtcd }) =>
    withBundled('build/bench/floor/node.ts', (program) =>
      withClients({}, async (shop, clients) => {
        const etcd = againstEtcd ? await Etcd.start() : null;
        const others = new Map<string, Writing>();
        const started: Started[] = [];
        try {
          if (etcd !== null) others.set('etcd', (count) => etcd.load({ clients: count, ...LOAD }));
          const rivals = BARE.map((bare) => [bare.called, () => startBare(program, bare)] as const);
          for (const [called, start] of [...rivals, [ALONE, startAlone] as const]) {
            const one = await start();
            started.push(one);
            others.set(called, await writingTo(() => Promise.resolve(one.url), clients));
          }
          const ours = await writingTo(async () => shop.url(await shop.untilLed()), clients);
          const rows: Result[] = [];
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
): Promise<readonly Result[]> {
  const ours: Loaded[] = [];
  const rivals = Array.from(others, ([beside, write]) => ({ beside, write, loads: [] as Loaded[] }));
  for (let round = 0; round < rounds; round++)
    for (const { write, loads } of [{ write: own, loads: ours }, ...rivals]) {
      await untilQuiet();
      loads.push(await write(count));
    }
  const what = `writes, ${count} client${count === 1 ? '' : 's'}`;
  return [
    ...rivals.map(({ beside, loads }): Result => ({
      kind: 'rates',
      what,
      beside,
      ...compared([ours, loads]),
    })),
    ...overEtcd(what, rivals),
  ];
}

/** How far each of the others would get with the musts, which are multiples of etcd's rate; nothing without that. */
function overEtcd(
  what: string,
  rivals: readonly Readonly<{ beside: string; loads: readonly Loaded[] }>[],
): readonly Figure[] {
  const etcd = rivals.find(({ beside }) => beside === 'etcd');
  if (etcd === undefined) return [];
  const rates = (loads: readonly Loaded[]) => loads.map(({ perSecond }) => perSecond);
  return rivals
    .filter((rival) => rival !== etcd)
    .map(({ beside, loads }) => ({
      kind: 'figure',
      what: `${what}: ${beside} ÷ etcd`,
      unit: '×',
      times: loads.length,
      ours: ratioOf([rates(loads), rates(etcd.loads)]),
    }));
}

type Started = Readonly<{ url: string; stop: () => Promise<void> }>;

async function startAlone(): Promise<Started> {
  const shop = await startShop({ workstations: 1 });
  return { url: shop.url(1), stop: () => shop.stopAll() };
}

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
