/** Compares the shop's records with what the printers physically did. */
import type { Change, LiveState, Print } from '../../../../shared/domain/model.ts';
import { isUncertain, worstSource } from '../../../../shared/domain/prints/figures.ts';
import type { Run } from '../../../printers/simulator/printer.ts';
import { FILE_MM } from '../../../printers/testing/memory-driver.ts';
import { ensure } from '../../../cluster/raft/testing/violation.ts';
import { PRINT_MG, SPOOL_MG } from './catalogue.ts';
import type { Machine } from './machine.ts';

/** Allows for rounding. */
const TOLERANCE_MG = 100;
/** Some printers tell their position only to the percent. */
const POSITION_MG = PRINT_MG / 100;

/** Follows one replica's changes in log order, and checks that no start is committed onto an occupied plate. */
export class PlateChecker {
  readonly #plates = new Map<string, string>();
  readonly #started = new Set<string>();
  readonly #attempts = new Map<string, string | undefined>();

  constructor({ printers, prints }: LiveState) {
    for (const { id, state } of printers.values()) this.#plates.set(id, state);
    for (const { id, attempt } of prints.values()) this.#attempts.set(id, attempt?.state);
    for (const { print } of printers.values()) if (print !== null) this.#started.add(print);
  }

  check(changes: readonly Change[]): void {
    for (const { table, id, entity } of changes) {
      if (table === 'printers' && entity !== null) {
        if (entity.print !== null && !this.#started.has(entity.print)) {
          this.#ensureClear(id, entity.print);
          this.#started.add(entity.print);
        }
        this.#plates.set(id, entity.state);
      } else if (table === 'prints' && entity !== null) {
        const state = entity.attempt?.state;
        if (state === 'starting' && this.#attempts.get(id) !== state) this.#ensureClear(entity.printer, id);
        this.#attempts.set(id, state);
      }
    }
  }

  #ensureClear(printer: string, print: string): void {
    ensure(this.#plates.get(printer) === 'ready', () => `occupied plate: ${print} was started on ${printer}`);
  }
}

/** Counts commands rather than prints, because a second one is wrong even if the printer refuses it. */
export function checkStarts({ id, printer, panelRuns }: Machine): void {
  const counts = new Map<string, number>();
  const add = (name: string, count: number) => counts.set(name, (counts.get(name) ?? 0) + count);
  for (const { name } of printer.starts) add(name, 1);
  for (const run of printer.history) if (panelRuns.has(run.id)) add(run.file.name, -1);
  for (const [name, count] of counts)
    ensure(count <= 1, () => `double start: ${id} was told ${count} times to print ${name}`);
}

const weightOf = (runs: readonly Run[]) =>
  runs.reduce((sum, run) => sum + (run.filamentUsedMm / FILE_MM) * PRINT_MG, 0);

/** Checks a printer's records once all its prints have ended. */
export function checkRecords(machine: Machine, prints: readonly Print[]): void {
  const { printer } = machine;
  for (const print of prints) {
    if (print.attempt === null) continue;
    const name = print.attempt.fileName;
    const run = machine.commandedRun(name);
    const isReleased = print.endedAt === print.startedAt;
    ensure(!isReleased || run === undefined, () => `double start: ${name} ran, but its job was queued again`);
    // A reprint that nobody saw begin can pass for the original.
    const runs = printer.history.filter(({ file }) => file.name === name);
    // An estimate may be too high, as long as a person is asked.
    const isEstimate = isUncertain(worstSource(print.usage));
    const truthMg = Math.max(0, ...runs.map((one) => weightOf([one])));
    const mostMg = isEstimate ? PRINT_MG * runs.length : truthMg + POSITION_MG;
    ensure(print.usedMg <= mostMg + TOLERANCE_MG, () => `double deduction: ${print.usedMg} mg for ${name}`);
    const isDone = print.outcome === 'done';
    ensure(
      isReleased || runs.some(({ state }) => (state === 'done') === isDone),
      () => `${name} is recorded as ${print.outcome}, but was ${run?.state ?? 'never started'}`,
    );
    ensure(!isDone || print.usedMg >= PRINT_MG - TOLERANCE_MG, () => `only ${print.usedMg} mg for ${name}`);
  }
}

/** Spools move between printers, so this compares the whole shop's stock with its prints. */
export function checkStock({ spools, prints }: LiveState): void {
  let unexplainedMg = [...spools.values()].reduce((sum, { remainingMg }) => sum + SPOOL_MG - remainingMg, 0);
  for (const { usage } of prints.values())
    for (const { spool, usedMg } of usage) if (spool !== null) unexplainedMg -= usedMg;
  ensure(unexplainedMg >= 0, () => `${-unexplainedMg} mg were not deducted`);
  ensure(unexplainedMg === 0, () => `double deduction: ${unexplainedMg} mg`);
}
