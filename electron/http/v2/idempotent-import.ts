/** Imports a file atomically and at most once per idempotency key, across all workstations. */
import { hash } from 'node:crypto';
import {
  type FileKind,
  type FileRow,
  type ImportOptions,
  isSheet,
  MAX_LISTED,
} from '#shared/contract/import-export.ts';
import { formatErrorCount, problemErrors } from '#shared/contract/imports.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { type State, TABLES } from '#shared/domain/model.ts';
import {
  type FilePlan,
  planFileSteps,
  failedFilePlan,
  listingStoreOf,
} from '#shared/transfer/import-file.ts';
import { readRows } from '#shared/transfer/rows.ts';
import { SHEETS } from '#shared/transfer/sheets/index.ts';
import { type FileContent, tableRows } from '#shared/transfer/table.ts';
import { planFile } from '../../api/clients/import-plan.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { exclusiveTurn } from '../../api/clients/turn-queue.ts';
import { KeyReused, type Workstation } from '../../api/workstation-interface.ts';
import { HttpError } from '../errors.ts';
import { refusalToHttpError } from './errors.ts';
import { importResultSteps, type SourceRow } from './import-result.ts';

export type ImportRequest = Readonly<{
  workstation: Workstation;
  kind: FileKind;
  bytes: Uint8Array;
  content: FileContent;
  options: ImportOptions;
  key: string;
  operator: string | undefined;
  /** Aborts the import if it has not been proposed yet. */
  signal: AbortSignal;
}>;

/**
 * Imports a file, or returns the earlier result for the same key.
 * @throws HttpError 422 listing the file's errors, or 503; also key reuse, unavailability and unknown
 * outcomes
 */
export async function importOnce(request: ImportRequest): Promise<FilePlan> {
  const { workstation, kind, content, operator, signal } = request;
  const key = new ImportKey(request);
  for (;;) {
    await workstation.barrier();
    const earlier = key.previousResults(workstation);
    const last = earlier.at(-1);
    if (last?.ok === true) {
      const snapshot = workstation.shop.readSnapshot();
      try {
        return await buildResult(
          last,
          workstation,
          await runInSlices(readContents(request, snapshot), signal),
        );
      } finally {
        snapshot.end();
      }
    }
    if (last !== undefined && earlier.length >= MAX_ATTEMPTS) throw refusalToHttpError(last.refusal);
    const plan = await planFile(kind, content, workstation.shop, signal, request.options);
    if (plan.errors.length > 0) throw importError(plan);
    if (plan.commands.length === 0) return plan;
    // Yield, because the end of planning and the proposal each process all rows synchronously.
    await exclusiveTurn();
    const options = { key: key.forAttempt(earlier.length), ...(operator === undefined ? {} : { operator }) };
    try {
      const result = await workstation.execute({ type: 'batch', commands: plan.commands }, options);
      if (result.ok)
        return await buildResult(result, workstation, { ...plan, ...plannedContents(kind, plan) });
      // The state changed after planning, so plan again.
    } catch (cause) {
      // A concurrent request for the same file and key had a different plan. Its result is now available.
      if (!(cause instanceof KeyReused)) throw cause;
    }
  }
}

export function importError({ errors }: FilePlan): HttpError {
  const detail = `Nothing was imported: ${formatErrorCount(errors.length)}.`;
  const reported = problemErrors(errors.slice(0, MAX_LISTED));
  return new HttpError(422, detail, {}, 'importErrors', { errors: reported });
}

type Contents = Partial<FilePlan> & Readonly<{ tables: readonly string[]; rows: readonly SourceRow[] }>;

/** Reconstructs the result of this or an earlier import from the activity log. */
async function buildResult(
  { activityRange = [0, 0] }: Extract<CommandResult, { ok: true }>,
  { shop }: Workstation,
  { tables, rows, ...metadata }: Contents,
): Promise<FilePlan> {
  const steps = importResultSteps(tables, rows, activityRange, shop.archive.activity);
  // Yield, because the whole file was applied in this turn.
  await exclusiveTurn();
  return { ...failedFilePlan([]), ...metadata, ...(await runInSlices(steps)) };
}

/** The tables that a kind of file imports into. */
const tablesOf = (kind: FileKind) =>
  isSheet(kind) ? [SHEETS[kind].table] : kind === 'orders' ? [kind] : TABLES;

/** Returns a plan's rows without the predicted IDs. */
function plannedContents(kind: FileKind, { creates, changes, same }: FilePlan): Contents {
  const rows = [
    ...creates,
    ...changes.map(({ values: _, ...row }) => ({ ...row, generated: false })),
    ...same,
  ].map(({ id, generated = false, ...position }: FileRow & { generated?: boolean }): SourceRow =>
    generated ? { position } : { position, id },
  );
  return { tables: tablesOf(kind), rows };
}

/** Reads a file's rows and metadata. Formats other than sheets go through the planner. */
function* readContents(
  { kind, content, options }: ImportRequest,
  state: State,
): Generator<undefined, Contents> {
  const tables = tablesOf(kind);
  if (!isSheet(kind) || listingStoreOf(kind, content)) {
    const {
      creates,
      same,
      warnings,
      columns,
      preset,
      left = 0,
      leftOut,
    } = yield* planFileSteps(kind, content, state, options);
    // For a full export or a store's products, anything still to be created belongs to the next part.
    const [rows, next] =
      kind === 'everything' || kind === 'products'
        ? [same, creates.length + left]
        : [[...same, ...creates], 0];
    return {
      tables,
      rows: rows.map(({ id, ...position }) => ({ position, id })),
      warnings,
      columns,
      preset,
      leftOut,
      ...(next > 0 && { left: next }),
    };
  }
  const limits = { commands: Infinity, rows: Infinity };
  // Only the rows' ids matter here, so a value that has changed since the import is no conflict.
  const read = readRows(SHEETS[kind], tableRows(content), state, limits, { ...options, keep: 'shop' });
  const { rows, columns } = yield* read;
  return {
    tables,
    rows: rows.map(({ line, given }): SourceRow => {
      const { id } = given;
      return { position: { line }, ...(typeof id === 'string' ? { id } : {}) };
    }),
    columns,
  };
}

/*
 * An import's plan depends on the current state, so a retry could produce a different command, which would be
 * rejected as key reuse. Each attempt therefore gets its own log key, derived from the client's key and the
 * file's hash. Any workstation can use these keys to find earlier attempts and their results.
 */

/** Attempts before giving up on concurrent changes. */
const MAX_ATTEMPTS = 3;

class ImportKey {
  readonly #prefix: string;
  readonly #fileHash: string;

  constructor({ key, kind, bytes, options }: ImportRequest) {
    this.#prefix = `import ${hash('sha256', key, 'base64url').slice(0, 20)} `;
    const content = JSON.stringify([kind, options, hash('sha256', bytes, 'hex')]);
    this.#fileHash = hash('sha256', content, 'base64url').slice(0, 32);
  }

  /** Returns the log key for a zero-based attempt. */
  forAttempt(attempt: number): string {
    return `${this.#prefix}${this.#fileHash} ${attempt}`;
  }

  /**
   * Returns the results of earlier attempts, in order. Throws if the client's key was used for another file.
   */
  previousResults(workstation: Pick<Workstation, 'resultsByKeyPrefix'>): readonly CommandResult[] {
    const results = workstation.resultsByKeyPrefix(this.#prefix);
    for (const name of results.keys())
      if (!name.startsWith(`${this.#fileHash} `))
        throw new KeyReused('this Idempotency-Key was used for another file');
    return [...results].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, result]) => result);
  }
}
