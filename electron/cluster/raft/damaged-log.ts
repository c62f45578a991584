/**
 * Whether this server's disk lost acknowledged entries. Its log may still look complete, so until it is
 * repaired its vote could elect a leader that lacks committed entries.
 */
import { isSoleVoter } from './configuration.ts';
import { configuration, emit, type Server } from './server.ts';

export function isDamaged(server: Server): boolean {
  return server.damagedInTerm !== null;
}

/**
 * Whether no other voter could restore the lost entries. A sole voter continues with what is left, or the
 * shop would stay read-only forever. The entry that added other voters may itself be lost, so the hard state
 * is checked as well as the log.
 */
export function mustRecoverAlone(server: Server): boolean {
  const { othersVote = false } = server.options.restored.hardState;
  return isSoleVoter(configuration(server), server.id) && !othersVote;
}

/**
 * Clears the damage once a leader elected after it has an entry of its own term committed and on this disk.
 * That leader's log held every committed entry, and they all precede this one (Raft §5.4).
 */
export function maybeHeal(server: Server): void {
  if (server.damagedInTerm === null || server.leader === null || server.term <= server.damagedInTerm) return;
  // Do not wait for `stable` to reach `commit`: on a slow disk it may never do so.
  const known = Math.min(server.commit, server.durability.stable);
  if (server.log.termAt(known) !== server.term) return;
  server.damagedInTerm = null;
  emit(server, { type: 'healed' });
}
