/** A file brought in: all of it or nothing, and once, however often and wherever it is sent under one key. */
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
  /** Ends the work before anything is asked of the shop. */
  signal: AbortSignal;
}>;

/**
 * Brings a file in, or tells what it did when it was brought in under this key before.
 * @throws Refused 422 with each error of the file, 503; KeyReused, Unavailable, UnknownOutcome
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
    // Each of planning's end and proposing goes through all rows at once.
    await ownTurn();
    const by = { key: key.of(earlier.length), ...(operator === undefined ? {} : { operator }) };
    try {
      const answer = await workstation.execute({ type: 'batch', commands: plan.commands }, by);
      if (answer.ok) return await doneBy(answer, workstation, { ...plan, ...planned(kind, plan) });
      // Not even asked of the shop, so that no attempt counts.
      if (answer.refusal.code === 'tooNew') throw refusedBy(answer.refusal);
      // The shop moved on since the file was looked at: once more, from how it is now.
    } catch (cause) {
      // The same file under the same key came another way, and was planned otherwise: its answer is there now.
      if (!(cause instanceof KeyReused)) throw cause;
    }
  }
}

/** What is wrong with a file, as a refusal. */
function withErrors({ errors }: FilePlan): Refused {
  const detail = `Nothing was imported: ${errorCount(errors.length)}.`;
  const told = problemErrors(errors.slice(0, TOLD));
  return new Refused(422, detail, {}, 'importErrors', { errors: told });
}

type Contents = Partial<FilePlan> & Readonly<{ tables: readonly string[]; rows: readonly RowBefore[] }>;

/** What a file did, now or when it was brought in before. */
async function doneBy(
  { filed = [0, 0] }: Extract<Answer, { ok: true }>,
  { shop }: Workstation,
  { tables, rows, ...beside }: Contents,
): Promise<FilePlan> {
  const steps = doneSteps(tables, rows, filed, shop.archive.activity);
  // This turn has applied all of the file.
  await ownTurn();
  return { ...noPlan([]), ...beside, ...(await inSlices(steps)) };
}

/** Which tables the rows of a file of that kind are of. */
const tablesOf = (kind: FileKind) => (isSheet(kind) ? [SHEETS[kind].table] : TABLES);

/** The rows of a plan, without the ids that were only foreseen. */
function planned(kind: FileKind, { creates, changes, same }: FilePlan): Contents {
  const rows = [...creates, ...changes.map((row) => ({ ...row, generated: false })), ...same].map(
    ({ id, generated = false, ...place }: FileRow & { generated?: boolean }): RowBefore =>
      generated ? { place } : { place, id },
  );
  return { tables: tablesOf(kind), rows };
}

/** The rows of a file as they stand in it, and what else is told of it. Another program's file the planner knows. */
function* contentsOf({ kind, bytes }: ToBringIn, state: State): Generator<undefined, Contents> {
  const tables = tablesOf(kind);
  if (!isSheet(kind)) {
    const { creates, same, warnings, left = 0, leftOut } = yield* fileSteps(kind, bytes, state);
    // What an export of everything would make now is its next part.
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
 * Under which keys a file is brought in. What is planned from a file depends on the records of the moment, so that the
 * same file sent again is another change, which the shop would refuse under the same key. Therefore a file has keys of
 * its own in the shop's log, made from the client's key and from what is in the file: these tell whether it was
 * brought in already, on whichever workstation, and with which answer.
 */

/** How often a file is planned anew because the shop moved on under it. */
const ATTEMPTS = 3;

class ImportKey {
  readonly #client: string;
  readonly #file: string;

  constructor(key: string, kind: FileKind, bytes: Uint8Array) {
    this.#client = `import ${hash('sha256', key, 'base64url').slice(0, 20)} `;
    this.#file = hash('sha256', `${kind} ${hash('sha256', bytes, 'hex')}`, 'base64url').slice(0, 32);
  }

  /** The key in the log of one attempt, counted from 0. */
  of(attempt: number): string {
    return `${this.#client}${this.#file} ${attempt}`;
  }

  /**
   * The answers to earlier attempts, in their order.
   * @throws KeyReused where the client's key was used for another file
   */
  earlier(workstation: Pick<Workstation, 'answers'>): readonly Answer[] {
    const answers = workstation.answers(this.#client);
    for (const name of answers.keys())
      if (!name.startsWith(`${this.#file} `))
        throw new KeyReused('this Idempotency-Key was used for another file');
    return [...answers].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, answer]) => answer);
  }
}
