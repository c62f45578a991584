/** A machine's means of clearing its own plate. It goes by the bytes that the machine has, and never by the records. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { ensure } from '../../../cluster/raft/testing/violation.ts';
import type { Run, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { unpackGcode } from '../../../printers/simulator/unpack.ts';
import { EJECT } from './catalogue.ts';

/** The part of `Machine` that it works with. */
type Machine = {
  readonly id: string;
  readonly build: Readonly<{ kind: string }>;
  readonly printer: SimulatedPrinter;
  readonly panelRuns: ReadonlySet<number>;
  readonly vouchedAt: number;
  parts: Run[];
};

const MAX_HEIGHT_MM = 50;
const MAX_CYCLES = 3;
const CLEARANCE_MM = 5;
const SNIPPET = `${EJECT} LIFT={max_layer_z + ${CLEARANCE_MM}}`;
/** For printers that report a position in the file. It would spoil a booking that took it for part of the print. */
const LONG_SNIPPET = `; ${'-'.repeat(1_500)}\n${SNIPPET}`;

/** What the printers that have opted in are set to. `twin-1` is started by hand. The others ignore `EJECT`. */
const SETTINGS: Readonly<Record<string, Readonly<{ ejectSnippet?: string; stackSize?: number }>>> = {
  tools: { ejectSnippet: LONG_SNIPPET },
  'octo-1': { ejectSnippet: LONG_SNIPPET },
  'prusa-0': { stackSize: 3 },
  'octo-0': {},
  'twin-1': { ejectSnippet: LONG_SNIPPET },
  'bambu-0': { ejectSnippet: SNIPPET, stackSize: 4 },
};

/** Where things fail, the firmware of a printer with a console does not know `EJECT` in one run of so many. */
const RUNS_PER_COMPLAINT = 4;

/** As named in a run's counts. */
export const EJECTION_EVENTS = ['start after a snippet', 'start after a marked file', 'printer.refill'];

/** Runs the file up to its end, or to where a Bambu Lab printer stops reading. */
function interpret({ file, plate }: Run) {
  const gcode = (file.content && unpackGcode(file.content, plate ?? undefined))?.toString() ?? '';
  const found = { heightMm: 0, ejections: 0, liftMm: null as number | null };
  let z = 0;
  for (const line of gcode.split('\n')) {
    if (line.startsWith('; EXECUTABLE_BLOCK_END')) break;
    z = Number(/^G1 Z(\S+)/.exec(line)?.[1] ?? z);
    if (/^G1 X.* E/.test(line)) found.heightMm = Math.max(found.heightMm, z);
    if (!line.startsWith(EJECT)) continue;
    found.ejections += 1;
    found.liftMm = line.includes('LIFT=') ? Number(line.split('LIFT=')[1]) : null;
  }
  return found;
}

export class Ejector {
  /** The fields of its printer's record. */
  readonly settings;
  hasFaults = false;
  maxCycles = MAX_CYCLES;
  readonly #machine: Machine;
  /** The runs whose ejection did nothing but complain. */
  readonly #complained = new Set<Run>();
  /** The spare plates. Infinity without a plate changer. */
  #stack: number;
  #refilledAt = 0;

  constructor(machine: Machine) {
    const own = SETTINGS[machine.id];
    this.settings = own && {
      ...own,
      selfClearing: true,
      clears: 'plate' as const,
      maxEjectHeightMm: MAX_HEIGHT_MM,
      maxCycles: MAX_CYCLES,
    };
    this.#machine = machine;
    this.#stack = own?.stackSize === undefined ? Infinity : 0;
    const { printer } = machine;
    printer.subscribe((event) => event === 'ended' && printer.run && own && this.#end(printer.run));
  }

  refill(): void {
    this.#refilledAt = this.#machine.printer.now;
    this.#stack = this.settings?.stackSize ?? Infinity;
  }

  /** What the console has said in the latest run. Every run has a harmless complaint, which must stop nothing. */
  get complaints(): PrinterReport['complaints'] {
    const { run } = this.#machine.printer;
    if (!this.#hasConsole || run === null) return null;
    const commands = this.#complained.has(run) ? ['M205', EJECT] : ['M205'];
    return commands.map((command) => ({ text: `Unknown command:"${command}"`, command, byte: null }));
  }

  get #hasConsole(): boolean {
    return ['moonraker', 'octoprint'].includes(this.#machine.build.kind);
  }

  /** A file ejects its part whoever has started it. A person who prints from the panel replaces the plate that it takes. */
  #end(run: Run): void {
    const machine = this.#machine;
    const { heightMm, ejections } = interpret(run);
    if (ejections === 0) return;
    // Without a spare plate, it leaves a bare bed, which is as bad as a part. After a failure, a person takes a spare one.
    const hasPlate = this.#stack > 0;
    if (!machine.panelRuns.has(run.id)) this.#stack = Math.max(0, this.#stack - 1);
    if (this.hasFaults && this.#hasConsole && run.id % RUNS_PER_COMPLAINT === 0) this.#complained.add(run);
    else if (hasPlate && run.state === 'done' && heightMm <= MAX_HEIGHT_MM)
      machine.parts = machine.parts.filter((part) => part !== run);
  }

  /**
   * Call when PrintRaft has just started `run`. `StartChecker` looks at what is on the plate.
   * @param lapsedAt the machine's, when the file was uploaded
   * @param isShown whether all that changed in a run was reported
   * @returns the event to count, if an ejection permitted it
   * @throws Violation
   */
  judge(run: Run, isAutomatic: boolean, lapsedAt: number, isShown: (run: Run) => boolean): string[] {
    const { id, printer, panelRuns, vouchedAt } = this.#machine;
    const wrong = (what: string) => () => `${what}: ${run.file.name} was started on ${id}`;
    const { heightMm, ejections, liftMm } = interpret(run);
    ensure(ejections <= 1, wrong('ejects twice'));
    ensure(
      liftMm === null || (this.settings !== undefined && liftMm === heightMm + CLEARANCE_MM),
      wrong('wrong snippet'),
    );
    ensure(ejections === 0 || !this.settings || heightMm <= MAX_HEIGHT_MM, wrong('too tall to eject'));
    const unattended = printer.history.filter(
      (earlierRun) =>
        earlierRun !== run && !panelRuns.has(earlierRun.id) && (earlierRun.endedAt ?? Infinity) > vouchedAt,
    );
    const last = unattended.at(-1);
    if (!isAutomatic || last === undefined) return [];
    ensure(last.state === 'done', wrong(`no person after a print that was ${last.state}`));
    // The console then tells only of the reprint, for which a person was at the printer.
    const isReplaced = printer.history[last.id]?.file.name === last.file.name;
    ensure(!this.#complained.has(last) || isReplaced, wrong('no person after a complaint'));
    ensure(last.skipped.size === 0 || !isShown(last), wrong('no person after a skipped object'));
    ensure(lapsedAt <= (last.endedAt ?? 0), wrong('no person after an unseen ending'));
    ensure(
      unattended.filter(({ startedAt }) => startedAt > Math.max(vouchedAt, this.#refilledAt)).length <=
        this.maxCycles,
      wrong('too many cycles'),
    );
    return [interpret(last).liftMm === null ? 'start after a marked file' : 'start after a snippet'];
  }
}
