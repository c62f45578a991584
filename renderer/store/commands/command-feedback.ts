/** Adds toasts and undo to commands. */
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import type { ActivityRange } from '#shared/domain/results.ts';
import type { CommandClient, Outcome } from './command-client.ts';
import { type BatchSummary, summariseSteps } from '../../lib/activity-batches.ts';
import { type CompletedAction, removeUndoable, reportCompleted, undoKey } from '../undo/undo-store.ts';
import type { ActionTracker } from '../undo/action-tracker.ts';
import { type ArchiveReader, readActivity } from '../archive/archive-reader.ts';
import { undoActivities, undoResult, type UndoSummary } from '../undo/undo-activities.ts';
import { unconfirmedCommands } from './unconfirmed-commands.ts';
import { isUndoable } from '#shared/domain/undo/undo.ts';

type FeedbackSink = Readonly<{
  report: (done: CompletedAction) => void;
  forget: (id: string) => void;
}>;

export type UndoableCommandClient = CommandClient &
  Readonly<{
    /** Undoes the activities in order and shows one toast. Never rejects. */
    undo: (activities: readonly string[]) => Promise<UndoSummary>;
    /** Resolves once all of this window's actions are reported, so that the undo stack is current. */
    settled: ActionTracker['settled'];
  }>;

/** Wraps a client. A failure to report never affects the command's outcome. */
export function withCommandFeedback(
  client: CommandClient,
  reader: ArchiveReader,
  { track, settled }: ActionTracker,
  sink: FeedbackSink = { report: reportCompleted, forget: removeUndoable },
): UndoableCommandClient {
  /** Resolves with whether the command was accepted and its effect is known. */
  const reportAction = async (command: CommandInput, outcome: Outcome): Promise<boolean> => {
    if (outcome.kind !== 'accepted') return false;
    if (outcome.activityRange === undefined) return true;
    const done = await (command.type === 'batch'
      ? describeBatch(reader, command, outcome.activityRange)
      : describeCommand(reader, command, outcome.activityRange));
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
      const sent = client.send(command, key);
      track(sent.then((outcome) => reportAction(command, outcome)));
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

/** Describes an undo for its toast. Returns null if nothing was undone or the activity cannot be read. */
async function describeUndo(
  reader: ArchiveReader,
  activities: readonly string[],
): Promise<CompletedAction['subject'] | null> {
  const [only, ...others] = activities;
  if (only === undefined) return null;
  if (others.length > 0) return { action: 'activity.undo', count: activities.length };
  const original = await readActivity(reader, Number(only));
  return original && { original };
}

/** Describes what a command did. Returns null if it logged only side effects, such as a change of access. */
async function describeCommand(
  reader: ArchiveReader,
  { type }: SingleInput,
  [, end]: ActivityRange,
): Promise<CompletedAction | null | 'unread'> {
  // A command's own activity is logged last.
  const activity = await readActivity(reader, end);
  if (activity === null) return 'unread';
  if (activity.action !== type || activity.changes.length === 0) return null;
  return { id: activity.id, subject: activity, undo: isUndoable(activity) ? [activity.id] : [] };
}

async function describeBatch(
  reader: ArchiveReader,
  { commands }: Extract<CommandInput, { type: 'batch' }>,
  [begin, end]: ActivityRange,
): Promise<CompletedAction | 'unread'> {
  const id = `${begin}–${end}`;
  // An answer to a failure cannot be undone, so neither can the steps that rest on it.
  const isFinal = commands.some(({ type }) => ['print.fail', 'print.cancel', 'job.fail'].includes(type));
  const undo = isFinal ? [] : Array.from({ length: end - begin }, (_, n) => String(end - n));
  // Each command without an id creates a distinct record, and so does a tray's, whose id is its printer's.
  const records = new Set(
    commands.map(
      (command) => (command.type !== 'printer.addSpool' && 'id' in command && command.id) || command,
    ),
  );
  // Bad parts or a failure are what there is to say about a plate, whatever follows them.
  const isBadPlate = commands[0]?.type === 'job.reject' || commands[0]?.type === 'job.fail';
  const endsWithStart = commands.at(-1)?.type === 'job.start';
  const loadsNewSpool = commands[0]?.type === 'spool.create' && commands[1]?.type === 'printer.changeSpool';
  if (undo.length > 1 && records.size !== 1 && !isBadPlate && !endsWithStart && !loadsNewSpool)
    return { id, subject: summarise(commands, undo.length), undo };
  // Otherwise the batch concerns one record or prepares a start or a spool change, so its last activity describes it best.
  const activity = await readActivity(reader, isBadPlate ? begin + 1 : end);
  if (activity === null) return 'unread';
  // A start on a connected printer stays, so its spool and plate must too.
  return { id: activity.id, subject: activity, undo: endsWithStart && !isUndoable(activity) ? [] : undo };
}

/** @param effective how many of the commands changed something; a create always does */
function summarise(commands: readonly SingleInput[], effective: number): BatchSummary {
  const creates = commands.filter(({ type }) => type.endsWith('.create'));
  const relevant = creates.length === effective ? creates : commands;
  const steps = relevant.map((command) => ({
    action: command.type,
    id: 'id' in command ? command.id : undefined,
    fields: command,
    count: command.type === 'spool.create' ? (command.count ?? 1) : 1,
  }));
  return summariseSteps(steps, effective);
}
