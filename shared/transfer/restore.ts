/**
 * An export of everything as commands: its filament, printers, spools and open jobs, each as its sheet brings it in. The file may be
 * all that is left of a shop, and nobody can mend or split it. So, unlike a table, it is not refused for a record that the rules
 * refuse, which is left out and told, nor for its size: what fits into one change comes, and the same file again brings the rest.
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

/** Room that is kept for the commands of one more record. */
const ONE_RECORD = { commands: 5, bytes: 64 * 1024 } as const;

/** Where a record of the shop has the id of one in the file, and differs in any of these, it is another. */
const IDENTITY = {
  filaments: ['maker', 'material', 'colour'],
  printers: ['maker', 'model'],
  spools: ['filament', 'totalMg'],
  jobs: ['file'],
} as const satisfies Readonly<Record<Sheet['table'], readonly string[]>>;

const encoder = new TextEncoder();

/**
 * A dry run, step by step. Records that are here stay as they are. Where one that others name meets another record of the
 * shop, that is an error: they would get the wrong one, or none.
 * @param json what was parsed of the file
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

  /** Until one does not go through; gives why. */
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
