/**
 * What a printer says about one run. A status keeps the previous run's values until something overwrites them, and drops
 * some when a print stops, so each is taken only once it is known to be this run's, and then kept.
 */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { Ending } from './ending.ts';
import { NO_STAGE } from './machine.ts';
import { amount, isActive, isAtRest, isRunning, type Print } from './messages.ts';
import { commandedSlots, mappedSlots, traysOf } from './trays.ts';

/** How far a start time may be from what the progress implies, on top of half of that. */
const START_TOLERANCE_SECONDS = 1800;
const FOLLOWED = ['mc_percent', 'layer_num', 'total_layer_num', 's_obj'] as const;

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const plateIn = (path = '') => Number(/plate_(\d{1,3})\.gcode$/.exec(path)?.[1]) || null;
const given = (id: string | undefined) => (id && id !== '0' ? id : null);

/** An A1 or P1 has no id for a local print, unless the start command gave one. */
const idOf = (status: Print) =>
  given(status.task_id) ?? given(status.subtask_id) ?? given(status.gcode_start_time);

/** The X1 and H2 series name the unpacked plate as `gcode_file`, which is the same for any project. */
export const nameOf = ({ subtask_name, gcode_file = '' }: Print): string | null =>
  subtask_name || (/metadata\/plate_/i.test(gcode_file) ? null : baseName(gcode_file)) || null;

/** The printer's own screen sends a command without a name. */
export const mayHaveStarted = ({ subtask_name }: Print, name: string | null): boolean =>
  !subtask_name || name === null || subtask_name === name;

/** One run, followed through the printer's statuses. Times are monotonic ms. */
export class Run {
  readonly ending = new Ending();
  isCalibration = false;
  file: string | null = null;
  /** The `project_file` command that started the run, which the printer repeats to every client. */
  command: Print | null = null;
  /** The run's file and type, from its last active status or else its first. A P1 clears both at the end. */
  origin: Pick<Print, 'gcode_file' | 'print_type'> = {};
  readonly facts: Pick<
    PrinterReport,
    'runId' | 'progress' | 'elapsedSeconds' | 'layer' | 'layers' | 'plateIndex' | 'skipped' | 'toolSlots'
  > = {
    runId: null,
    progress: null,
    elapsedSeconds: null,
    layer: null,
    layers: null,
    plateIndex: null,
    skipped: [],
    toolSlots: [],
  };

  /** What the status said about the run before. */
  readonly #previous: Readonly<{ file: string | null; id: string | null; startTime?: string | undefined }>;
  /** The fields that still have the previous run's values, and those values. */
  readonly #leftOver = new Map<(typeof FOLLOWED)[number], string>();
  #id: string | null = null;
  #startTime: string | undefined;
  #startedAt: number | null = null;
  #fed: number | null = null;
  #mapping = '';
  #hasRun = false;
  #isOver = false;

  /** @param before the last status before it began, or the first of the connection if there is no `previous` run */
  constructor(previous: Run | null, before: Print) {
    this.#previous = {
      file: previous?.file ?? null,
      id: previous && previous.#id,
      startTime: previous ? previous.#startTime : undefined,
    };
    if (previous !== null) {
      for (const key of FOLLOWED) this.#leftOver.set(key, String(before[key]));
      this.facts.progress = 0;
      this.facts.layer = 0;
    } else if (isActive(before) && (!isRunning(before) || !NO_STAGE.includes(before.stg_cur ?? 0))) {
      // The run may still be heating or levelling. Only a pause proves otherwise.
      if (before.gcode_state !== 'PAUSE') this.#leftOver.set('layer_num', String(before.layer_num));
      if (!isRunning(before) || before.mc_percent === 100)
        this.#leftOver.set('mc_percent', String(before.mc_percent));
    }
  }

  /** Whether the run has got past its preparations. */
  get isUnderWay(): boolean {
    return (this.facts.layer ?? 0) > 0;
  }

  /**
   * Whether the run has begun and not ended. It stays true in an unknown state, as a P2S has while it switches to a
   * backup tray.
   */
  get isGoingOn(): boolean {
    return this.#hasRun && !this.#isOver;
  }

  /** @param name the name that the status gives */
  observe(status: Print, name: string | null, now: number, epochMs: number): void {
    const wasOver = this.#isOver;
    this.#isOver ||= isAtRest(status);
    // During a slow start, the next print's values appear while the state is still this one's ending.
    if (wasOver) return;
    const position = String([this.facts.progress, this.facts.layer]);
    for (const [key, value] of this.#leftOver) if (String(status[key]) !== value) this.#leftOver.delete(key);
    this.#readPosition(status);
    if (this.#isOver || !this.#lags(status, name)) {
      // A start can be accepted and then come to nothing.
      if (this.command !== null && !mayHaveStarted(this.command, name)) this.#forgetCommand();
      this.file ??= name ?? (baseName(this.command?.url?.split('?')[0] ?? '') || null);
    }
    this.#hasRun ||= isRunning(status);
    if (!this.#isOver || this.origin.gcode_file === undefined)
      this.origin = { gcode_file: status.gcode_file, print_type: status.print_type };

    if (isRunning(status) || this.#isOver) this.#readSetup(status);
    if (this.command !== null) this.#readCommand(this.command, status);
    if (isRunning(status)) this.#followBackup(status);
    if (isRunning(status)) this.#startedAt ??= this.#readStart(status, now, epochMs);
    // A clock alone must not cause a report.
    const hasMoved = this.#isOver || position !== String([this.facts.progress, this.facts.layer]);
    if (this.#startedAt !== null && (hasMoved || this.facts.elapsedSeconds === null))
      this.facts.elapsedSeconds = Math.round((now - this.#startedAt) / 1000);
  }

  /** The state can change a message before the name does (Bambuddy, issue 1204). */
  #lags(status: Print, name: string | null): boolean {
    if (name === null || name !== this.#previous.file || this.isUnderWay) return false;
    const commanded = this.command?.subtask_name;
    if (commanded) return commanded !== name;
    const named = /plate[ _](\d+)$/i.exec(name)?.[1];
    return named !== undefined && Number(named) !== (plateIn(status.gcode_file) ?? Number(named));
  }

  #readPosition(status: Print): void {
    const { facts } = this;
    const read = (key: 'mc_percent' | 'layer_num') => {
      const value = amount(status[key]);
      // Both can drop to 0 when a print is stopped.
      const isCurrent = isActive(status) ? isRunning(status) : value !== 0;
      return isCurrent && !this.#leftOver.has(key) ? value : null;
    };
    const percent = read('mc_percent');
    if (percent !== null) facts.progress = Math.min(1, percent / 100);
    facts.layer = read('layer_num') ?? facts.layer;
    // These two fields may rightly be the same as in the last run.
    if (this.isUnderWay || status.gcode_state === 'FINISH')
      for (const key of ['total_layer_num', 's_obj'] as const) this.#leftOver.delete(key);
    if (!this.#leftOver.has('total_layer_num')) facts.layers = amount(status.total_layer_num) || facts.layers;
    if (!this.#leftOver.has('s_obj') && status.s_obj?.length) facts.skipped = status.s_obj.map(String);
    if (status.gcode_state === 'FINISH') facts.layer = facts.layers ?? (facts.layer || null);
  }

  #readSetup(status: Print): void {
    const { facts } = this;
    // An id that the last run also had cannot identify this one.
    if (facts.runId === null) this.#id = idOf(status);
    if (this.#id !== this.#previous.id) facts.runId = this.#id;
    this.#startTime = status.gcode_start_time;
    if (this.#isOver && facts.plateIndex !== null) return;
    facts.plateIndex = plateIn(status.gcode_file) ?? (status.plate_idx || facts.plateIndex);
    if (status.mapping === undefined || String(status.mapping) === this.#mapping) return;
    const slots = mappedSlots(status, status.mapping);
    if (slots.length > 0) {
      this.#mapping = String(status.mapping);
      facts.toolSlots = slots;
    }
  }

  #forgetCommand(): void {
    this.command = null;
    this.#mapping = '';
    this.facts.plateIndex = null;
    this.facts.toolSlots = [];
  }

  #readCommand(command: Print, status: Print): void {
    const { facts } = this;
    facts.plateIndex = plateIn(command.param) ?? facts.plateIndex;
    if (facts.toolSlots.length === 0) facts.toolSlots = commandedSlots(status, command);
  }

  /** When a tray runs out, the AMS can go on from one that the mapping does not name. */
  #followBackup(status: Print): void {
    const { facts } = this;
    const trays = traysOf(status);
    const slot = trays.find(({ feeding }) => feeding)?.slot;
    if (slot === undefined || slot === this.#fed) return;
    const emptied = trays.find((tray) => tray.slot === this.#fed && tray.loaded === false)?.slot;
    if (emptied !== undefined && !facts.toolSlots.includes(slot))
      facts.toolSlots = facts.toolSlots.map((toolSlot) => (toolSlot === emptied ? slot : toolSlot));
    this.#fed = slot;
  }

  /**
   * Only older X1 firmware gives a start time. The printer does not say what time it is now, and either clock may be
   * wrong, so the time is believed only if it fits the progress.
   */
  #readStart(status: Print, now: number, epochMs: number): number | null {
    const { progress } = this.facts;
    const remaining = amount(status.mc_remaining_time, 60);
    if (!given(this.#startTime) || this.#startTime === this.#previous.startTime) return null;
    if (progress === null || progress === 1 || remaining === null) return null;
    const age = epochMs / 1000 - Number(this.#startTime);
    const implied = (remaining * progress) / (1 - progress);
    return age >= 0 && Math.abs(age - implied) <= implied / 2 + START_TOLERANCE_SECONDS
      ? now - age * 1000
      : null;
  }
}
