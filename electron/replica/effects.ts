/** Carries out what the core says is to be done, each effect by the part whose concern it is. */
import type { Effect, Message } from '../raft/types.ts';
import type { Parts } from './parts.ts';
import { readChunk, storeChunk } from './snapshot-chunks.ts';
import type { Of } from './wire.ts';

export function carryOut(parts: Parts, effect: Effect): void {
  const { links, storage, driver, state, outbox, proposals } = parts;
  switch (effect.type) {
    case 'persist':
      parts.knownCommit.written(effect.hardState.commit);
      return parts.disk.push(effect);
    case 'send':
      return links.send(effect.to, onWire(effect.message));
    case 'apply':
      state.apply(effect.entries);
      return proposals.committed(effect.entries.at(-1)?.index ?? 0);
    case 'restore':
      parts.disk.replaced();
      return state.restore(effect.snapshot);
    case 'proposed':
      return proposals.proposed(effect.ref, effect.lastIndex);
    case 'notProposed':
      return proposals.notProposed(effect.ref);
    case 'readable':
      return outbox.reads.readable(effect.ref, effect.index, state.machine.index);
    case 'notReadable':
      return outbox.reads.notReadable(effect.ref, parts.now());
    case 'leadership':
      proposals.leaderChanged();
      if (effect.leader !== null) parts.comparison.fork(false);
      return parts.leadership(effect.leader, effect.term);
    case 'sendSnapshotChunk':
      return later(parts, readChunk(storage, effect), (message) => {
        if (message === 'damaged') state.renewSnapshot();
        else if (message !== null) links.send(effect.to, { type: 'raft', message }, 'bulk');
      });
    case 'storeSnapshotChunk':
      return later(parts, storeChunk(storage, effect), (input) => {
        if (input.type === 'snapshotRejected') parts.dropped('snapshot rejected');
        driver.input(input);
      });
    case 'healed':
      return later(parts, storage.healed(), parts.status);
    case 'contradicted':
      return parts.comparison.fork(true);
    case 'dropped':
      return parts.dropped(effect.reason);
  }
}

/** What went to one peer goes to the next as the same object, so that links encode it once. */
let wired: Of<'raft'> | null = null;

function onWire(message: Message): Of<'raft'> {
  if (wired?.message !== message) wired = { type: 'raft', message };
  return wired;
}

function later<T>({ failed }: Parts, work: Promise<T>, done: (result: T) => void): void {
  work.then(done).catch(failed);
}
