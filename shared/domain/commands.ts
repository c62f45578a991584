/** The command registry, and the types and schemas derived from it. */
import { z } from 'zod';
import { createFilament, editFilament, restoreFilament, retireFilament } from './filaments.ts';
import { createJob, editJob, holdJob, repeatJob } from './jobs.ts';
import {
  clearPrinter,
  createPrinter,
  editPrinter,
  maintainPrinter,
  restorePrinter,
  retirePrinter,
} from './printers.ts';
import { cancelJob, changeSpool, failJob, finishJob } from './prints.ts';
import { startJob } from './starts.ts';
import { moveJob } from './queue.ts';
import { createSpool, editSpool, moveSpool, restoreSpool, retireSpool, weighSpool } from './spools.ts';
import { undoActivity } from './undo.ts';

export { MAX_MG } from './quantities.ts';

/** Every command by type. Each is declared with `command(schema, handler)` in its feature's module. */
export const COMMANDS = {
  'filament.create': createFilament,
  'filament.edit': editFilament,
  'filament.retire': retireFilament,
  'filament.restore': restoreFilament,
  'spool.create': createSpool,
  'spool.edit': editSpool,
  'spool.weigh': weighSpool,
  'spool.move': moveSpool,
  'spool.retire': retireSpool,
  'spool.restore': restoreSpool,
  'printer.create': createPrinter,
  'printer.edit': editPrinter,
  'printer.clear': clearPrinter,
  'printer.maintain': maintainPrinter,
  'printer.retire': retirePrinter,
  'printer.restore': restorePrinter,
  'job.create': createJob,
  'job.repeat': repeatJob,
  'job.edit': editJob,
  'job.move': moveJob,
  'job.hold': holdJob,
  'job.start': startJob,
  'job.changeSpool': changeSpool,
  'job.finish': finishJob,
  'job.fail': failJob,
  'job.cancel': cancelJob,
  'activity.undo': undoActivity,
} as const;

export type CommandType = keyof typeof COMMANDS;

/** The body schema of each command. */
export const Commands = Object.fromEntries(
  Object.entries(COMMANDS).map(([type, { schema }]) => [type, schema]),
) as {
  readonly [T in CommandType]: (typeof COMMANDS)[T]['schema'];
};

/** All of one import, or nothing of it: what an entry of the log, and a slice of the event loop, can take. */
export const MAX_BATCH = 1_000;
/** Spools that several commands may make together: each of them is a record. */
export const MAX_MADE = 2_000;
/** These look at all jobs, or at what was done: a thousand of them would hold everybody up. */
const ALONE: ReadonlySet<string> = new Set(['job.move', 'job.repeat', 'activity.undo']);

export type CommandBody<T extends CommandType> = z.output<(typeof Commands)[T]>;
/** A checked command that does one thing. */
export type SingleCommand = { [T in CommandType]: Readonly<{ type: T } & CommandBody<T>> }[CommandType];
/** The same as a form may send it, before defaults and checks. */
export type SingleInput = {
  [T in CommandType]: Readonly<{ type: T } & z.input<(typeof Commands)[T]>>;
}[CommandType];
/** Several that are carried out in their order, all of them or none. */
export type Batch = Readonly<{ type: 'batch'; commands: readonly SingleCommand[] }>;
/** A checked command. */
export type Command = SingleCommand | Batch;
/** A command as somebody may send it. */
export type CommandInput = SingleInput | Readonly<{ type: 'batch'; commands: readonly SingleInput[] }>;

/** The schema of each command that does one thing, with its `type`. */
const OPTIONS = Object.entries(Commands).map(([type, body]) => body.extend({ type: z.literal(type) }));

/**
 * A command that does one thing, told apart by `type`. Unknown fields are dropped. (Made in a loop, which the compiler cannot
 * follow: that each entry of `Commands` got its own `type` is what the loop says.)
 */
export const SingleSchema = z.discriminatedUnion('type', OPTIONS as never) as unknown as z.ZodType<
  SingleCommand,
  SingleInput
>;

/** Several commands, each of which is read by `single`. */
export const batchOf = (single: typeof SingleSchema) =>
  z.object({
    type: z.literal('batch'),
    commands: z
      .array(single.refine(({ type }) => !ALONE.has(type), 'cannot be one of several'))
      .min(1, 'must not be empty')
      .max(MAX_BATCH, `must be at most ${MAX_BATCH} commands`)
      .refine((commands) => madeBy(commands) <= MAX_MADE, `must make at most ${MAX_MADE} spools`),
  });

/** How many spools commands make: a few letters can ask for hundreds. */
export function madeBy(commands: readonly SingleCommand[]): number {
  return commands.reduce((sum, each) => sum + (each.type === 'spool.create' ? each.count : 0), 0);
}

/** Any command, or several at once. */
export const CommandSchema = z.discriminatedUnion('type', [
  ...OPTIONS,
  batchOf(SingleSchema),
] as never) as unknown as z.ZodType<Command, CommandInput>;
