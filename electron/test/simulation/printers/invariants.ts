/** Compares the shop's records with what the printers physically did. */
import type { Change, LiveState, Print } from '#shared/domain/model.ts';
import { sum } from '#shared/lib/arrays.ts';
import { clamp } from '#shared/lib/numbers.ts';
import { ensure } from '../../../cluster/raft/testing/violation.ts';
import type { Run } from '../../../printers/simulator/printer.ts';
import type { Machine } from './machine.ts';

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

/** The filament that may be missing where only a counter tells of the last layer, since end code retracts as much. */
const RETRACTED_MM = 12;

function hasMadeParts({ program: { steps }, progress }: Run): boolean {
  const leftMm = sum(
    steps.map(({ end, mm }, n) => mm * clamp((end - progress) / (end - (steps[n - 1]?.end ?? 0)), 0, 1)),
  );
  return leftMm <= RETRACTED_MM;
}

/** Checks how a printer's attempts are recorded, once all have ended. */
export function checkOutcomes(machine: Machine, prints: readonly Print[]): void {
  for (const { attempt, startedAt, endedAt, outcome, stoppedAtEnd } of prints) {
    if (attempt === null) continue;
    const name = attempt.fileName;
    const run = machine.commandedRun(name);
    const isReleased = endedAt === startedAt;
    ensure(!isReleased || run === undefined, () => `double start: ${name} ran, but its job was queued again`);
    // A reprint that nobody saw begin can pass for the original.
    const runs = machine.printer.history.filter(({ file }) => file.name === name);
    ensure(
      isReleased ||
        runs.some((candidate) =>
          stoppedAtEnd ? hasMadeParts(candidate) : (candidate.state === 'done') === (outcome === 'done'),
        ),
      () => `${name} is recorded as ${outcome}, but was ${run?.state ?? 'never started'}`,
    );
  }
}
