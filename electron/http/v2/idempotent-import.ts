/** Imports a file atomically and at most once per idempotency key, across all workstations. */
import { hash } from 'node:crypto';
import { type FileKind, type FileRow, isSheet, TOLD } from '../../../shared/contract/files.ts';
import { errorCount, problemErrors } from '../../../shared/contract/imports.ts';
import type { Answer } from '../../../shared/domain/answers.ts';
import { type State, TABLES } from '../../../shared/domain/model.ts';
import { parseCsv } from '../../../shared/transfer/csv.ts';
import { decodeSteps } from '../../../shared/transfer/decode.ts';
import { type FilePlan, fileSteps, noPlan } from '../../../shared/transfer/file.ts';
import { readRows } from '../../../shared/transfer/rows.ts';
import { SHEETS } from '../../../shared/transfer/sheets/index.ts';
import { planFile } from '../../viewer/plan-file.ts';
import { inSlices } from '../../viewer/slices.ts';
import { ownTurn } from '../../viewer/turns.ts';
import { KeyReused, type Workstation } from '../../workstation-interface.ts';
import { Refused } from '../errors.ts';
import { refusedBy } from './errors.ts';
import { doneSteps, type RowBefore } from './import-result.ts';

export type ToBringIn = Readonly<{
  workstation: Workstation;
  kind: FileKind;
  bytes: Uint8Array;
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
export async function bringIn(asked: ToBringIn): Promise<FilePlan> {
  const { workstation, kind, bytes, operator, signal } = asked;
  const key = new ImportKey(asked.key, kind, bytes);
  for (;;) {
    await workstation.barrier();
    const earlier = key.earlier(workstation);
    const last = earlier.at(-1);
    if (last?.ok === true) {
      const still = workstation.shop.still();
      try {
        return await doneBy(last, workstation, await inSlices(contentsOf(asked, still), signal));
      } finally {
        still.end();
      }
    }
    if (last !== undefined && earlier.length >= ATTEMPTS) throw refusedBy(last.refusal);
    const plan = await planFile(kind, bytes, workstation.shop, signal);
    if (plan.errors.length > 0) throw withErrors(plan);
    if (plan.commands.length === 0) return plan;
    // Yield, because the end of planning and the proposal each process all rows synchronously.
    await ownTurn();
    const by = { key: key.of(earlier.length), ...(operator === undefined ? {} : { operator }) };
    try {
      const answer = await workstation.execute({ type: 'batch', commands: plan.commands }, by);
      if (answer.ok) return await doneBy(answer, workstation, { ...plan, ...planned(kind, plan) });
      // This refusal never reaches the Raft log, so it would not count as an attempt.
      if (answer.refusal.code === 'tooNew') throw refusedBy(answer.refusal);
      // The state changed after planning, so plan again.
    } catch (cause) {
      // A concurrent request for the same file and key had a different plan. Its result is now available.
      if (!(cause instanceof KeyReused)) throw cause;
    }
  }
}

function withErrors({ errors }: FilePlan): Refused {
  const detail = `Nothing was imported: ${errorCount(errors.length)}.`;
  const told = problemErrors(errors.slice(0, TOLD));
  return new Refused(422, detail, {}, 'importErrors', { errors: told });
}

type Contents = Partial<FilePlan> & Readonly<{ tables: readonly string[]; rows: readonly RowBefore[] }>;

/** Reconstructs the result of this or an earlier import from the activity log. */
async function doneBy(
  { filed = [0, 0] }: Extract<Answer, { ok: true }>,
  { shop }: Workstation,
  { tables, rows, ...beside }: Contents,
): Promise<FilePlan> {
  const steps = doneSteps(tables, rows, filed, shop.archive.activity);
  // Yield, because the whole file was applied in this turn.
  await ownTurn();
  return { ...noPlan([]), ...beside, ...(await inSlices(steps)) };
}

/** The tables that a kind of file imports into. */
const tablesOf = (kind: FileKind) => (isSheet(kind) ? [SHEETS[kind].table] : TABLES);

/** Returns a plan's rows without the predicted IDs. */
function planned(kind: FileKind, { creates, changes, same }: FilePlan): Contents {
  const rows = [...creates, ...changes.map((row) => ({ ...row, generated: false })), ...same].map(
    ({ id, generated = false, ...place }: FileRow & { generated?: boolean }): RowBefore =>
      generated ? { place } : { place, id },
  );
  return { tables: tablesOf(kind), rows };
}

/** Reads a file's rows and metadata. Formats other than CSV go through the planner. */
function* contentsOf({ kind, bytes }: ToBringIn, state: State): Generator<undefined, Contents> {
  const tables = tablesOf(kind);
  if (!isSheet(kind)) {
    const { creates, same, warnings, left = 0, leftOut } = yield* fileSteps(kind, bytes, state);
    // For a full export, anything still to be created belongs to the next part.
    const [rows, next] = kind === 'everything' ? [same, creates.length + left] : [[...same, ...creates], 0];
    return {
      tables,
      rows: rows.map(({ id, path = '' }) => ({ place: { path }, id })),
      warnings,
      leftOut,
      ...(next > 0 && { left: next }),
    };
  }
  const decoded = yield* decodeSteps(bytes);
  if (!decoded.ok) return { tables, rows: [] };
  const most = { commands: Infinity, rows: Infinity };
  const { rows, ignored } = yield* readRows(SHEETS[kind], parseCsv(decoded.text), state, most);
  return {
    tables,
    rows: rows.map(({ line, given }): RowBefore => {
      const { id } = given;
      return { place: { line }, ...(typeof id === 'string' ? { id } : {}) };
    }),
    ignored,
  };
}

/*
 * An import's plan depends on the current state, so a retry could produce a different command, which would be
 * rejected as key reuse. Each attempt therefore gets its own log key, derived from the client's key and the
 * file's hash. Any workstation can use these keys to find earlier attempts and their results.
 */

/** Attempts before giving up on concurrent changes. */
const ATTEMPTS = 3;

class ImportKey {
  readonly #client: string;
  readonly #file: string;

  constructor(key: string, kind: FileKind, bytes: Uint8Array) {
    this.#client = `import ${hash('sha256', key, 'base64url').slice(0, 20)} `;
    this.#file = hash('sha256', `${kind} ${hash('sha256', bytes, 'hex')}`, 'base64url').slice(0, 32);
  }

  /** Returns the log key for a zero-based attempt. */
  of(attempt: number): string {
    return `${this.#client}${this.#file} ${attempt}`;
  }

  /**
   * Returns the results of earlier attempts, in order. Throws if the client's key was used for another file.
   */
  earlier(workstation: Pick<Workstation, 'answers'>): readonly Answer[] {
    const answers = workstation.answers(this.#client);
    for (const name of answers.keys())
      if (!name.startsWith(`${this.#file} `))
        throw new KeyReused('this Idempotency-Key was used for another file');
    return [...answers].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, answer]) => answer);
  }
}
