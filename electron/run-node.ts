/**
 * Runs one workstation in this process: locks its directory, opens storage, and starts the node and HTTP.
 * Stops them in reverse order.
 */
import { trouble } from '../shared/contract/troubles.ts';
import { access, rm, writeFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type { Finding } from '../shared/contract/health.ts';
import { Welcome } from './admission.ts';
import { computerName } from './computer-name.ts';
import { createDiscovery } from './discovery/discovery.ts';
import {
  type Belonging,
  BelongingError,
  foundShop,
  hasObsoleteFormat,
  readBelonging,
  writeBelonging,
} from './found.ts';
import { ownCertificate } from './http/lan/certificate.ts';
import { keepIdentity } from './founding.ts';
import { inDirectory, recordsOf, withRoom } from './in-directory.ts';
import type { Logger } from './logging/logger.ts';
import { startMember } from './member.ts';
import { startHttp } from './http/server.ts';
import { createRoom } from './http/concurrency-limit.ts';
import { belongingFor, type Intent } from './intent.ts';
import type { LanAddress } from './lan-address.ts';
import { offBecause, openLan, prepareLan } from './lan-http.ts';
import type { Address } from './links/types.ts';
import { Meters } from './metrics/meters.ts';
import { createKeyStore } from './membership/identity/key-store.ts';
import { isLoopback, ownAddresses } from './own-addresses.ts';
import {
  type Asked,
  DEFAULT_HTTP,
  freeHttp,
  freeLink,
  PlaceError,
  type Places,
  placesFor,
} from './places.ts';
import { keepGrant } from './prospect.ts';
import { finishPuttingAside, putAside } from './put-aside.ts';
import { putRecordsAside } from './refill.ts';
import { Residence, type ResidencePorts } from './residence.ts';
import { layout, listDirectory } from './storage/files.ts';
import { lockDirectory } from './storage/lock.ts';
import type { Workstation } from './workstation-interface.ts';

export type NodeOptions = Asked &
  Readonly<{
    directory: string;
    intent: Intent;
    /** Archive the directory's existing member data first. */
    startsOver?: boolean;
    /** LAN HTTPS address. Off if null or undefined. */
    lanHttp?: LanAddress | null;
    /** Continue if HTTP or HTTPS cannot start. Set by the desktop app, which has a window. */
    httpMayBeOff?: boolean;
    /** Directory of the built web UI, or null to serve REST only. */
    console: string | null;
    build: string;
    log: Logger;
    /** Called after an unrecoverable error has stopped the node. The process should exit. */
    fatal: (cause: unknown) => void;
  }>;

export type RunningNode = Readonly<{
  workstation: Workstation;
  /** Null if the port was unavailable and `httpMayBeOff` is set. */
  http: Address | null;
  /** The shop's name at startup, or null if unjoined. */
  shop: string | null;
  /** Call before the system suspends, and `wake` after it resumes. */
  sleep: () => void;
  wake: () => void;
  stop(): Promise<void>;
}>;

export const pidFileOf = (directory: string): string => join(directory, 'printraft.pid');

type Undo = (() => Promise<unknown>)[];

/**
 * Resolves once HTTP is listening. On failure, releases everything and rejects with a typed error. A shop is
 * created only after all other checks have passed.
 */
export async function runNode(options: NodeOptions): Promise<RunningNode> {
  const { directory, log } = options;
  if (hasObsoleteFormat(directory)) throw new BelongingError(trouble('earlierShop', { path: directory }));
  const undo: Undo = [];
  try {
    await takeDirectory(directory, undo);
    const move = options.startsOver === true ? putAside : finishPuttingAside;
    const aside = await inDirectory<string | null>(directory, () => move(directory));
    if (aside !== null) log.info(movedMessage(aside));
    const known = await readBelonging(directory);
    if (known === null) await assertNobodysRecords(directory);
    const wanted = belongingFor(directory, known, options.intent);
    const places = placesFor(options, wanted);
    const mayBeOff = options.httpMayBeOff ?? false;
    const { http, findings } = await httpOrNone(places.http, mayBeOff);
    const prepared = await prepareLan(directory, options.lanHttp ?? null, mayBeOff, log);
    const link = once(() => freeLink(places, http ?? places.http));
    if (wanted !== null || options.intent.kind === 'found') await link();
    const belonging = wanted ?? (await foundNow(directory, options.intent, http ?? places.http, link));
    if (belonging !== null) await assertIdentity(directory, belonging);
    if (belonging !== null && known === null)
      await inDirectory(directory, () => writeBelonging(directory, belonging));

    const meters = new Meters();
    const residence = await Residence.open(
      residencePorts(
        { ...options, http, findings: [...findings, ...prepared.findings], meters },
        places,
        link,
      ),
      belonging,
    );
    undo.push(() => residence.stop());
    const { workstation } = residence;
    if (belonging === null) await joinUnattended(residence, directory, options.intent);
    const imports = createRoom();
    const metrics = () => meters.text(workstation.health());
    const { desk, stop: stopLan } = await openLan(prepared, {
      ...options,
      workstation,
      certificate: ownCertificate(directory),
      imports,
      metrics,
    });
    undo.push(stopLan);
    const running = {
      workstation,
      shop: residence.shop,
      sleep: () => residence.sleep(),
      wake: () => residence.wake(),
      stop: () => undoAll(undo),
    };
    if (http === null) return { ...running, http };
    const server = await startHttp({
      workstation,
      ...http,
      consoleDirectory: options.console,
      build: options.build,
      devices: desk,
      imports,
      metrics,
      log,
    });
    undo.push(() => server.close());
    return { ...running, http: server.address };
  } catch (cause) {
    // Report the original error, not a cleanup failure.
    await undoAll(undo).catch(() => undefined);
    throw cause;
  }
}

/** Returns the HTTP address, or null with a health warning if it is optional and unavailable. */
async function httpOrNone(
  wanted: Address,
  mayBeOff: boolean,
): Promise<{ http: Address | null; findings: readonly Finding[] }> {
  try {
    return { http: await freeHttp(wanted), findings: [] };
  } catch (cause) {
    if (!mayBeOff || !(cause instanceof PlaceError)) throw cause;
    return { http: null, findings: [offBecause('restOff', cause)] };
  }
}

/** Runs every cleanup in reverse order, then rejects with the first failure. */
async function undoAll(undo: Undo): Promise<void> {
  const failures: unknown[] = [];
  for (let step = undo.pop(); step !== undefined; step = undo.pop()) {
    await step().catch((cause: unknown) => failures.push(cause));
  }
  if (failures.length > 0) throw failures[0];
}

async function takeDirectory(directory: string, undo: Undo): Promise<void> {
  await withRoom(directory, async () => {
    const lock = await lockDirectory(directory);
    undo.push(() => lock.release());
  });
  const pidFile = pidFileOf(directory);
  undo.push(() => rm(pidFile, { force: true }));
  await withRoom(directory, () => inDirectory(directory, () => writeFile(pidFile, `${process.pid}\n`)));
}

/** A new shop must not adopt records whose `shop.json` is missing. */
async function assertNobodysRecords(directory: string): Promise<void> {
  const { log, snapshots } = layout(recordsOf(directory));
  const files = [...(await listDirectory(log)), ...(await listDirectory(snapshots))];
  if (files.length === 0) return;
  throw new BelongingError(trouble('recordsWithoutShop', { directory }));
}

/** Bootstraps a shop and saves this node's secrets. The shop exists once `shop.json` is written. */
async function foundNow(
  directory: string,
  intent: Intent,
  http: Address,
  link: () => Promise<Address>,
): Promise<Belonging | null> {
  if (intent.kind !== 'found') return null;
  const { shop, name } = intent;
  const { belonging, founded } = await foundShop(shop, { name, http, link: await link() });
  for (const identity of founded.identities)
    await inDirectory(directory, () => keepIdentity(directory, identity, founded.authority));
  return belonging;
}

/** The node must not start with a missing or foreign key. */
async function assertIdentity(directory: string, { node }: Belonging): Promise<void> {
  const identity = await createKeyStore(directory).readNode();
  if (identity?.node === node) return;
  const path = join(directory, 'identity');
  throw new BelongingError(
    identity === null
      ? trouble('identityGone', { path })
      : trouble('identityOfAnother', { path, theirs: identity.node, own: node }),
  );
}

type ForMember = Omit<NodeOptions, keyof Asked> & {
  http: Address | null;
  findings: readonly Finding[];
  meters: Meters;
};

/** @param addresses discovery is disabled if the peer address is loopback */
function residencePorts(options: ForMember, places: Places, link: () => Promise<Address>): ResidencePorts {
  const { directory, intent, findings, log, fatal } = options;
  const discovery = isLoopback(places.link.host) ? null : createDiscovery();
  return {
    name: (intent.kind === 'member' ? undefined : intent.name) ?? computerName(),
    findings,
    discovery,
    link,
    addressesOf: (bound) => ownAddresses(bound, networkInterfaces()),
    startMember: (belonging, bound, on) =>
      startMember({ ...options, ...on, link: bound, discovery }, belonging),
    forget: (belonging) => putRecordsAside(directory, belonging),
    noteCopy: (belonging) =>
      inDirectory(directory, () => writeBelonging(directory, { ...belonging, copy: true })),
    found: async (shop, name, bound) => {
      const founding = { kind: 'found', shop, name } as const;
      const http = options.http ?? DEFAULT_HTTP;
      const belonging = await foundNow(directory, founding, http, () => Promise.resolve(bound));
      if (belonging === null) throw new BelongingError(trouble('notFounded'));
      await inDirectory(directory, () => writeBelonging(directory, belonging));
      return belonging;
    },
    saveGrant: async (prospect, grant) => {
      const { founding, roster } = Welcome.parse(grant.founding);
      const belonging = { node: prospect.node, founding, joined: roster, started: false };
      await inDirectory(directory, () => keepGrant(createKeyStore(directory), prospect, grant));
      await inDirectory(directory, () => writeBelonging(directory, belonging));
      return belonging;
    },
    putAside: async () => {
      log.info(movedMessage(await inDirectory(directory, () => putAside(directory))));
    },
    log,
    fatal,
  };
}

/** Joins with an invitation or key file from the command line or an installer, if there is one. */
async function joinUnattended(residence: Residence, directory: string, intent: Intent): Promise<void> {
  const left = join(directory, 'shop.key');
  if (intent.kind === 'join') residence.joinBy({ kind: 'invitation', text: intent.invitation });
  else if (intent.kind === 'key') residence.joinBy({ kind: 'keyFile', path: intent.path });
  else if (await isThere(left)) residence.joinBy({ kind: 'keyFile', path: left });
}

const movedMessage = (aside: string) => `Moved the previous shop's data to ${aside}.`;

const isThere = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );

function once<T>(work: () => Promise<T>): () => Promise<T> {
  let done: Promise<T> | null = null;
  return () => (done ??= work());
}
