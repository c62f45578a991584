/**
 * Moves a data directory to a new epoch, for a recovery or a restore. The new contents are staged, committed by one
 * rename and then moved into place, so after a crash the directory is in either the old epoch or the new one.
 */
import { join } from 'node:path';
import {
  bootstrapCluster,
  type InitialMember,
  randomEpoch,
  saveIdentity,
} from '../../cluster/service/bootstrap.ts';
import { newNodeId } from '../../cluster/service/node-id.ts';
import type { MemberRow } from '../../cluster/membership/roster/types.ts';
import { StateError } from '../../cluster/replica/errors.ts';
import { type FrozenState, StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import {
  fsyncDirectory,
  listDirectory,
  makeDirectory,
  moveEntry,
  removeDirectory,
  renamePath,
} from '../../platform/files.ts';
import { recordsDir, withStorageErrors } from './access.ts';
import { archivePath, MEMBER_PARTS } from './archive.ts';
import { type MembershipRecord, writeShopFile } from './shop-file.ts';
import { writeState } from './write-state.ts';

const STAGED = 'epoch.tmp';
const COMMITTED = 'epoch.new';
/** The subdirectory of `COMMITTED` that holds the parts that have been replaced so far. */
const REPLACED = 'former';

/** Fills a directory that has the layout of a data directory. Its writes must be durable. */
type Fill = (staging: string) => Promise<void>;

/**
 * Makes `directory` a shop of one new workstation with the given state. The caller holds the lock, and no member is
 * running. Rejects with StateError, StorageError or what `records` or `fill` throw.
 * @param records the state machine's snapshot records
 * @param fill adds library files and shop keys, after `records` have been read and verified
 */
export async function startNewEpoch(
  directory: string,
  records: AsyncIterable<string> | Iterable<string>,
  member: Omit<InitialMember, 'id'>,
  fill?: (staging: string, formerMembers: readonly MemberRow[]) => Promise<void>,
  { withoutSecrets = false } = {},
): Promise<MembershipRecord> {
  const machine = new StateMachine();
  for await (const record of records) machine.restore(record);
  machine.finishRestore();
  if (withoutSecrets) machine.dropSecrets();
  machine.holdAccess();
  if (machine.bootstrap === null) throw new StateError('the records belong to no shop');
  const { shop, clusterId } = machine.bootstrap;
  const node = newNodeId();
  const created = await bootstrapCluster(shop, [{ ...member, id: node }], clusterId, randomEpoch());
  const { bootstrap } = created;
  const { members } = machine.roster;
  machine.startEpoch(bootstrap);
  const membership = { node, bootstrap, joined: null, started: true };
  await stageEpoch(directory, membership, machine.freeze(), async (staging) => {
    for (const identity of created.identities) await saveIdentity(staging, identity, created.authority);
    await fill?.(staging, members);
  });
  await commitEpoch(directory);
  return membership;
}

/**
 * Prepares the new contents while the old ones may still be in use. Leaves nothing behind if it rejects. The library is
 * kept unless `fill` creates one.
 * @param state null for a member that will get the state from its leader
 * @param fill must add the identity
 */
export async function stageEpoch(
  directory: string,
  membership: MembershipRecord,
  state: FrozenState | null,
  fill: Fill,
): Promise<void> {
  const staging = join(directory, STAGED);
  try {
    await withStorageErrors(directory, async () => {
      await discardEpoch(directory);
      await makeDirectory(recordsDir(staging));
      if (state !== null)
        await writeState(recordsDir(staging), { term: state.meta.term, vote: null, commit: 0 }, state);
      await writeShopFile(staging, membership);
    });
    await fill(staging);
  } catch (cause) {
    await discardEpoch(directory);
    throw cause;
  }
}

/** Deletes staged contents that have not been committed. */
export const discardEpoch = (directory: string): Promise<void> => removeDirectory(join(directory, STAGED));

/** Switches a stopped member to the staged contents. Returns where the old ones are, or null if there were none. */
export function commitEpoch(directory: string): Promise<string | null> {
  return withStorageErrors(directory, async () => {
    await renamePath(join(directory, STAGED), join(directory, COMMITTED));
    return resumeEpoch(directory);
  });
}

/** Completes a committed switch and discards any other. Call before reading the directory. Returns like `commitEpoch`. */
export async function resumeEpoch(directory: string): Promise<string | null> {
  await discardEpoch(directory);
  const current = await listDirectory(directory);
  if (!current.includes(COMMITTED)) return null;
  await fsyncDirectory(directory);
  const committed = join(directory, COMMITTED);
  const replaced = join(committed, REPLACED);
  const pending = await listDirectory(committed);
  for (const part of MEMBER_PARTS.filter((name) => pending.includes(name))) {
    if (current.includes(part)) {
      await makeDirectory(replaced);
      await moveEntry(part, directory, replaced);
    }
    await moveEntry(part, committed, directory);
  }
  const archive = (await listDirectory(replaced)).length > 0 ? archivePath(directory) : null;
  if (archive !== null) await renamePath(replaced, archive);
  await fsyncDirectory(directory);
  await removeDirectory(committed);
  return archive;
}
