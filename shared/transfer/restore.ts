/**
 * Converts a full export to commands for its filaments, printers, spools and open jobs, reusing each sheet's
 * import logic. The file may be a shop's only backup, and users cannot repair or split it. So, unlike in a
 * CSV import, a refused record is skipped with a warning, and a large file is restored one batch at a time by
 * importing it repeatedly.
 */
import { type Said, said } from '../contract/file-flaws.ts';
import { MAX_CHANGE_BYTES } from '../contract/limits.ts';
import { MAX_BATCH } from '../domain/commands.ts';
import type { State } from '../domain/model.ts';
import { Rehearsal, type Trouble } from './rehearsal.ts';
import { readExport } from './restore-file.ts';
import { type Turn, turnsOf } from './restore-order.ts';
import { SHEETS } from './sheets/index.ts';
import type { Ask, Fields, Sheet } from './sheets/sheet.ts';
import { noPlan, pathText, SourceNotes, type SourcePlan } from './source.ts';

/** Headroom for the commands of one more record. */
const ONE_RECORD = { commands: 5, bytes: 64 * 1024 } as const;

/** Two records with the same id are different records if any of these fields differ. */
const IDENTITY = {
  filaments: ['maker', 'material', 'colour'],
  printers: ['maker', 'model'],
  spools: ['filament', 'totalMg'],
  jobs: ['file'],
} as const satisfies Readonly<Record<Sheet['table'], readonly string[]>>;

const encoder = new TextEncoder();

/**
 * Plans a restore incrementally. Existing records are left unchanged. A collision on a filament, printer or
 * spool is an error, because references to it would resolve to the wrong record or to none.
 * @param json the parsed file
 */
export function* restoreSteps(json: unknown, shop: State): Generator<undefined, SourcePlan> {
  const file = yield* readExport(json);
  if ('errors' in file) return noPlan(file.errors);
  const restoring = new Restoring(shop);
  for (const sheet of Object.values<Sheet>(SHEETS))
    for (const turn of turnsOf(sheet, file)) {
      restoring.take(sheet, turn);
      yield;
    }
  return restoring.plan();
}

class Restoring {
  readonly #shop: State;
  readonly #notes: SourceNotes;
  #bytes = 0;
  #left = 0;
  #leftOut = 0;

  constructor(shop: State) {
    this.#shop = shop;
    this.#notes = new SourceNotes(new Rehearsal(shop));
  }

  take(sheet: Sheet, turn: Turn): void {
    const { table } = sheet;
    const id = String(turn.row['id']);
    const here: Fields | undefined =
      this.#shop[table].get(id) ?? (table === 'jobs' ? this.#shop.archive.jobs.get(id) : undefined);
    if (here === undefined) return this.#addIfItFits(sheet, id, turn);
    const path = pathText([table, id]);
    if (IDENTITY[table].every((field) => here[field] === turn.row[field]))
      this.#notes.same.push({ path: table, id });
    else if (table === 'jobs') this.#leaveOut(path, said('anotherHere'));
    else this.#notes.errors.push({ path, ...said('anotherHere') });
  }

  plan(): SourcePlan {
    const { errors, creates, warnings } = this.#notes;
    if (errors.length > 0) return noPlan(errors);
    return {
      ...this.#notes.plan(),
      warnings: creates.length > 0 ? [{ path: '', ...said('noHistory') }, ...warnings] : warnings,
      ...(this.#left > 0 && { left: this.#left }),
      ...(this.#leftOut > 0 && { leftOut: this.#leftOut }),
    };
  }

  #addIfItFits(sheet: Sheet, id: string, turn: Turn): void {
    const { commands } = this.#notes.rehearsal;
    const before = commands.length;
    if (before + ONE_RECORD.commands > MAX_BATCH || this.#bytes + ONE_RECORD.bytes > MAX_CHANGE_BYTES) {
      this.#left += 1;
      return;
    }
    this.#add(sheet, id, turn);
    for (const command of commands.slice(before))
      this.#bytes += encoder.encode(JSON.stringify(command)).length;
  }

  #add({ table, columns, plan }: Sheet, id: string, { row, placing }: Turn): void {
    const { rehearsal, creates, errors, warnings } = this.#notes;
    const path = pathText([table, id]);
    const given = columns.filter(({ computed }) => !computed).map(({ field }) => [field, row[field]]);
    const {
      flaws,
      before = [],
      create,
      after,
      last,
      warning,
    } = plan(Object.fromEntries(given) as Fields, rehearsal.shop);
    if (flaws[0] !== undefined) return this.#leaveOut(path, flaws[0]);
    const refused = this.#try(create === null ? before : [...before, create]);
    if (table === 'filaments' && refused?.refusal?.code === 'duplicateProduct')
      return void errors.push({ path, ...said('equalHere', { id: refused.refusal.params.id }) });
    if (refused !== undefined) return this.#leaveOut(path, refused.said);
    creates.push({ path: table, id });
    const rest = [...after(id), ...(last?.(id) ?? []), ...(placing ? [placing(rehearsal.shop)] : [])];
    for (const told of [warning, this.#try(rest)?.said])
      if (told !== undefined) warnings.push({ path, message: told.message, why: told.why });
  }

  /** Runs the commands until one fails, and returns its error. */
  #try(asks: readonly Ask[]): Trouble | undefined {
    for (const ask of asks) {
      const tried = this.#notes.rehearsal.try(ask);
      if (!tried.ok) return tried.troubles[0];
    }
    return undefined;
  }

  #leaveOut(path: string, { message, why }: Said): void {
    this.#leftOut += 1;
    const told = why === undefined ? { message: `left out: ${message}` } : said('leftOut', { flaw: why });
    this.#notes.warnings.push({ path, ...told });
  }
}
