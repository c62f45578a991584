/**
 * Admits an approved joiner: commits it to the roster, and only then signs its certificate and returns its
 * credentials.
 */
import { z } from 'zod';
import { issueLeaf } from '../membership/identity/authority.ts';
import type { AuthorityKey } from '../membership/identity/key-store.ts';
import type { Admission, Applicant } from '../membership/joining/host.ts';
import { toJoinRejection } from '../membership/joining/rejection.ts';
import { findMember } from '../membership/roster/roster.ts';
import { type Consent, Roster, type RosterAnswer, type RosterCommand } from '../membership/roster/types.ts';
import { BootstrapRecord } from '../replica/state-machine/envelope.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { loadX509 } from '../../platform/x509.ts';
import type { Author } from '#shared/domain/access/permissions.ts';

/** Sent to a joiner so that it can authenticate peers before it has the log. */
export const Welcome = z.strictObject({ bootstrap: BootstrapRecord, roster: Roster });
export type Welcome = Readonly<z.output<typeof Welcome>>;

export type AdmissionPorts = Readonly<{
  bootstrap: BootstrapRecord;
  roster: () => Roster;
  /** The latest CA key, or null if this node has not received it yet. */
  authority: () => AuthorityKey | null;
  submit: (command: RosterCommand, author?: Author) => Promise<RosterAnswer>;
}>;

export async function admit(
  ports: AdmissionPorts,
  joiner: Applicant,
  consent: Consent,
  publicKey: Uint8Array,
  author?: Author,
): Promise<Admission> {
  const { node, name, key, addresses } = joiner;
  let result: RosterAnswer;
  try {
    // Load the signing library first, because a committed member must get a certificate.
    await loadX509();
    const member = { id: node, name, key, addresses };
    result = await ports.submit({ type: 'roster.admit', member, consent }, author);
  } catch (cause) {
    return { ok: false, code: cause instanceof Unavailable ? 'noMajority' : 'failed' };
  }
  if (!result.ok) return { ok: false, code: toJoinRejection(result.refusal).code };
  return grant(ports, node, publicKey);
}

async function grant(ports: AdmissionPorts, node: string, spki: Uint8Array): Promise<Admission> {
  const { bootstrap, roster, authority } = ports;
  const signer = authority();
  const row = findMember(roster(), node);
  if (signer === null || row === null) return { ok: false, code: 'failed' };
  const { clusterId, epoch } = bootstrap;
  const publicKey = Buffer.from(spki).toString('base64');
  const leaf = await issueLeaf(signer, { clusterId, epoch, node, publicKey });
  const welcome: Welcome = { bootstrap, roster: roster() };
  return {
    ok: true,
    grant: {
      name: row.name,
      leaf,
      chain: roster().authorities.map(({ certificate }) => certificate),
      authorityKey: { generation: signer.generation, key: signer.privateKey },
      bootstrap: welcome,
      members: roster().members.map(({ id, addresses }) => ({ id, addresses })),
    },
  };
}
