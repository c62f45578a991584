/** Prepares a survivor's data directory for the new epoch. Survivors keep their IDs, keys and library files. */
import { join } from 'node:path';
import type { Author } from '#shared/domain/access/permissions.ts';
import { randomEpoch, saveIdentity } from '../../cluster/service/bootstrap.ts';
import { shopKeysDir, withStorageErrors } from '../data-dir/access.ts';
import { stageEpoch } from '../data-dir/new-epoch.ts';
import type { MembershipRecord } from '../data-dir/shop-file.ts';
import { createAuthority, issueLeaf } from '../../cluster/membership/identity/authority.ts';
import { createKeyStore } from '../../cluster/membership/identity/key-store.ts';
import { findMember } from '../../cluster/membership/roster/roster.ts';
import type { MemberRow, Roster } from '../../cluster/membership/roster/types.ts';
import { initialRoster } from '../../cluster/replica/state-machine/initial-roster.ts';
import type { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { listDirectory, makeDirectory, readBytes, writeAtomically } from '../../platform/files.ts';
import type { Address } from '../../cluster/transport/types.ts';
import type { ExchangePorts } from './notice-exchange.ts';
import { type Grant, type Origin, type Recipient, writeNotices } from './notice.ts';
import type { Report } from './plan.ts';

/** The number of CA certificates in a notice, which has to fit in one frame. */
const NOTICE_CHAIN = 8;

/** The running member, with the recipients that are left from earlier recoveries. */
type Survivor = ExchangePorts & Readonly<{ peerAddress: Address; recipients: readonly Recipient[] }>;

/**
 * Stages a new epoch with `own` as its voter and `others` as learners. Rejects with StorageError.
 * @param machine the state to continue from, which is modified
 */
export async function stageAsVoter(
  survivor: Survivor,
  machine: StateMachine,
  own: Report,
  others: readonly Report[],
  { operator = '', principal }: Author,
): Promise<MembershipRecord> {
  const { directory, identity, peerAddress } = survivor;
  const { clusterId, shop } = survivor.bootstrap;
  const before = machine.roster;
  const rowOf = ({ member }: Report) => ({ ...(findMember(before, member.id) ?? member), leaving: null });
  const { id, name, key, http, addresses } = rowOf(own);
  const epoch = randomEpoch();
  const at = survivor.now();
  const authority = await createAuthority({ clusterId, generation: 0 });
  const leafOf = ({ member, publicKey }: Report) =>
    issueLeaf(authority, { clusterId, epoch, node: member.id, publicKey });
  const voter = { id, name, key, http, peerAddress: addresses[0] ?? peerAddress };
  const bootstrap = {
    clusterId,
    epoch,
    shop,
    members: [voter],
    authority: authority.certificate,
  };
  const roster: Roster = {
    ...before,
    ...initialRoster(bootstrap),
    members: [{ ...rowOf(own), boot: null }, ...others.map(rowOf)],
  };
  const lost = before.members.filter((member) => findMember(roster, member.id) === null);
  machine.startEpoch(bootstrap, roster);
  machine.recordEvent('member.recover', name, at, {
    operator,
    workstation: name,
    ...(principal && { principal }),
  });

  const last = { term: machine.term, index: machine.index };
  const grants = new Map<string, Grant>();
  for (const other of others)
    grants.set(other.member.id, { bootstrap, roster, last, leaf: await leafOf(other) });
  const renewed = { ...identity, leaf: await leafOf(own), chain: [authority.certificate] };
  const membership = { node: id, bootstrap, joined: null, started: true };
  await stageEpoch(directory, membership, machine.freeze(), (staging) =>
    withStorageErrors(directory, async () => {
      await saveIdentity(staging, renewed, authority);
      await copyShopKeys(directory, staging);
      await addNotices(survivor, staging, { epoch, name, at }, [...lost, ...others.map(rowOf)], grants);
    }),
  );
  return membership;
}

/** Stages an empty log. Like any member, the learner gets the state and the CA key from its peers. */
export async function stageAsLearner(
  survivor: Survivor,
  { bootstrap, roster, leaf }: Grant,
  origin: Origin,
): Promise<MembershipRecord> {
  const { directory, identity, trusted } = survivor;
  const membership = { node: identity.node, bootstrap, joined: roster, started: false };
  const chain = roster.authorities.map(({ certificate }) => certificate);
  const lost = trusted().members.filter(({ id }) => findMember(roster, id) === null);
  await stageEpoch(directory, membership, null, async (staging) => {
    await createKeyStore(staging).writeNode({ ...identity, leaf, chain });
    await copyShopKeys(directory, staging);
    await addNotices(survivor, staging, origin, lost);
  });
  return membership;
}

async function copyShopKeys(from: string, to: string): Promise<void> {
  for (const name of await listDirectory(shopKeysDir(from))) {
    await makeDirectory(shopKeysDir(to));
    await writeAtomically(join(shopKeysDir(to), name), await readBytes(join(shopKeysDir(from), name)));
  }
}

function addNotices(
  { identity, bootstrap, trusted, peers, recipients }: Survivor,
  staging: string,
  origin: Origin,
  members: readonly MemberRow[],
  grants?: ReadonlyMap<string, Grant>,
): Promise<void> {
  const chain = trusted()
    .authorities.slice(-NOTICE_CHAIN)
    .map(({ certificate }) => certificate);
  const earlier = recipients.map((recipient) => ({
    ...recipient,
    notice: { ...recipient.notice, origin, grant: null },
  }));
  const added = members.map(({ id, name, key, addresses }) => ({
    id,
    name,
    key,
    addresses: peers().find((peer) => peer.id === id)?.addresses ?? addresses,
    epoch: bootstrap.epoch,
    notice: { origin, leaf: identity.leaf, chain, grant: grants?.get(id) ?? null },
  }));
  return writeNotices(staging, { recipients: [...earlier, ...added], received: [] });
}
