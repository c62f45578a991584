/** Tells what commands did, and takes back what was done with one click. */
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

/** A commander that tells what it did, and takes back what was done with one click. */
export type TellingCommander = Commander &
  Readonly<{
    /** Takes these activities back in this order, and tells it once. Never rejects. */
    takeBack: (activities: readonly string[]) => Promise<TakenBack>;
    /** Of all that is done from this window: once that is told, the last of it is known. */
    settled: OwnDeeds['settled'];
  }>;

/** What goes wrong with the telling is no concern of the command's. */
export function tellingDone(
  commander: Commander,
  reader: Reader,
  { fromNow, filed, follow, settled }: OwnDeeds,
  telling: Telling = { tell: tellDone, forget },
): TellingCommander {
  /** How it will be found what a command did. To be called before it is sent: what it files comes behind what is there now. */
  const finderOf = (command: CommandInput): ((outcome: Accepted) => Promise<Done | null | 'unread'>) => {
    if (command.type === 'batch') return (outcome) => together(reader, command, outcome);
    const by = fromNow();
    return ({ id }) => alone(command, id, (isIt) => filed(by, isIt));
  };

  /** Gives whether what was done is known. */
  const tellFound = async (found: Promise<Done | null | 'unread'>): Promise<boolean> => {
    const done = await found;
    if (done !== null && done !== 'unread') telling.tell(done);
    return done !== 'unread';
  };

  /** What takes something back is not taken back in turn: the next Ctrl+Z is for what was done before that. */
  const tellBack = async (activities: readonly string[]): Promise<void> => {
    const did = await tookBack(reader, activities);
    if (did !== null) telling.tell({ id: `undo ${activities.join(' ')}`, did, undo: [] });
  };

  /** Keeps each command until it is answered, so that the next window can ask about it. */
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

/** What was taken back, to be told; null where that is nothing, or cannot be read. */
async function tookBack(reader: Reader, activities: readonly string[]): Promise<Done['did'] | null> {
  const [only, ...others] = activities;
  if (only === undefined) return null;
  if (others.length > 0) return { action: 'activity.undo', count: activities.length };
  try {
    // Activities are numbered from 1, in the order in which they are filed.
    const [original] = (await reader.page('activity', Number(only), 1)).records;
    return original === undefined ? null : { original };
  } catch {
    return null;
  }
}

/**
 * What a command did; null where nothing was another thing than before.
 * @param made the id of what it is about, as the answer has it
 * @param find the first of its activities that is like that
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

/** @param id of a record, as the answer to a command has it */
function isAbout({ action, changes }: Activity, id: string): boolean {
  if (changes.some((change) => change.id === id)) return true;
  // Of a job that is being printed already another start, or another spool, changes its prints alone.
  return action.startsWith('job.') && !changes.some(({ table }) => table === 'jobs');
}

type Batch = Extract<CommandInput, { type: 'batch' }>;

/**
 * What several commands did; null where nothing was another thing than before.
 */
async function together(
  reader: Reader,
  { commands }: Batch,
  { filed: [begin, end] = [0, 0] }: Accepted,
): Promise<Done | null | 'unread'> {
  if (end <= begin) return null;
  const id = `${begin}–${end}`;
  const undo = Array.from({ length: end - begin }, (_, n) => String(end - n));
  // Each that makes a record without naming it makes another one.
  const records = new Set(commands.map((command) => ('id' in command && command.id) || command));
  if (undo.length > 1 && records.size !== 1) return { id, did: summarise(commands, undo.length), undo };
  try {
    // All of it was about one record: the last of it says what it was for.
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
