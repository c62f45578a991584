/** Adds toasts and undo to commands. */
import type { CommandInput, SingleInput } from '../../shared/domain/commands.ts';
import type { Activity } from '../../shared/domain/model.ts';
import type { Commander, Outcome } from './commander.ts';
import type { Many } from '../view/activity-together.ts';
import { type Done, forget, tellDone, undoKey } from './done.ts';
import type { OwnDeeds } from './own-activity.ts';
import type { Reader } from './reader.ts';
import { takeBackAll, undoResult } from './take-back.ts';
import type { TakenBack } from './take-back.ts';
import { unanswered } from './unanswered.ts';

type Telling = Readonly<{
  tell: (done: Done) => void;
  forget: (id: string) => void;
}>;

export type TellingCommander = Commander &
  Readonly<{
    /** Undoes the activities in order and shows one toast. Never rejects. */
    takeBack: (activities: readonly string[]) => Promise<TakenBack>;
    /** Resolves once all of this window's actions are reported, so that the undo stack is current. */
    settled: OwnDeeds['settled'];
  }>;

/** Wraps a client. A failure to report never affects the command's outcome. */
export function tellingDone(
  commander: Commander,
  reader: Reader,
  { fromNow, filed, follow, settled }: OwnDeeds,
  telling: Telling = { tell: tellDone, forget },
): TellingCommander {
  /**
   * Returns a function that finds what the command did. Call before sending, to take the activity checkpoint.
   */
  const finderOf = (command: CommandInput): ((outcome: Accepted) => Promise<Done | null | 'unread'>) => {
    if (command.type === 'batch') return (outcome) => together(reader, command, outcome);
    const by = fromNow();
    return ({ id }) => alone(command, id, (isIt) => filed(by, isIt));
  };

  /** Resolves with whether the command's effect is known. */
  const tellFound = async (found: Promise<Done | null | 'unread'>): Promise<boolean> => {
    const done = await found;
    if (done !== null && done !== 'unread') telling.tell(done);
    return done !== 'unread';
  };

  /** An undo is not itself undoable: the next Ctrl+Z applies to the previous action. */
  const tellBack = async (activities: readonly string[]): Promise<void> => {
    const did = await tookBack(reader, activities);
    if (did !== null) telling.tell({ id: `undo ${activities.join(' ')}`, did, undo: [] });
  };

  /** Persists each command until it is answered, so that the next window can retry it. */
  const sendTracked: Commander['send'] = async (command, key) => {
    unanswered.put(key, command);
    const outcome = await commander.send(command, key);
    if (outcome.kind !== 'unknown') unanswered.remove(key);
    return outcome;
  };

  return {
    async send(command, key) {
      if (command.type === 'activity.undo') {
        const outcome = await commander.send(command, key);
        const result = undoResult([command.id].flat(), outcome);
        for (const id of result.settled) telling.forget(id);
        void tellBack(result.back);
        return outcome;
      }
      const find = finderOf(command);
      const sent = commander.send(command, key);
      follow(sent.then((outcome) => outcome.kind === 'accepted' && tellFound(find(outcome))));
      return sent;
    },
    async takeBack(activities) {
      const taken = await takeBackAll({ send: sendTracked }, activities, undoKey, telling.forget);
      void tellBack(taken.back);
      return taken;
    },
    settled,
  };
}

type Accepted = Extract<Outcome, { kind: 'accepted' }>;

/** Describes an undo for its toast. Returns null if nothing was undone or the activity cannot be read. */
async function tookBack(reader: Reader, activities: readonly string[]): Promise<Done['did'] | null> {
  const [only, ...others] = activities;
  if (only === undefined) return null;
  if (others.length > 0) return { action: 'activity.undo', count: activities.length };
  try {
    // Activities are numbered from 1 in archive order.
    const [original] = (await reader.page('activity', Number(only), 1)).records;
    return original === undefined ? null : { original };
  } catch {
    return null;
  }
}

/**
 * Describes what a command did. Returns null if it changed nothing.
 * @param recordId the id in the response
 * @param find returns the command's first matching activity
 */
async function alone(
  command: SingleInput,
  made: string,
  find: (isIt: (activity: Activity) => boolean) => Promise<Activity | null | 'unread'>,
): Promise<Done | null | 'unread'> {
  const found = await find((activity) => activity.action === command.type && isAbout(activity, made));
  if (found === null || found === 'unread') return found;
  return { id: found.id, did: found, undo: [found.id] };
}

/** @param id the record id in the command's response */
function isAbout({ action, changes }: Activity, id: string): boolean {
  if (changes.some((change) => change.id === id)) return true;
  // Starting another copy of a running job, or changing its spool, changes only its prints.
  return action.startsWith('job.') && !changes.some(({ table }) => table === 'jobs');
}

type Batch = Extract<CommandInput, { type: 'batch' }>;

/** Describes what a batch did. Returns null if it changed nothing. */
async function together(
  reader: Reader,
  { commands }: Batch,
  { filed: [begin, end] = [0, 0] }: Accepted,
): Promise<Done | null | 'unread'> {
  if (end <= begin) return null;
  const id = `${begin}–${end}`;
  const undo = Array.from({ length: end - begin }, (_, n) => String(end - n));
  // Each command without an id creates a distinct record.
  const records = new Set(commands.map((command) => ('id' in command && command.id) || command));
  if (undo.length > 1 && records.size !== 1) return { id, did: summarise(commands, undo.length), undo };
  try {
    // The batch concerns one record, so its last activity describes it best.
    const [activity] = (await reader.page('activity', end, 1)).records;
    return activity === undefined ? 'unread' : { id: activity.id, did: activity, undo };
  } catch {
    return 'unread';
  }
}

/** @param effective how many of the commands changed something; a create always does */
function summarise(commands: readonly SingleInput[], effective: number): Many {
  const creates = commands.filter(({ type }) => type.endsWith('.create'));
  const relevant = creates.length === effective ? creates : commands;
  const [action = null, ...others] = new Set(relevant.map(({ type }) => type));
  if (others.length > 0) return { action: null, count: effective };
  if (action !== 'spool.create') return { action, count: effective };
  return { action, count: creates.reduce((sum, each) => sum + ('count' in each ? (each.count ?? 1) : 1), 0) };
}
