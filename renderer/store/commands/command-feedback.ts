/** Adds toasts and undo to commands. */
import type { CommandInput, SingleInput } from '../../../shared/domain/commands.ts';
import type { Activity } from '../../../shared/domain/model.ts';
import type { CommandClient, Outcome } from './command-client.ts';
import type { BatchSummary } from '../../lib/activity-batches.ts';
import { type CompletedAction, removeUndoable, reportCompleted, undoKey } from '../undo/undo-store.ts';
import type { ActivityTracker } from '../undo/activity-tracker.ts';
import type { ArchiveReader } from '../archive/archive-reader.ts';
import { undoActivities, undoResult } from '../undo/undo-activities.ts';
import type { UndoSummary } from '../undo/undo-activities.ts';
import { unconfirmedCommands } from './unconfirmed-commands.ts';
import { isUndoable } from '../../../shared/domain/activity/undo.ts';

type FeedbackSink = Readonly<{
  report: (done: CompletedAction) => void;
  forget: (id: string) => void;
}>;

export type UndoableCommandClient = CommandClient &
  Readonly<{
    /** Undoes the activities in order and shows one toast. Never rejects. */
    undo: (activities: readonly string[]) => Promise<UndoSummary>;
    /** Resolves once all of this window's actions are reported, so that the undo stack is current. */
    settled: ActivityTracker['settled'];
  }>;

/** Wraps a client. A failure to report never affects the command's outcome. */
export function withCommandFeedback(
  client: CommandClient,
  reader: ArchiveReader,
  { takeCheckpoint, findActivity, track, settled }: ActivityTracker,
  sink: FeedbackSink = { report: reportCompleted, forget: removeUndoable },
): UndoableCommandClient {
  /**
   * Returns a function that finds what the command did. Call before sending, to take the activity checkpoint.
   */
  const prepareLookup = (
    command: CommandInput,
  ): ((outcome: Accepted) => Promise<CompletedAction | null | 'unread'>) => {
    if (command.type === 'batch') return (outcome) => describeBatch(reader, command, outcome);
    const checkpoint = takeCheckpoint();
    return ({ id }) => describeCommand(command, id, (matches) => findActivity(checkpoint, matches));
  };

  /** Resolves with whether the command's effect is known. */
  const reportAction = async (found: Promise<CompletedAction | null | 'unread'>): Promise<boolean> => {
    const done = await found;
    if (done !== null && done !== 'unread') sink.report(done);
    return done !== 'unread';
  };

  /** An undo is not itself undoable: the next Ctrl+Z applies to the previous action. */
  const reportUndo = async (activities: readonly string[]): Promise<void> => {
    const subject = await describeUndo(reader, activities);
    if (subject !== null) sink.report({ id: `undo ${activities.join(' ')}`, subject, undo: [] });
  };

  /** Persists each command until it is answered, so that the next window can retry it. */
  const sendTracked: CommandClient['send'] = async (command, key) => {
    unconfirmedCommands.put(key, command);
    const outcome = await client.send(command, key);
    if (outcome.kind !== 'unknown') unconfirmedCommands.remove(key);
    return outcome;
  };

  return {
    async send(command, key) {
      if (command.type === 'activity.undo') {
        const outcome = await client.send(command, key);
        const result = undoResult([command.id].flat(), outcome);
        for (const id of result.settled) sink.forget(id);
        void reportUndo(result.undone);
        return outcome;
      }
      const find = prepareLookup(command);
      const sent = client.send(command, key);
      track(sent.then((outcome) => outcome.kind === 'accepted' && reportAction(find(outcome))));
      return sent;
    },
    async undo(activities) {
      const summary = await undoActivities({ send: sendTracked }, activities, undoKey, sink.forget);
      void reportUndo(summary.undone);
      return summary;
    },
    settled,
  };
}

type Accepted = Extract<Outcome, { kind: 'accepted' }>;

/** Describes an undo for its toast. Returns null if nothing was undone or the activity cannot be read. */
async function describeUndo(
  reader: ArchiveReader,
  activities: readonly string[],
): Promise<CompletedAction['subject'] | null> {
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
async function describeCommand(
  command: SingleInput,
  recordId: string,
  find: (matches: (activity: Activity) => boolean) => Promise<Activity | null | 'unread'>,
): Promise<CompletedAction | null | 'unread'> {
  const found = await find(
    (activity) => activity.action === command.type && affectsRecord(activity, recordId),
  );
  if (found === null || found === 'unread') return found;
  return { id: found.id, subject: found, undo: isUndoable(found) ? [found.id] : [] };
}

/** @param id the record id in the command's response */
function affectsRecord({ action, changes }: Activity, id: string): boolean {
  if (changes.some((change) => change.id === id)) return true;
  // Starting another copy of a running job, or changing its spool, changes only its prints.
  return action.startsWith('job.') && !changes.some(({ table }) => table === 'jobs');
}

type Batch = Extract<CommandInput, { type: 'batch' }>;

/** Describes what a batch did. Returns null if it changed nothing. */
async function describeBatch(
  reader: ArchiveReader,
  { commands }: Batch,
  { filed: [begin, end] = [0, 0] }: Accepted,
): Promise<CompletedAction | null | 'unread'> {
  if (end <= begin) return null;
  const id = `${begin}–${end}`;
  const undo = Array.from({ length: end - begin }, (_, n) => String(end - n));
  // Each command without an id creates a distinct record.
  const records = new Set(commands.map((command) => ('id' in command && command.id) || command));
  if (undo.length > 1 && records.size !== 1) return { id, subject: summarise(commands, undo.length), undo };
  try {
    // The batch concerns one record, so its last activity describes it best.
    const [activity] = (await reader.page('activity', end, 1)).records;
    return activity === undefined ? 'unread' : { id: activity.id, subject: activity, undo };
  } catch {
    return 'unread';
  }
}

/** @param effective how many of the commands changed something; a create always does */
function summarise(commands: readonly SingleInput[], effective: number): BatchSummary {
  const creates = commands.filter(({ type }) => type.endsWith('.create'));
  const relevant = creates.length === effective ? creates : commands;
  const [action = null, ...others] = new Set(relevant.map(({ type }) => type));
  if (others.length > 0) return { action: null, count: effective };
  if (action !== 'spool.create') return { action, count: effective };
  return {
    action,
    count: creates.reduce((sum, create) => sum + ('count' in create ? (create.count ?? 1) : 1), 0),
  };
}
