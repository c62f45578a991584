/** The shop as preflight sees it. It caches what the queue would otherwise work out for every job and printer. */
import { Allocation, type Inventory } from '../jobs/allocation.ts';
import { inventoryOf } from '../jobs/reservations.ts';
import { bestFor, chooseVariant, type Variant, variantsOf } from '../jobs/variants.ts';
import type { Job, Printer } from '../model.ts';
import { type Library, libraryOf } from '../parts/plates.ts';
import { type Machine, type TrayFacts, UNKNOWN_MACHINE } from '../machines/schema.ts';
import { emptyToolsOf, type MachineStatus, reportedMachine } from '../machines/status.ts';
import { type SlotState, slotStates } from '../machines/slot-states.ts';
import { SpoolFinder } from './spool-finder.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { statusBlockers, unsettledTrays } from './availability.ts';
import type { Blocker } from './schema.ts';
import { compatibilityBlockers, profileKey } from './compatibility.ts';
import { type Requirements, requirementsOf } from './requirements.ts';

export type Records = Inventory & Library;
export type Statuses = Pick<ReadonlyMap<Id, MachineStatus>, 'get'>;

export type PrinterFacts = Readonly<{
  /** The nozzles and trays that the printer reports now, or else those that its owner last committed. */
  machine: Machine;
  slots: readonly SlotState[];
  /** A key that is equal for printers that suit the same plates. */
  profile: string;
  /** The blockers from the printer's live status. Empty if the live statuses are not known. */
  statusBlockers: readonly Blocker[];
  unsettled: readonly TrayFacts[];
  emptyTools: readonly number[];
}>;

export type Compatibility = Readonly<{ requirements: Requirements; blockers: readonly Blocker[] }>;

export class ShopFacts {
  readonly finder: SpoolFinder;
  readonly records: Records;
  readonly #statuses: Statuses | undefined;
  readonly #printers = new Map<Printer, PrinterFacts>();
  #allocation: Allocation | null = null;
  readonly #variants = new Map<Job, readonly Variant[]>();
  readonly #compatibility = new Map<Job, Map<string, Compatibility>>();

  /**
   * @param records must not change while the facts are in use
   * @param statuses omitted by `apply`, which knows only what was committed
   */
  constructor(records: Records, statuses?: Statuses) {
    this.records = records;
    this.#statuses = statuses;
    this.finder = new SpoolFinder(records);
  }

  /** Computed on first use, since jobs with assigned spools do not need it. */
  get allocation(): Allocation {
    return (this.#allocation ??= new Allocation(this.records));
  }

  about(printer: Printer): PrinterFacts {
    let facts = this.#printers.get(printer);
    if (facts === undefined) {
      const status = this.#statuses?.get(printer.id);
      const { connection } = printer;
      const machine = connection ? (reportedMachine(status) ?? connection.machine) : UNKNOWN_MACHINE;
      facts = {
        machine,
        slots: slotStates(printer, machine, (id) => this.finder.get(id)),
        profile: profileKey(printer, machine),
        statusBlockers: this.#statuses ? statusBlockers(printer, status) : [],
        unsettled: unsettledTrays(machine, connection?.machine ?? machine),
        emptyTools: emptyToolsOf(status),
      };
      this.#printers.set(printer, facts);
    }
    return facts;
  }

  variants(job: Job): readonly Variant[] {
    const variants = this.#variants.get(job) ?? variantsOf(this.records, job);
    this.#variants.set(job, variants);
    return variants;
  }

  /** @param variant the plate to check, if not the one that the job's next copy would use */
  compatibility(job: Job, printer: Printer, variant?: Variant): Compatibility {
    const { machine, profile } = this.about(printer);
    const compute = (chosen: Variant) => {
      const file = this.records.files.get(chosen.fileId ?? '');
      const requirements = requirementsOf(chosen, file, printer, machine);
      return {
        requirements,
        blockers: compatibilityBlockers(requirements, job, printer, machine, this.variants(job)),
      };
    };
    if (variant !== undefined) return compute(variant);
    const byProfile = this.#compatibility.get(job) ?? new Map<string, Compatibility>();
    const found = byProfile.get(profile) ?? compute(chooseVariant(job, bestFor(this.variants(job), printer)));
    this.#compatibility.set(job, byProfile.set(profile, found));
    return found;
  }
}

export const factsIn = (draft: Draft): ShopFacts =>
  new ShopFacts({ ...inventoryOf(draft), ...libraryOf(draft) });
