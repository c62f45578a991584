/** A FlashForge printer's firmware, without its network. */
import type { PrinterFault } from '#shared/contract/printer-status.ts';
import type { Run, SimulatedPrinter, StartResult } from '../../../simulator/printer.ts';
import type { ServerOptions } from '../../../simulator/server.ts';
import type { Command, Job } from './requests.ts';

export type FirmwareOptions = Pick<ServerOptions, 'name' | 'model' | 'changer'> &
  Readonly<{
    /** Such as `2.7.9`. */
    version?: string;
    /** Which of a file's two slot maps an AD5X follows. Sources disagree, so a client has to work with either. */
    mapsAt?: 'upload' | 'start';
  }>;

const PRODUCTS = new Map([
  ['Adventurer 5M', 0x23],
  ['Adventurer 5M Pro', 0x24],
  ['AD5X', 0x26],
  ['Creator 5', 0x28],
]);
const STATION_SLOTS = [1, 2, 3, 4];
const ERROR_CODES: Partial<Record<PrinterFault['kind'], string>> = {
  runout: 'E0018',
  filament: 'E0100',
  attention: 'E0100',
  temperature: 'E0007',
  firmware: 'E0011',
  emergencyStop: 'E0011',
};
const RUN_STATES: Readonly<Record<Run['state'], string>> = {
  preparing: 'heating',
  printing: 'printing',
  paused: 'pause',
  done: 'completed',
  cancelled: 'cancel',
  failed: 'cancel',
  interrupted: 'ready',
};

export class Firmware {
  readonly model: string;
  readonly pid: number;
  readonly version: string;
  /** False while an AD5X's material station is unplugged. Slot 1 is then its spool holder. */
  hasStation: boolean;
  /** How long the screen takes to close a result, on the printer's clock. */
  dismissMs = 0;
  /** The settings of each print that a client has started. */
  readonly jobs: Job[] = [];
  readonly #printer: SimulatedPrinter;
  readonly #options: FirmwareOptions;
  readonly #uploads = new Map<string, Job>();
  #dismissed: Readonly<{ run: Run; at: number }> | null = null;

  /** Without a `model`, it is an AD5X if it has a changer or several slots, and otherwise an Adventurer 5M Pro. */
  constructor(printer: SimulatedPrinter, options: FirmwareOptions) {
    const { changer = printer.slots.length > 1 ? 'station' : 'none' } = options;
    this.model = options.model ?? (changer === 'none' ? 'Adventurer 5M Pro' : 'AD5X');
    const pid = PRODUCTS.get(this.model);
    if (pid === undefined) throw new Error(`The model must be one of: ${[...PRODUCTS.keys()].join(', ')}.`);
    this.pid = pid;
    this.version = options.version ?? (this.model === 'AD5X' ? '1.1.7' : '3.2.7');
    this.hasStation = this.model === 'AD5X' && options.changer !== 'none';
    this.#printer = printer;
    this.#options = options;
    const slots = this.hasStation ? STATION_SLOTS.length : Number(this.model === 'AD5X');
    while (printer.slots.length < slots) printer.slots.push(null);
  }

  /** Whether it predates the fields for a material station. */
  get isOld(): boolean {
    return this.model.startsWith('Adventurer') && /^(2\.|3\.0\.|3\.1\.[0-2]$)/.test(this.version);
  }

  /** The print that the screen shows: the current one, or a result that nobody has dismissed. */
  get #shown(): Run | null {
    const { run, now } = this.#printer;
    return run === this.#dismissed?.run && now >= this.#dismissed.at ? null : run;
  }

  get status(): string {
    const { halted, task } = this.#printer;
    if (halted) return 'error';
    if (this.#shown !== null && (task === null || this.#shown.endedAt === null))
      return RUN_STATES[this.#shown.state];
    if (task === null) return 'ready';
    return task.kind === 'calibrating' ? 'calibrate_doing' : task.kind === 'heating' ? 'heating' : 'busy';
  }

  uploaded(name: string, job: Job): void {
    this.#uploads.set(name, job);
  }

  start(name: string, job: Job): StartResult {
    const printer = this.#printer;
    if (this.#shown !== null) {
      printer.starts.push({ name, result: 'busy' });
      return 'busy';
    }
    const mapped = this.#options.mapsAt === 'upload' ? this.#uploads.get(name) : job;
    // Without a map, it prints whatever is in the nozzle.
    printer.toolMap = STATION_SLOTS.map((_, tool) => {
      const slot = mapped?.materialMappings.find(({ toolId }) => toolId === tool)?.slotId;
      return this.hasStation ? (slot ?? printer.feeding ?? 1) : 1;
    });
    const result = printer.start(name);
    if (result === 'started') this.jobs.push(job);
    return result;
  }

  /** The firmware confirms a command whether or not it applies. */
  execute({ cmd, args }: Command): void {
    const printer = this.#printer;
    if (cmd === 'stateCtrl_cmd') this.dismiss();
    else if (cmd === 'lightControl_cmd') printer.setLight(args.status === 'open');
    else if (cmd === 'msConfig_cmd')
      printer.describe(args.slot, { material: args.mt, colourHex: args.rgb.toLowerCase() });
    else if (args.action === 'pause') printer.pause();
    else if (args.action === 'continue') printer.resume();
    else printer.cancel();
  }

  /** Closes a result, as a person at the screen also can. The printer then forgets the print. */
  dismiss(): void {
    const { run, active, halted, now } = this.#printer;
    if (run !== null && active === null && !halted) this.#dismissed = { run, at: now + this.dismissMs };
  }

  /** The answer to `/detail`, without the network's part. */
  detail() {
    const printer = this.#printer;
    const { nozzle, bed, halted, fault } = printer;
    const run = this.#shown;
    const hasFault = fault !== null && (halted || run !== null);
    const code = /^E\d{4}$/.test(fault?.code ?? '') ? fault?.code : ERROR_CODES[fault?.kind ?? 'other'];
    const pausedCode = run?.state === 'paused' ? 'E0100' : 'E0001';
    return {
      name: this.#options.name,
      // The Adventurer 5M sends hexadecimal digits.
      pid: this.model.startsWith('Adventurer') ? this.pid.toString(16).padStart(4, '0') : this.pid,
      ...(this.model === 'Creator 5' && { model: this.model }),
      firmwareVersion: `${this.version}-simulated`,
      measure: '220X220X220',
      nozzleCnt: 1,
      nozzleModel: `${(printer.nozzles[0]?.diameterUm ?? 400) / 1000}mm`,
      status: this.status,
      errorCode: hasFault ? (code ?? pausedCode) : '',
      printFileName: run?.file.name ?? '',
      printProgress: run ? Math.round((run.byte / run.file.sizeBytes) * 1e5) / 1e5 : 0,
      printLayer: run?.layer ?? 0,
      targetPrintLayer: run?.program.layers ?? 0,
      printDuration: Math.round((run?.elapsedMs ?? 0) / 1000),
      estimatedTime: run ? Math.round((run.file.durationMs - run.elapsedMs) / 1000) : 0,
      printSpeedAdjust: printer.speed * 100,
      rightTemp: nozzle.actual,
      rightTargetTemp: nozzle.target,
      platTemp: bed.actual,
      platTargetTemp: bed.target,
      chamberTemp: 0,
      chamberTargetTemp: 0,
      lightStatus: printer.light ? 'open' : 'close',
      remainingDiskSpace: printer.freeBytes / 1024 ** 3,
      ...(this.model === 'AD5X' && this.#feeders()),
    };
  }

  /** The station's slots are listed even without it, and an empty one keeps its last description. */
  #feeders() {
    const printer = this.#printer;
    const describe = (slot: number) => {
      const spool = printer.described(slot) ?? printer.lastSpool(slot);
      return { materialName: spool?.material ?? '', materialColor: spool?.colourHex.toUpperCase() ?? '' };
    };
    const isLoading = printer.task?.kind === 'filament';
    const state = { stateAction: Number(isLoading), stateStep: isLoading ? 2 : 0 };
    return {
      hasMatlStation: this.hasStation,
      hasRightFilament: this.hasStation ? printer.feeding !== null : Boolean(printer.slots[0]),
      matlStationInfo: {
        ...state,
        slotCnt: STATION_SLOTS.length,
        currentSlot: printer.feeding ?? 0,
        currentLoadSlot: 0,
        slotInfos: STATION_SLOTS.map((slotId) => ({
          slotId,
          hasFilament: this.hasStation && Boolean(printer.slots[slotId - 1]),
          ...describe(slotId),
        })),
      },
      indepMatlInfo: { ...state, ...describe(1) },
    };
  }
}
