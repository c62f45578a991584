/** Runs real workstations in-process so that each step of catching up can be observed. */
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import * as found from './found.ts';
import type { Intent } from './intent.ts';
import { encodeFrame } from './links/frames.ts';
import { Stranger } from './links/testing/stranger.ts';
import type { Address } from './links/types.ts';
import { testLogger } from './logging/testing/test-logger.ts';
import { issueLeaf } from './membership/identity/authority.ts';
import { createKeyStore } from './membership/identity/key-store.ts';
import { publicKeyOf } from './membership/identity/keys.ts';
import { LocalState } from './replica/local-state.ts';
import { Replica } from './replica/replica.ts';
import { runNode } from './run-node.ts';
import { freePorts } from './testing/free-ports.ts';
import { emptyPlace } from './testing/place.ts';
import { until } from './testing/until.ts';
import type { Workstation } from './workstation-interface.ts';

/** More than one apply batch, but below the snapshot threshold. */
const CHANGES = 1_000;
/** Enough that a node becomes leader before applying them all. They are only snapshotted when idle. */
const MANY_CHANGES = 20_000;
const AT_ONCE = 100;
/** Longer than a shutdown takes. */
const SLOW_DISK_MS = 2_000;

async function freeAddress(): Promise<Address> {
  const [port = 0] = await freePorts(1);
  return { host: '127.0.0.1', port };
}

async function start(intent: Intent, directory: string, link?: Address) {
  const node = await runNode({
    directory,
    intent,
    http: await freeAddress(),
    link: link ?? (await freeAddress()),
    console: null,
    build: 'test',
    log: testLogger(),
    fatal: (cause) => expect.unreachable(String(cause)),
  });
  onTestFinished(() => node.stop());
  return node;
}

/** Starts a single-node shop with `changes` entries and creates an invitation. */
async function shopWithHistory(changes: number) {
  const link = await freeAddress();
  const directory = await emptyPlace();
  const node = await start({ kind: 'found', shop: 'Northside', name: 'Office' }, directory, link);
  const office = node.workstation;
  await until('it works', () => office.health().mode === 'alone');
  const addPrinter = () => office.execute({ type: 'printer.create', maker: 'Prusa', model: 'MK4S' });
  for (let n = 0; n < changes; n += AT_ONCE) await Promise.all(Array.from({ length: AT_ONCE }, addPrinter));
  expect(office.shop.printers.size).toBe(changes);
  const made = await office.manage({ action: 'invite', label: '', kind: 'invitation', uses: 1, hours: 1 });
  if (!made.ok || made.invitation === null) throw new Error('no invitation was made');
  const restart = async (at?: Address) => {
    await node.stop();
    return start({ kind: 'goOn' }, directory, at);
  };
  return { office, link, invitation: made.invitation.text, restart };
}

const namesAt = (one: Workstation) => one.health().members.map(({ name }) => name);

it("a joiner keeps the current roster while replaying history, then follows the log", async () => {
  const { office, invitation } = await shopWithHistory(CHANGES);
  const { workstation: fresh } = await start({ kind: 'goOn' }, await emptyPlace());
  const seen = new Set<string>();
  const look = () => void seen.add(namesAt(fresh).join(', '));
  fresh.watch({ changes: look, reset: look });

  await fresh.manage({ action: 'joinWith', name: 'CNC-PC', invitation });
  await until('it has caught up', () => fresh.appliedIndex >= office.appliedIndex);
  expect([...seen]).toEqual(['Office, CNC-PC']);

  await office.manage({ action: 'rename', id: office.health().details.node, name: 'Front desk' });
  await expect.poll(() => namesAt(fresh)).toEqual(['Front desk', 'CNC-PC']);
});

it("stopping a joiner waits for its pending shop.json write", async () => {
  const { invitation } = await shopWithHistory(0);
  const directory = await emptyPlace();
  const fresh = await start({ kind: 'goOn' }, directory);
  const write = found.writeBelonging;
  const slow = vi.spyOn(found, 'writeShopFile').mockImplementation(async (where, belonging) => {
    if (belonging.started) await pause(SLOW_DISK_MS);
    return write(where, belonging);
  });
  onTestFinished(() => slow.mockRestore());

  await fresh.workstation.manage({ action: 'joinWith', name: 'CNC-PC', invitation });
  await until('the shop.json write', () => slow.mock.calls.some(([, { started }]) => started));
  await fresh.stop();
  expect(await found.readBelonging(directory)).toMatchObject({ started: true });
});

it("a leader that is still replaying does not remove members that joined later", async () => {
  const { office, invitation, restart } = await shopWithHistory(MANY_CHANGES);
  const fresh = await start({ kind: 'goOn' }, await emptyPlace());
  await fresh.workstation.manage({ action: 'joinWith', name: 'CNC-PC', invitation });
  await until('it gets changes', () => fresh.workstation.shop.printers.size > 0);
  await fresh.stop();
  const reconfigure = vi.spyOn(Replica.prototype, 'reconfigure');
  onTestFinished(() => reconfigure.mockRestore());
  const last = office.appliedIndex;

  const { workstation: again } = await restart();
  await until('it has caught up', () => again.appliedIndex > last);
  expect(reconfigure).not.toHaveBeenCalled();
});

/** Pauses applying on all workstations. Returns a function that resumes it. */
function holdApplying(): () => void {
  const held = vi.spyOn(LocalState.prototype, 'apply').mockImplementation(() => undefined);
  onTestFinished(() => held.mockRestore());
  return () => {
    const [calls, states] = [[...held.mock.calls], [...held.mock.contexts]];
    held.mockRestore();
    calls.forEach(([entries], n) => (states[n] as LocalState).apply(entries));
  };
}

/**
 * An attacker with a member's disk. Connects as that member, or as any ID signed with the CA key on the disk.
 */
async function holderOf(directory: string, to: string) {
  const store = createKeyStore(directory);
  const [own, [authority], belonging] = await Promise.all([
    store.readNode(),
    store.readAuthorities(),
    found.readBelonging(directory),
  ]);
  if (own === null || authority === undefined || belonging === null) throw new Error('not a member');
  const { clusterId, epoch } = belonging.founding;
  return async (at: Address, node = own.node) => {
    const publicKey = publicKeyOf(own.key);
    const certificate = await issueLeaf(authority, { clusterId, epoch, node, publicKey });
    const stranger = await until('it listens', async () => {
      const dialled = await Stranger.at(at, { certificate, privateKey: own.key, chain: own.chain });
      return dialled.socket.destroyed ? null : dialled;
    });
    onTestFinished(() => void stranger.socket.destroy());
    await stranger.hello(node, to, { clusterId, epoch }).firstFrame();
    return stranger;
  };
}

/** A shop whose second workstation was stolen. `remove` resolves once the CA has been rotated. */
async function shopWithStolenDisk() {
  const shop = await shopWithHistory(0);
  const { office, invitation } = shop;
  const place = await emptyPlace();
  const fresh = await start({ kind: 'goOn' }, place);
  await fresh.workstation.manage({ action: 'joinWith', name: 'CNC-PC', invitation });
  await until('it has caught up', () => fresh.workstation.appliedIndex >= office.appliedIndex);
  const [officeId, id] = [office.health().details.node, fresh.workstation.health().details.node];
  await fresh.stop();
  const submit = vi.spyOn(Replica.prototype, 'submit');
  onTestFinished(() => submit.mockRestore());
  const hasNewKey = () =>
    submit.mock.calls.some(
      ([{ type }], n) => type === 'roster.succeed' && submit.mock.settledResults[n]?.type === 'fulfilled',
    );
  const remove = async () => {
    await office.manage({ action: 'remove', id });
    await until('the shop has a new key', hasNewKey);
  };
  return { ...shop, remove, greet: await holderOf(place, officeId) };
}

it("a node that has not replayed its log yet rejects a removed member and its CA key", async () => {
  const { remove, greet, restart } = await shopWithStolenDisk();
  await remove();

  const link = await freeAddress();
  const goOn = holdApplying();
  const restarted = restart(link);
  const strangers = await Promise.all([greet(link), greet(link, 'made-up')]).finally(goOn);
  await restarted;
  expect(strangers.map(({ frames }) => frames)).toMatchObject([
    [{ refused: 'removed' }],
    [{ refused: 'refused' }],
  ]);
});

it("CA rotation closes a connection opened under a forged ID", async () => {
  const { link, remove, greet } = await shopWithStolenDisk();
  const stranger = await greet(link, 'made-up');
  expect(stranger.frames[0]).toMatchObject({ name: 'Office' });
  // Keeps the idle timeout from closing the connection.
  const signsOfLife = setInterval(() => stranger.socket.write(encodeFrame(null)), 1_000);
  onTestFinished(() => clearInterval(signsOfLife));

  await remove();
  await stranger.closed;
  expect(stranger.frames.at(-1)).toMatchObject({ refused: 'refused' });
});
