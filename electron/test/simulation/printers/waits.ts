/** What keeps a free machine from its next print, and the check that Today tells of it. Times are the printers'. */
import type { AttentionItem } from '#shared/attention/item.ts';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { isAutomatic } from '#shared/domain/machines/confirmation.ts';
import { shutdownOf } from '#shared/domain/machines/power.ts';
import { waitingCopies } from '#shared/domain/jobs/schema.ts';
import type { LiveState } from '#shared/domain/model.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { Random } from '../../../cluster/raft/testing/random.ts';
import { ensure } from '../../../cluster/raft/testing/violation.ts';
import { ORDERS } from './catalogue.ts';
import type { Floor } from './disturbances.ts';
import type { Machine } from './machine.ts';

const MAX_SILENCE_MS = 60_000;
/** Today is slow to compute, so it is read only once a machine has stood still for this long. */
const READ_AFTER_MS = 20_000;
/** Whoever caused a hindrance comes back after this long, unless Today has called someone. */
const HINDRANCE_MS = 100_000;

/** What each hindrance makes a machine report. */
const HINDRANCES = {
  'warm bed': { temperatures: [{ heater: 'bed', actual: 30, target: 60 }] },
  'empty sensor': { emptyTools: [0] },
  prompt: { state: 'busy', busyWith: { kind: 'question', text: 'Unload filament?' } },
} satisfies Record<string, Partial<PrinterReport>>;
type Hindrance = keyof typeof HINDRANCES;

/** As named in a run's counts. */
export const WAIT_EVENTS = Object.keys(HINDRANCES).map((kind) => `${kind} on Today`);

export class Waits {
  readonly #floor: Floor;
  /** Its own, so that the other events of a seed change only once a hindrance has had an effect. */
  readonly #random: Random;
  /** By machine, when it was last working, excused or on Today. */
  readonly #accountedAt = new Map<Machine, number>();
  readonly #hindrances = new Map<Machine, Readonly<{ kind: Hindrance; until: number }>>();

  constructor(floor: Floor, seed: number) {
    this.#floor = floor;
    this.#random = new Random(seed);
  }

  isHindered(machine: Machine): boolean {
    return this.#hindrances.has(machine);
  }

  /** Now and then, hinders a machine that is about to get its next print. */
  hinder(machine: Machine, shop: LiveState): void {
    const { printer } = machine;
    const record = shop.printers.get(machine.id);
    const isDue = record?.state === 'ready' && isAutomatic(record) && printer.active === null;
    // A machine on a plug reports heaters of its own.
    if (!isDue || machine.isHot || machine.outlet || this.isHindered(machine)) return;
    // A heater that is on by the time of the confirmation is accepted, and hinders nothing.
    const isConfirmed = record.print !== null && record.connection?.consent?.due.length === 0;
    const odds = { 'warm bed': isConfirmed ? 8 : 0, 'empty sensor': 1, prompt: 1, nothing: 100 };
    const kind = this.#random.weighted<Hindrance | 'nothing'>(odds);
    if (kind === 'nothing') return;
    this.#hindrances.set(machine, { kind, until: printer.now + HINDRANCE_MS });
    machine.show(HINDRANCES[kind]);
    // It may cost a withdrawn start.
    machine.entries.add(-6);
    this.#floor.count(kind, machine.id);
  }

  /**
   * Call at each step.
   * @param view a workstation's records and its Today. Null while a workstation or the network is faulty.
   * @throws Violation
   */
  check(view: Readonly<{ shop: LiveState; today: () => readonly AttentionItem[] }> | null): void {
    let today: readonly AttentionItem[] | undefined;
    for (const machine of this.#floor.machines) {
      const { id, printer } = machine;
      if (printer.active || printer.now >= (this.#hindrances.get(machine)?.until ?? Infinity))
        this.#removeHindrance(machine);
      if (view === null || printer.active || !hasWork(machine, view.shop))
        this.#accountedAt.set(machine, printer.now);
      const silentMs = printer.now - (this.#accountedAt.get(machine) ?? printer.now);
      if (view === null || silentMs < READ_AFTER_MS) continue;
      today ??= view.today();
      const items = stoppingItems(today, id);
      const kind = this.#hindrances.get(machine)?.kind;
      ensure(
        items.length > 0 || silentMs <= MAX_SILENCE_MS,
        () =>
          `silent wait: ${id} has stood still for ${silentMs} ms (${kind ?? 'no hindrance'}). ${describe(machine, view.shop)}`,
      );
      if (items.length > 0) this.#accountedAt.set(machine, printer.now);
      if (kind === undefined || !items.some((item) => item.kind === 'waiting')) continue;
      this.#floor.count(`${kind} on Today`, id);
      this.#removeHindrance(machine);
    }
  }

  #removeHindrance(machine: Machine): void {
    if (this.#hindrances.delete(machine)) machine.show({});
  }
}

function describe({ id, address, printer }: Machine, { printers, prints }: LiveState): string {
  const { state, print, connection } = printers.get(id) ?? {};
  const attempt = prints.get(print)?.attempt?.state;
  return JSON.stringify({
    state,
    attempt,
    external: connection?.external,
    shutdown: connection?.plug?.shutdown,
    address,
    powered: printer.powered,
  });
}

/** A printer's items above `notice`, apart from questions about past prints, which explain no wait. */
export const stoppingItems = (today: readonly AttentionItem[], id: string): AttentionItem[] =>
  today.filter(
    ({ kind, subject, severity }) =>
      subject.type === 'printer' && subject.id === id && severity !== 'notice' && kind !== 'usage',
  );

/** Whether the shop wants the machine to start a waiting job by itself. What fits is judged by the machine and the file. */
function hasWork({ id, build, slots, printer, nozzleSettings }: Machine, shop: LiveState): boolean {
  const record = shop.printers.get(id);
  if (!record?.autoDispatch || settingsOf(shop).dispatchPaused) return false;
  // A start has been sent. If it was lost or ignored, only its timeout can show that.
  if (shop.prints.get(record.print)?.attempt?.state === 'starting') return false;
  // Waking a printer is the first step of a start, and has a time limit of its own.
  if (['switchingOff', 'switchingOn'].includes(shutdownOf(record)?.phase ?? '')) return false;
  return ORDERS.some(({ id, design, tools }) => {
    const job = shop.jobs.get(id);
    const fitsNozzles = tools.every((_, tool) =>
      [printer.nozzles[tool]?.diameterUm, nozzleSettings[tool]].every(
        (um) => (um ?? design.nozzleUm) === design.nozzleUm,
      ),
    );
    const fits = design.model === build.model && tools.length <= slots.length && fitsNozzles;
    return fits && job !== undefined && !job.held && waitingCopies(job) > 0;
  });
}
