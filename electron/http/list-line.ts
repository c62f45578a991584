/**
 * The line in which calls for lists wait. Each list holds a copy of its table while it is made and sent, and all share the turns of
 * the event loop: begun all at once, none would end before its caller gives up and asks anew. The line is as long as there are
 * connections at most, since whoever closes theirs leaves it.
 */
import type { ServerResponse } from 'node:http';
import { ownTurn } from '../viewer/turns.ts';
import { Unavailable, type Workstation } from '../workstation-interface.ts';
import { breakOffUnread, whenOver, whenUnread } from './long-answers.ts';

/** So many are made or sent at a time. */
export const MAX_LISTS = 16;
/** Where all of them have not been read on for so long, and somebody waits, they are broken off. One place keeps the line going. */
const STUCK_MS = 2_000;

/**
 * Resolves with what `make` gives, which is called once there is room and in a turn of its own. Rejects with Unavailable where the
 * caller has gone before that, or the records were replaced: those of a workstation that has left its shop are empty.
 */
export type InLine = <T>(make: () => T | Promise<T>) => Promise<T>;

/** @returns how the list for a response gets into the line; it has its place until it is made and the response is over */
export function createListLine(
  workstation: Pick<Workstation, 'watch'>,
  unreadMs?: number,
): (response: ServerResponse) => InLine {
  const waiting = new Set<() => void>();
  const stuck = new Set<ServerResponse>();
  let inside = 0;
  const admit = () => {
    if (waiting.size > 0 && stuck.size === MAX_LISTS) for (const response of stuck) response.destroy();
    for (const enter of waiting) {
      if (inside >= MAX_LISTS) return;
      waiting.delete(enter);
      inside += 1;
      enter();
    }
  };
  const watch = (response: ServerResponse) => {
    breakOffUnread(response, unreadMs);
    response.on('drain', () => stuck.delete(response));
    whenUnread(response, STUCK_MS, () => {
      stuck.add(response);
      admit();
    });
  };
  const leave = (response: ServerResponse) => {
    stuck.delete(response);
    inside -= 1;
    admit();
  };
  const untilRoom = (over: Promise<unknown>) =>
    new Promise<void>((enter, reject) => {
      void over.then(() => waiting.delete(enter) && reject(gone()));
      waiting.add(enter);
      admit();
    });

  return (response) => async (make) => {
    const over = new Promise<void>((resolve) => whenOver(response, resolve));
    const replaced = new AbortController();
    const reset = () => replaced.abort(new Unavailable('the records were replaced meanwhile'));
    void over.then(workstation.watch({ changes: () => undefined, reset }));
    await untilRoom(over);
    try {
      await ownTurn();
      if (response.destroyed) throw gone();
      replaced.signal.throwIfAborted();
      return await make();
    } finally {
      watch(response);
      void over.then(() => leave(response));
    }
  };
}

const gone = () => new Unavailable('the caller has gone');
