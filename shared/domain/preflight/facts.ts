/** The shop as preflight sees it. It caches what the queue would otherwise work out for every job and printer. */
import { distinct, lowestBy, sumBy } from '../../lib/arrays.ts';
import { getOrAdd } from '../../lib/maps.ts';
import { Allocation, type Inventory, keepsSpools } from '../jobs/allocation.ts';
import { inventoryOf } from '../jobs/reservations.ts';
import { bestFor, chooseJobPlate, type JobPlate, jobPlatesOfView } from '../jobs/plates.ts';
import type { Job, JobView, Printer } from '../model.ts';
import { type Library, libraryOf } from '../parts/plates.ts';
import { type Machine, type TrayFacts, UNKNOWN_MACHINE } from '../machines/schema.ts';
import { emptyToolsOf, type MachineStatus, reportedMachine } from '../machines/status.ts';
import { fitsModel } from '../machines/sliced-for.ts';
import { type SlotState, slotStates } from '../machines/slot-states.ts';
import { viewJob } from '../jobs/figures.ts';
import { SpoolFinder } from './spool-finder.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { statusBlockers, unsettledTrays } from './availability.ts';
import { severityOf } from './blockers.ts';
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
  readonly keepsSpools: boolean;
  readonly #statuses: Statuses | undefined;
  readonly #printers = new Map<Printer, PrinterFacts>();
  #allocation: Allocation | null = null;
  readonly #checkers = new Map<Job, JobFacts>();

  /**
   * @param records must not change while the facts are in use
   * @param statuses the live statuses. `apply` omits them, since it knows only the records.
   */
  constructor(records: Records, statuses?: Statuses) {
    this.records = records;
    this.#statuses = statuses;
    this.keepsSpools = keepsSpools(records);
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

  /** Like `viewJob`, without looking up the job's part and file again. */
  view(job: Job): JobView {
    return this.#checkerOf(job).view;
  }

  /** The job's plates that suit the printer best. `chooseJobPlate` picks one of them. */
  choices(job: Job, printer: Printer): readonly JobPlate[] {
    const { machine, profile } = this.about(printer);
    const checker = this.#checkerOf(job);
    return getOrAdd(checker.choicesByProfile, profile, () => checker.choices(printer, machine));
  }

  /**
   * What a job needs on a printer, and why it may not fit.
   * @param jobPlate the plate to check, if not the one that the job's next copy would use
   */
  compatibility(job: Job, printer: Printer, jobPlate?: JobPlate): Compatibility {
    const { machine, profile } = this.about(printer);
    const checker = this.#checkerOf(job);
    if (jobPlate !== undefined) return checker.check(jobPlate, printer, machine);
    return getOrAdd(checker.nextByProfile, profile, () =>
      checker.check(chooseJobPlate(checker.view, this.choices(job, printer)), printer, machine),
    );
  }

  #checkerOf(job: Job): JobFacts {
    return getOrAdd(this.#checkers, job, () => {
      const { view, check, choices } = plateChecker(this.records, job);
      return { view, check, choices, choicesByProfile: new Map(), nextByProfile: new Map() };
    });
  }
}

/**
 * How much each severity counts against a plate. A severity counts once, however many blockers have it, and
 * no plate scores worse than one with a hard blocker.
 */
const PENALTIES = { manual: 1, soft: 2, hard: 4 };

const penaltyOf = ({ blockers }: Compatibility) =>
  Math.min(
    PENALTIES.hard,
    sumBy(distinct(blockers.map(severityOf)), (severity) => PENALTIES[severity]),
  );

type JobFacts = ReturnType<typeof plateChecker> &
  Readonly<{ choicesByProfile: Map<string, readonly JobPlate[]>; nextByProfile: Map<string, Compatibility> }>;

function plateChecker(library: Library, job: Job) {
  const view = viewJob(library, job);
  const jobPlates = jobPlatesOfView(library, view);
  function check(jobPlate: JobPlate, printer: Printer, machine: Machine): Compatibility {
    const requirements = requirementsOf(jobPlate, library.files.get(jobPlate.fileId), printer, machine);
    return { requirements, blockers: compatibilityBlockers(requirements, job, printer, machine, jobPlates) };
  }
  /**
   * Among the plates that fit the model, the fewest blockers win before the closest model does, so that an
   * unusable plate never hides a usable one.
   */
  function choices(printer: Printer, machine: Machine): readonly JobPlate[] {
    const forModel = lowestBy(jobPlates, ({ printerModel }) => Number(!fitsModel(printerModel, printer)));
    const usable = lowestBy(forModel, (jobPlate) => penaltyOf(check(jobPlate, printer, machine)));
    return bestFor(usable, printer);
  }
  return { view, check, choices };
}

/** The plate that the job's next copy would use on the printer, as far as the records tell. */
export const jobPlateFor = (library: Library, job: Job, printer: Printer): JobPlate =>
  chooseJobPlate(
    viewJob(library, job),
    plateChecker(library, job).choices(printer, printer.connection?.machine ?? UNKNOWN_MACHINE),
  );

export const factsIn = (draft: Draft): ShopFacts =>
  new ShopFacts({ ...inventoryOf(draft), ...libraryOf(draft) });
