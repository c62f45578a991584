/**
 * A dry run of bringing in a file of whichever kind, within what can be done at once: all changes of a file become one
 * entry of the shop's log, so that all of them are made or none. What is too much is refused before much is done
 * about it. Rows that say nothing new are no changes.
 */
import { isExport, withoutHistory } from '../contract/everything.ts';
import { type FileFlaws, type Said, said } from '../contract/file-flaws.ts';
import {
  type FileKind,
  type FileNote,
  type FileRow,
  isSheet,
  type Remainder,
  type SheetName,
} from '../contract/files.ts';
import { hasTooManyValues } from '../contract/json-bounds.ts';
import { MAX_CHANGE_BYTES } from '../contract/limits.ts';
import { madeBy, MAX_BATCH, MAX_MADE, type SingleCommand } from '../domain/commands.ts';
import { lean } from '../domain/lean.ts';
import type { State } from '../domain/model.ts';
import { parseCsv } from './csv.ts';
import { decodeSteps } from './decode.ts';
import { planSteps } from './plan.ts';
import { notText, type Recognised, recognise } from './recognise.ts';
import { restoreSteps } from './restore.ts';
import { seedSteps } from './seed.ts';
import { SHEETS } from './sheets/index.ts';
import { spoolmanSteps } from './spoolman.ts';

/** Rows that are looked at, most of which may say nothing new. */
export const MAX_ROWS = 20_000;
/** JSON is parsed in one go, which no other work can have a turn in. */
export const MAX_JSON_BYTES = 6 * 1024 * 1024;
const MOST = { commands: MAX_BATCH, rows: MAX_ROWS } as const;

export type FilePlan = Readonly<{
  /** `generated`: the record gets an id by itself, perhaps another one than in the dry run. */
  creates: readonly (FileRow & Readonly<{ generated?: boolean }>)[];
  changes: readonly FileRow[];
  same: readonly FileRow[];
  errors: readonly FileNote[];
  /** What comes over otherwise than it was. */
  warnings: readonly FileNote[];
  /** Headers that no column answers to. */
  ignored: readonly string[];
  /** None where anything is wrong. */
  commands: readonly SingleCommand[];
}> &
  Remainder;

/** A plan of which nothing came but what is wrong. */
export const noPlan = (errors: readonly FileNote[]): FilePlan => ({
  ...{ creates: [], changes: [], same: [], warnings: [], ignored: [], commands: [] },
  errors,
});

/**
 * What bringing in a file of that kind comes to, step by step: between any two of them other work can have a turn.
 * @param state which has to stay as it is until the last step
 */
export function* fileSteps(kind: FileKind, bytes: Uint8Array, state: State): Generator<undefined, FilePlan> {
  const shrinks = kind === 'everything' && isExport(bytes);
  if (!isSheet(kind) && !shrinks && bytes.length > MAX_JSON_BYTES) return noPlan([TOO_LONG]);
  const decoded = yield* decodeSteps(bytes);
  if (!decoded.ok) {
    const { line, column, message, why } = decoded;
    return noPlan([{ line, column: String(column), character: column, message, why }]);
  }
  yield;
  const { overflow, ...planned } = isSheet(kind)
    ? yield* planSteps(SHEETS[kind], parseCsv(decoded.text), state, { most: MOST })
    : yield* jsonSteps(kind, shrinks ? yield* withoutHistory(decoded.text) : decoded.text, state);
  const what = isSheet(kind) ? 'rows' : 'records';
  if (overflow !== null) return noPlan([tooMany(what, overflow, { most: MAX_BATCH, of: 'changes' })]);
  const plan: FilePlan = { ...noPlan([]), ...planned };
  if (madeBy(plan.commands) > MAX_MADE)
    return noPlan([tooMany(what, MAX_MADE, { most: MAX_MADE, of: 'spools' })]);
  const size = yield* batchBytesSteps(plan.commands);
  if (size <= MAX_CHANGE_BYTES) return plan;
  const rows = plan.creates.length + plan.same.length + plan.changes.length;
  const fitting = Math.floor((rows * MAX_CHANGE_BYTES) / size);
  return noPlan([tooMany(what, fitting, { most: MAX_CHANGE_BYTES / 1024, of: 'kilobytes' })]);
}

const SOURCES = { everything: restoreSteps, spoolman: spoolmanSteps, original: seedSteps } as const;

function* jsonSteps(kind: Exclude<FileKind, SheetName>, text: string, state: State) {
  if (text.length > MAX_JSON_BYTES) return { ...noPlan([TOO_LONG]), overflow: null };
  if (hasTooManyValues(text)) return { ...noPlan([said('tooManyValues')]), overflow: null };
  yield;
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return { ...noPlan([{ path: '', ...said('notJson') }]), overflow: null };
  }
  yield;
  return yield* SOURCES[kind](json, state, { most: MOST });
}

/** What a file is of which nobody said it, or why it is nothing that can be brought in. */
export function* kindSteps(bytes: Uint8Array): Generator<undefined, Recognised> {
  if (isExport(bytes)) return { kind: 'everything', sure: true };
  const why = notText(bytes);
  if (why !== null) return { kind: null, ...why };
  const decoded = yield* decodeSteps(bytes);
  if (!decoded.ok) {
    const { line, column: character, why: flaw } = decoded;
    return { kind: null, ...said('at', { line, character, flaw }) };
  }
  yield;
  const isJson = /^\s*[[{]/.test(decoded.text);
  if (isJson && bytes.length > MAX_JSON_BYTES) return { kind: null, ...TOO_LONG };
  if (isJson && hasTooManyValues(decoded.text)) return { kind: null, ...said('tooManyValues') };
  yield;
  return recognise(decoded.text);
}

const TOO_LONG = said('tooLong', { megabytes: MAX_JSON_BYTES / 1024 / 1024 });

/** What to do about it: a number of rows that fits surely, and says it roundly. @param most at once */
function tooMany(
  what: 'rows' | 'records',
  fitting: number,
  most: Pick<FileFlaws['tooMuch'], 'most' | 'of'>,
): Said {
  if (fitting >= MAX_ROWS) return said('tooManyRows', { most: MAX_ROWS });
  const step = fitting > 100 ? 50 : fitting > 10 ? 5 : 1;
  const parts = Math.max(1, Math.floor(fitting / step) * step);
  return said('tooMuch', { what, parts, ...most });
}

const encoder = new TextEncoder();
/** So many commands are measured in one step. */
const AT_ONCE = 50;

/** How many bytes commands have as one change. */
export const batchBytes = (commands: readonly SingleCommand[]): number =>
  encoder.encode(JSON.stringify(lean({ type: 'batch', commands }))).length;

/** `batchBytes` in steps. */
export function* batchBytesSteps(commands: readonly SingleCommand[]): Generator<undefined, number> {
  const around = batchBytes([]);
  let bytes = batchBytes(commands.slice(0, AT_ONCE));
  for (let from = AT_ONCE; from < commands.length; from += AT_ONCE) {
    yield;
    bytes += ','.length + batchBytes(commands.slice(from, from + AT_ONCE)) - around;
  }
  return bytes;
}
