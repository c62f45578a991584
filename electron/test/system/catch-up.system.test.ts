/** Runs real workstations in-process so that each step of catching up can be observed. */
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import * as shopFile from '../../node/data-dir/shop-file.ts';
import type { StartupMode } from '../../node/config/startup-mode.ts';
import { encodeFrame } from '../../cluster/transport/frames.ts';
import { RawClient } from '../../cluster/transport/testing/raw-client.ts';
import type { Address } from '../../cluster/transport/types.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { issueLeaf } from '../../cluster/membership/identity/authority.ts';
import { createKeyStore } from '../../cluster/membership/identity/key-store.ts';
import { publicKeyOf } from '../../cluster/membership/identity/keys.ts';
import { LocalState } from '../../cluster/replica/state-machine/local-state.ts';
import { Replica } from '../../cluster/replica/replica.ts';
import { runNode } from '../../node/run-node.ts';
import { freePorts } from '../support/free-ports.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import type { Workstation } from '../../api/workstation-interface.ts';

/** More than one apply batch, but below the snapshot threshold. */
const CHANGES = 1_000;
/** Enough that a node becomes leader before applying them all. They are only snapshotted when idle. */
const MANY_CHANGES = 20_000;
const BATCH_SIZE = 100;
/** Longer than a shutdown takes. */
const SLOW_DISK_MS = 2_000;

async function freeAddress(): Promise<Address> {
  const [port = 0] = await freePorts(1);
  return { host: '127.0.0.1', port };
}

async function start(mode: StartupMode, directory: string, peerAddress?: Address) {
  const node = await runNode({
    directory,
    startupMode: mode,
    http: await freeAddress(),
    peerAddress: peerAddress ?? (await freeAddress()),
    uiDirectory: null,
    build: 'test',
    log: testLogger(),
    onFatal: (cause) => expect.unreachable(String(cause)),
  });
  onTestFinished(() => node.stop());
  return node;
}

/** Starts a single-node shop with `changes` entries and creates an invitation. */
async function shopWithHistory(changes: number) {
  const peerAddress = await freeAddress();
  const directory = await createTempDir();
  const node = await start({ kind: 'create', shop: 'Northside', name: 'Office' }, directory, peerAddress);
  const office = node.workstation;
  await until('the node to be ready', () => office.health().mode === 'standalone');
  const addPrinter = () => office.execute({ type: 'printer.create', maker: 'Prusa', model: 'MK4S' });
  for (let n = 0; n < changes; n += BATCH_SIZE)
    await Promise.all(Array.from({ length: BATCH_SIZE }, addPrinter));
  expect(office.shop.printers.size).toBe(changes);
  const result = await office.request('manage', {
    action: { action: 'invite', label: '', kind: 'invitation', uses: 1, hours: 1 },
  });
  if (!result.ok || result.invitation === null) throw new Error('no invitation was made');
  const restart = async (at?: Address) => {
    await node.stop();
    return start({ kind: 'resume' }, directory, at);
  };
  return { office, peerAddress, invitation: result.invitation.text, restart };
}

const memberNames = (workstation: Workstation) => workstation.health().members.map(({ name }) => name);

it('a joiner keeps the current roster while replaying history, then follows the log', async () => {
  const { office, invitation } = await shopWithHistory(CHANGES);
  const { workstation: joiner } = await start({ kind: 'resume' }, await createTempDir());
  const seen = new Set<string>();
  const record = () => void seen.add(memberNames(joiner).join(', '));
  joiner.watch({ changes: record, reset: record });

  await joiner.request('manage', { action: { action: 'joinWith', name: 'CNC-PC', invitation } });
  await until('the node to catch up', () => joiner.appliedIndex >= office.appliedIndex);
  expect([...seen]).toEqual(['Office, CNC-PC']);

  await office.request('manage', {
    action: { action: 'rename', id: office.health().details.node, name: 'Front desk' },
  });
  await expect.poll(() => memberNames(joiner)).toEqual(['Front desk', 'CNC-PC']);
});

it('stopping a joiner waits for its pending shop.json write', async () => {
  const { invitation } = await shopWithHistory(0);
  const directory = await createTempDir();
  const joiner = await start({ kind: 'resume' }, directory);
  const write = shopFile.writeShopFile;
  const slow = vi.spyOn(shopFile, 'writeShopFile').mockImplementation(async (dir, membership) => {
    if (membership.started) await pause(SLOW_DISK_MS);
    return write(dir, membership);
  });
  onTestFinished(() => slow.mockRestore());

  await joiner.workstation.request('manage', { action: { action: 'joinWith', name: 'CNC-PC', invitation } });
  await until('the shop.json write', () => slow.mock.calls.some(([, { started }]) => started));
  await joiner.stop();
  expect(await shopFile.readShopFile(directory)).toMatchObject({ started: true });
});

it('a leader that is still replaying does not remove members that joined later', async () => {
  const { office, invitation, restart } = await shopWithHistory(MANY_CHANGES);
  const joiner = await start({ kind: 'resume' }, await createTempDir());
  await joiner.workstation.request('manage', { action: { action: 'joinWith', name: 'CNC-PC', invitation } });
  await until('replication to start', () => joiner.workstation.shop.printers.size > 0);
  await joiner.stop();
  const reconfigure = vi.spyOn(Replica.prototype, 'reconfigure');
  onTestFinished(() => reconfigure.mockRestore());
  const last = office.appliedIndex;

  const { workstation: restartedNode } = await restart();
  await until('the node to catch up', () => restartedNode.appliedIndex > last);
  expect(reconfigure).not.toHaveBeenCalled();
});

/** Pauses applying on all workstations. Returns a function that resumes it. */
function pauseApply(): () => void {
  const held = vi.spyOn(LocalState.prototype, 'apply').mockImplementation(() => undefined);
  onTestFinished(() => held.mockRestore());
  return () => {
    const calls = [...held.mock.calls];
    const states = [...held.mock.contexts];
    held.mockRestore();
    calls.forEach(([entries], n) => (states[n] as LocalState).apply(entries));
  };
}

/**
 * An attacker with a member's disk. Connects as that member, or as any ID signed with the CA key on the disk.
 */
async function impersonate(directory: string, to: string) {
  const store = createKeyStore(directory);
  const [identity, [authority], membership] = await Promise.all([
    store.readNode(),
    store.readAuthorities(),
    shopFile.readShopFile(directory),
  ]);
  if (identity === null || authority === undefined || membership === null) throw new Error('not a member');
  const { clusterId, epoch } = membership.bootstrap;
  return async (at: Address, node = identity.node) => {
    const publicKey = publicKeyOf(identity.key);
    const certificate = await issueLeaf(authority, { clusterId, epoch, node, publicKey });
    const attacker = await until('the node to listen', async () => {
      const dialled = await RawClient.connect(at, {
        certificate,
        privateKey: identity.key,
        chain: identity.chain,
      });
      return dialled.socket.destroyed ? null : dialled;
    });
    onTestFinished(() => void attacker.socket.destroy());
    await attacker.sendHello(node, to, { clusterId, epoch }).firstFrame();
    return attacker;
  };
}

/** A shop whose second workstation was stolen. `remove` resolves once the CA has been rotated. */
async function shopWithStolenDisk() {
  const shop = await shopWithHistory(0);
  const { office, invitation } = shop;
  const dataDir = await createTempDir();
  const joiner = await start({ kind: 'resume' }, dataDir);
  await joiner.workstation.request('manage', { action: { action: 'joinWith', name: 'CNC-PC', invitation } });
  await until('the node to catch up', () => joiner.workstation.appliedIndex >= office.appliedIndex);
  const officeId = office.health().details.node;
  const id = joiner.workstation.health().details.node;
  await joiner.stop();
  const submit = vi.spyOn(Replica.prototype, 'submit');
  onTestFinished(() => submit.mockRestore());
  const hasNewKey = () =>
    submit.mock.calls.some(
      ([{ type }], n) =>
        type === 'roster.rotateAuthority' && submit.mock.settledResults[n]?.type === 'fulfilled',
    );
  const remove = async () => {
    await office.request('manage', { action: { action: 'remove', id } });
    await until('the shop has a new key', hasNewKey);
  };
  return { ...shop, remove, greet: await impersonate(dataDir, officeId) };
}

it('a node that has not replayed its log yet rejects a removed member and its CA key', async () => {
  const { remove, greet, restart } = await shopWithStolenDisk();
  await remove();

  const peerAddress = await freeAddress();
  const resume = pauseApply();
  const restarted = restart(peerAddress);
  const attackers = await Promise.all([greet(peerAddress), greet(peerAddress, 'made-up')]).finally(resume);
  await restarted;
  expect(attackers.map(({ frames }) => frames)).toMatchObject([
    [{ refused: 'removed' }],
    [{ refused: 'refused' }],
  ]);
});

it('CA rotation closes a connection opened under a forged ID', async () => {
  const { peerAddress, remove, greet } = await shopWithStolenDisk();
  const attacker = await greet(peerAddress, 'made-up');
  expect(attacker.frames[0]).toMatchObject({ name: 'Office' });
  // Keeps the idle timeout from closing the connection.
  const keepAlive = setInterval(() => attacker.socket.write(encodeFrame(null)), 1_000);
  onTestFinished(() => clearInterval(keepAlive));

  await remove();
  await attacker.closed;
  expect(attacker.frames.at(-1)).toMatchObject({ refused: 'refused' });
});
