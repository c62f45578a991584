/**
 * The line in which calls for lists wait. Each list holds a copy of its table while it is made and sent, and all share the turns of
 * the event loop: begun all at once, none would end before its caller gives up and asks anew. The line is as long as there are
 * connections at most, since whoever closes theirs leaves it.
 */
import type { ServerResponse } from 'node:http';
import { isTurnWanted, ownTurn } from '../viewer/turns.ts';
import { Unavailable, type Workstation } from '../workstation-interface.ts';
import { breakOffUnread, whenOver, whenUnread } from './long-answers.ts';
import { Patience } from './patience.ts';

/** So many are made or sent at a time. */
export const MAX_LISTS = 16;
/** Where all of them have not been read on for so long, and somebody waits, they are broken off. One place keeps the line going. */
const STUCK_MS = 2_000;
/** Where patience has run out so many are under way, to be done the sooner; each counts for that only so long. */
const [MAX_FRESH, FRESH_MS] = [2, 500];
/** And only while there is work to do, which is looked at so often: lists that are slow to send would leave places empty for nothing. */
const LOOK_MS = 10;

type Caller = Readonly<{ response: ServerResponse; since: number; enter: () => void }>;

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
  const waiting = new Set<Caller>();
  const patience = new Patience();
  const fresh = new Map<ServerResponse, NodeJS.Timeout>();
  const stuck = new Set<ServerResponse>();
  let inside = 0;
  const admit = () => {
    if (waiting.size > 0 && stuck.size === MAX_LISTS) for (const response of stuck) response.destroy();
    const now = performance.now();
    while (inside < MAX_LISTS && (fresh.size < MAX_FRESH || !patience.hasRunOut(now))) {
      const caller = patience.next(waiting, now);
      if (caller === undefined) return;
      waiting.delete(caller);
      inside += 1;
      fresh.set(caller.response, setInterval(look, LOOK_MS, caller.response, now));
      caller.enter();
    }
  };
  const look = (response: ServerResponse, begun: number) => {
    const isAtWork = isTurnWanted() && response.writableLength === 0;
    if (!isAtWork || performance.now() - begun >= FRESH_MS) giveWay(response);
  };
  const giveWay = (response: ServerResponse) => {
    clearInterval(fresh.get(response));
    fresh.delete(response);
    admit();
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
    giveWay(response);
  };
  const untilRoom = (response: ServerResponse, over: Promise<unknown>) =>
    new Promise<void>((enter, reject) => {
      // How long that one waited is not known.
      if (response.destroyed) return reject(gone());
      const caller = { response, since: performance.now(), enter };
      void over.then(() => {
        if (response.writableEnded) patience.served();
        else if (!stuck.has(response)) patience.gaveUp(caller.since, performance.now());
        if (waiting.delete(caller)) reject(gone());
      });
      waiting.add(caller);
      admit();
    });

  return (response) => async (make) => {
    const over = new Promise<void>((resolve) => whenOver(response, resolve));
    const replaced = new AbortController();
    const reset = () => replaced.abort(new Unavailable('the records were replaced meanwhile'));
    void over.then(workstation.watch({ changes: () => undefined, reset }));
    await untilRoom(response, over);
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
