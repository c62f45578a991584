/**
 * Plans the import of a file in any supported format. All its changes become one log entry, so the import is
 * atomic. Files that would not fit are rejected early. Unchanged rows do not count as changes.
 */
import { EXPORT_START, withoutHistory } from '../contract/full-export.ts';
import { type FileIssueParams, type FileMessage, fileMessage } from '../contract/file-issues.ts';
import {
  type ChangedRow,
  type FileColumn,
  type FileKind,
  type ImportOptions,
  type FileNote,
  type FileRow,
  isSheet,
  type OrderPreset,
  type Remainder,
} from '../contract/import-export.ts';
import { MAX_ROWS } from '../contract/import-limits.ts';
import { hasTooManyValues } from '../contract/json-bounds.ts';
import { MAX_CHANGE_BYTES } from '../contract/limits.ts';
import { countCreatedSpools, MAX_BATCH, MAX_BATCH_SPOOLS, type SingleCommand } from '../domain/commands.ts';
import { omitDefaults } from '../domain/omit-defaults.ts';
import type { State } from '../domain/model.ts';
import { planSteps } from './plan.ts';
import { type DetectedFormat, detectFormat, isJson } from './detect-format.ts';
import { detectListings } from './listings/layouts.ts';
import { listingSteps } from './listings/plan.ts';
import { orderSteps } from './orders/plan.ts';
import { restoreSteps } from './restore.ts';
import type { JsonPlanOptions } from './json-plan.ts';
import { legacySteps } from './legacy.ts';
import { SHEETS } from './sheets/index.ts';
import { spoolmanSteps } from './spoolman.ts';
import { isSpoolmanHeader, spoolmanTableSteps } from './spoolman-table.ts';
import { type FileContent, headerOf, tableRows } from './table.ts';

/** `JSON.parse` cannot yield, so its input is limited. */
export const MAX_JSON_BYTES = 6 * 1024 * 1024;
const LIMITS = { commands: MAX_BATCH, rows: MAX_ROWS } as const;

export type FilePlan = Readonly<{
  /** `generated`: the id is assigned automatically and may differ from the dry run's. */
  creates: readonly (FileRow & Readonly<{ generated?: boolean }>)[];
  changes: readonly ChangedRow[];
  same: readonly FileRow[];
  errors: readonly FileNote[];
  /** Data that is altered or skipped on import. */
  warnings: readonly FileNote[];
  /** Empty unless the file is a sheet or has orders. */
  columns: readonly FileColumn[];
  preset?: OrderPreset;
  /** The commands to send. Empty if there are errors. */
  commands: readonly SingleCommand[];
}> &
  Remainder;

/** A plan that contains only errors. */
export const failedFilePlan = (errors: readonly FileNote[]): FilePlan => ({
  creates: [],
  changes: [],
  same: [],
  warnings: [],
  columns: [],
  commands: [],
  errors,
});

/**
 * Plans an import incrementally, yielding so that other work can run.
 * @param state must not change until the generator finishes
 */
export function* planFileSteps(
  kind: FileKind,
  content: FileContent,
  state: State,
  options: ImportOptions = {},
): Generator<undefined, FilePlan> {
  const isTable = isSheet(kind) || kind === 'orders';
  const { overflow, ...planned } = yield* contentSteps(kind, content, state, { ...options, limits: LIMITS });
  const unit = isTable ? 'rows' : 'records';
  if (overflow !== null)
    return failedFilePlan([tooLargeMessage(unit, overflow, { max: MAX_BATCH, of: 'changes' })]);
  const plan: FilePlan = { ...failedFilePlan([]), ...planned };
  if (countCreatedSpools(plan.commands) > MAX_BATCH_SPOOLS)
    return failedFilePlan([tooLargeMessage(unit, MAX_BATCH_SPOOLS, { max: MAX_BATCH_SPOOLS, of: 'spools' })]);
  const size = yield* batchBytesSteps(plan.commands);
  if (size <= MAX_CHANGE_BYTES) return plan;
  const rows = plan.creates.length + plan.same.length + plan.changes.length;
  const fitting = Math.floor((rows * MAX_CHANGE_BYTES) / size);
  return failedFilePlan([tooLargeMessage(unit, fitting, { max: MAX_CHANGE_BYTES / 1024, of: 'kilobytes' })]);
}

/** The store that has exported these products, if any. */
export const listingStoreOf = (kind: FileKind, content: FileContent): OrderPreset | undefined =>
  kind === 'products' ? detectListings(headerOf(content)) : undefined;

function* contentSteps(
  kind: FileKind,
  content: FileContent,
  state: State,
  options: ImportOptions & Readonly<{ limits: typeof LIMITS }>,
) {
  const store = listingStoreOf(kind, content);
  if (store) return yield* listingSteps(store, content, state, options);
  if (isSheet(kind)) return yield* planSteps(SHEETS[kind], tableRows(content), state, options);
  if (kind === 'orders') return yield* orderSteps(content, state, options);
  if (kind === 'spoolman' && !isJson(content) && isSpoolmanHeader(headerOf(content)))
    return yield* spoolmanTableSteps(content, state, options);
  if (typeof content !== 'string') return { ...failedFilePlan([fileMessage('notJson')]), overflow: null };
  const stripsHistory = kind === 'everything' && content.startsWith(EXPORT_START);
  return yield* jsonSteps(kind, stripsHistory ? yield* withoutHistory(content) : content, state, options);
}

const SOURCES = { everything: restoreSteps, spoolman: spoolmanSteps, original: legacySteps } as const;

function* jsonSteps(kind: keyof typeof SOURCES, text: string, state: State, options: JsonPlanOptions) {
  if (text.length > MAX_JSON_BYTES) return { ...failedFilePlan([TOO_LONG]), overflow: null };
  if (hasTooManyValues(text)) return { ...failedFilePlan([fileMessage('tooManyValues')]), overflow: null };
  yield;
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return { ...failedFilePlan([{ path: '', ...fileMessage('notJson') }]), overflow: null };
  }
  yield;
  return yield* SOURCES[kind](json, state, options);
}

/** Detects a file's format, or explains why it cannot be imported. */
export function* detectKindSteps(
  content: FileContent,
  options: ImportOptions = {},
): Generator<undefined, DetectedFormat> {
  if (isJson(content)) {
    if (content.startsWith(EXPORT_START)) return { kind: 'everything', sure: true };
    if (content.length > MAX_JSON_BYTES) return { kind: null, ...TOO_LONG };
    if (hasTooManyValues(content)) return { kind: null, ...fileMessage('tooManyValues') };
  }
  yield;
  return detectFormat(content, options);
}

const TOO_LONG = fileMessage('fileTooLarge', { megabytes: MAX_JSON_BYTES / 1024 / 1024 });

/**
 * Suggests splitting the file into a round number of rows that fits.
 * @param limit the limit that was exceeded
 */
function tooLargeMessage(
  unit: 'rows' | 'records',
  fitting: number,
  limit: Pick<FileIssueParams['importTooLarge'], 'max' | 'of'>,
): FileMessage {
  if (fitting >= MAX_ROWS) return fileMessage('tooManyRows', { max: MAX_ROWS });
  const step = fitting > 100 ? 50 : fitting > 10 ? 5 : 1;
  const parts = Math.max(1, Math.floor(fitting / step) * step);
  return fileMessage('importTooLarge', { unit, parts, ...limit });
}

const encoder = new TextEncoder();
const COMMANDS_PER_STEP = 50;

/** The serialised size of the commands as one batch. */
export const batchBytes = (commands: readonly SingleCommand[]): number =>
  commandBytes({ type: 'batch', commands });

/** Likewise, for any command. */
export const commandBytes = (command: Parameters<typeof omitDefaults>[0]): number =>
  encoder.encode(JSON.stringify(omitDefaults(command))).length;

/** An incremental `batchBytes`. */
export function* batchBytesSteps(commands: readonly SingleCommand[]): Generator<undefined, number> {
  const envelopeBytes = batchBytes([]);
  let bytes = batchBytes(commands.slice(0, COMMANDS_PER_STEP));
  for (let from = COMMANDS_PER_STEP; from < commands.length; from += COMMANDS_PER_STEP) {
    yield;
    bytes += ','.length + batchBytes(commands.slice(from, from + COMMANDS_PER_STEP)) - envelopeBytes;
  }
  return bytes;
}
