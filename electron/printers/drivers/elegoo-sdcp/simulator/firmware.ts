/** The Centauri Carbon's stock firmware, after its published source and what clients have seen of it. */
import { createHash } from 'node:crypto';
import type { Run, SimulatedPrinter } from '../../../simulator/printer.ts';
import { type ServerOptions, storeUpload } from '../../../simulator/server.ts';
import type { Command, Piece, Start } from './requests.ts';

const TRAYS = 4;
const HISTORY_SIZE = 50;
const MAX_PIECE_BYTES = 1024 * 1024;
const STAGES = { preparing: 16, printing: 13, paused: 6, cancelled: 8, done: 9, failed: 14, interrupted: 0 };
const TASK_STATES: Partial<Record<Run['state'], number>> = { done: 1, failed: 2, cancelled: 3 };
const ACTIVITIES: Partial<Record<string, number>> = { calibrating: 5, homing: 9, filament: 10 };
const START_ACKS = { started: 0, ignored: 0, busy: 1, notReady: 1, fileMissing: 2 };

const md5 = (content: Buffer | string) => createHash('md5').update(content).digest('hex');
const seconds = (ms: number) => Math.floor(ms / 1000);

/** Tests may change these at any time. */
interface SdcpQuirks {
  /** How long the printer checks an uploaded file, on its own clock. */
  checkMs?: number;
  damagesUploads?: boolean;
  /** Puts its length before each frame. */
  prefixesFrames?: boolean;
  /** The camera is "not ready" until command 386. */
  cameraIsOff?: boolean;
  /** A command that gets no answer. */
  ignores?: number;
}

export class Firmware {
  readonly quirks: SdcpQuirks = {};
  /** The payload of each start command. */
  readonly starts: Start[] = [];
  readonly hasCanvas: boolean;
  /** 1 is the smooth side. */
  plate = 0;
  readonly #printer: SimulatedPrinter;
  readonly #options: ServerOptions;
  readonly #onError: (code: number) => void;
  #transfer: { uuid: string; content: Buffer } | null = null;
  #check: Readonly<{ name: string; content: Buffer; md5: string; until: number }> | null = null;

  /** A printer with several slots has a Canvas, as does one whose `changer` is `canvas`. */
  constructor(printer: SimulatedPrinter, options: ServerOptions, onError: (code: number) => void) {
    const { changer } = options;
    if (changer !== undefined && changer !== 'canvas') throw new Error(`Unknown changer: ${changer}`);
    this.hasCanvas = changer !== undefined || printer.slots.length > 1;
    while (this.hasCanvas && (printer.slots.length === 0 || printer.slots.length % TRAYS !== 0))
      printer.slots.push(null);
    this.#printer = printer;
    this.#options = options;
    this.#onError = onError;
  }

  /** What the answer to a search and the attributes have in common. */
  identification() {
    const { name, model = 'Centauri Carbon', identity } = this.#options;
    const FirmwareVersion = `${this.hasCanvas ? 'V1.4.49' : 'V1.1.46'} (simulated)`;
    const brand = { BrandName: 'ELEGOO', ProtocolVersion: 'V3.0.0' };
    return { Name: name, MachineName: model, ...brand, FirmwareVersion, MainboardID: identity };
  }

  attributes() {
    return {
      ...this.identification(),
      Capabilities: ['FILE_TRANSFER', 'PRINT_CONTROL', 'VIDEO_STREAM'],
      CameraStatus: Number(this.#options.camera !== undefined),
      RemainingMemory: this.#printer.freeBytes,
    };
  }

  status() {
    const { run, active, nozzle, bed, speed, light } = this.#printer;
    return {
      CurrentStatus: [this.#activity()],
      TimeLapseStatus: 0,
      PlatFormType: this.plate,
      ...(this.hasCanvas && { AmsConnectStatus: 1 }),
      TempOfHotbed: bed.actual,
      TempOfNozzle: nozzle.actual,
      TempOfBox: 23,
      TempTargetHotbed: bed.target,
      TempTargetNozzle: nozzle.target,
      TempTargetBox: 0,
      CurrenCoord: '202.00,264.50,24.59',
      CurrentFanSpeed: { ModelFan: 0, AuxiliaryFan: 0, BoxFan: 0 },
      ZOffset: 0,
      LightStatus: { SecondLight: Number(light), RgbLight: [0, 0, 0] },
      // An ending clears the name, the id and the progress, and leaves the rest.
      PrintInfo: {
        Status: this.#printer.halted ? STAGES.failed : run ? STAGES[run.state] : 0,
        CurrentLayer: run?.layer ?? 0,
        TotalLayer: run?.program.layers ?? 0,
        CurrentTicks: (run?.elapsedMs ?? 0) / 1000,
        TotalTicks: seconds(run?.file.durationMs ?? 0),
        Filename: active?.file.name.split('/').at(-1) ?? '',
        TaskId: active ? this.#idOf(active) : '',
        PrintSpeedPct: Math.round(speed * 100),
        Progress: Math.floor((active?.progress ?? 0) * 100),
      },
    };
  }

  /** Returns the answer's `Data`, or null if this version does not have the command. */
  execute(command: Command): object | null {
    const printer = this.#printer;
    const ack = (isDone: boolean) => ({ Ack: isDone ? 0 : 1 });
    switch (command.Cmd) {
      case 128:
        return { Ack: this.#start(command.Data) };
      case 129:
        return ack(printer.pause());
      case 130:
        return ack(printer.cancel());
      case 131:
        return ack(printer.resume());
      case 258: {
        const files = [...printer.files.values()];
        const FileList = files.map((file) => ({
          name: `/local/${file.name}`,
          type: 1,
          FileSize: file.sizeBytes,
        }));
        return { Ack: 0, FileList };
      }
      case 259: {
        const isLeft = (path: string) => printer.remove(path.slice('/local/'.length)) !== 'removed';
        const ErrData = command.Data.FileList.filter(isLeft);
        return { Ack: 0, ...(ErrData.length > 0 && { ErrData }) };
      }
      case 320:
        return { Ack: 0, HistoryData: this.#tasks().map(({ TaskId }) => TaskId) };
      case 321:
        return {
          Ack: 0,
          HistoryDetailList: this.#tasks().filter((task) => command.Data.Id.includes(task.TaskId)),
        };
      case 324:
        return this.hasCanvas ? { ...this.#canvas(), Ack: 0 } : null;
      case 386:
        this.quirks.cameraIsOff = command.Data.Enable === 0;
        return { Ack: this.#options.camera ? 0 : 2 };
      default:
        return ack(true);
    }
  }

  /** Returns the error code for a piece of an upload, or 0. */
  receive(name: string, bytes: Buffer, { Uuid, Offset, TotalSize, ...piece }: Piece): number {
    if (Offset === 0) this.#transfer = { uuid: Uuid, content: Buffer.alloc(0) };
    const transfer = this.#transfer;
    if (bytes.length > MAX_PIECE_BYTES || Offset + bytes.length > TotalSize) return -1;
    if (transfer?.uuid !== Uuid || transfer.content.length !== Offset) return -2;
    if (TotalSize > this.#printer.freeBytes || this.#printer.active?.file.name === name) return -3;
    transfer.content = Buffer.concat([transfer.content, bytes]);
    if (transfer.content.length < TotalSize) return 0;
    const content = this.quirks.damagesUploads ? transfer.content.subarray(1) : transfer.content;
    const until = this.#printer.now + (this.quirks.checkMs ?? 0);
    this.#check = { name, content, md5: piece['S-File-MD5'].toLowerCase(), until };
    this.#transfer = null;
    this.checkUpload();
    return 0;
  }

  /** Stores the last upload once its check is due, unless it is damaged. */
  checkUpload(): void {
    const check = this.#check;
    if (check === null || check.until > this.#printer.now) return;
    this.#check = null;
    if (md5(check.content) === check.md5) storeUpload(this.#printer, check.name, check.content);
    else this.#onError(1);
  }

  #activity(): number {
    const { active, task, halted } = this.#printer;
    if (active || halted) return 1;
    if (task) return ACTIVITIES[task.kind] ?? 7;
    return this.#check ? 8 : 0;
  }

  /** A tool that the map leaves out, or gives a tray that does not exist, prints from the first tray. */
  #start(start: Start): number {
    const printer = this.#printer;
    this.starts.push(start);
    if (this.#activity() === 0) {
      this.plate = start.PrintPlatformType;
      if (this.hasCanvas) printer.toolMap = printer.slots.map(() => 1);
      for (const { t, canvas_id, tray_id } of this.hasCanvas ? start.slot_map : []) {
        const slot = canvas_id * TRAYS + tray_id + 1;
        printer.toolMap[t] = tray_id < TRAYS && slot <= printer.slots.length ? slot : 1;
      }
    }
    return this.#check
      ? START_ACKS.busy
      : START_ACKS[printer.start(start.Filename.replace(/^\/local\//, ''))];
  }

  #idOf({ id, startedAt }: Run): string {
    const hex = md5(`${this.#options.identity} ${id} ${startedAt}`);
    return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  }

  /** A record stays open if the power fails. */
  #tasks() {
    return this.#printer.history
      .slice(-HISTORY_SIZE)
      .reverse()
      .map((run) => ({
        TaskId: this.#idOf(run),
        TaskName: `/local/${run.file.name}`,
        BeginTime: seconds(run.startedAt),
        EndTime: run.state in TASK_STATES ? seconds(run.endedAt ?? 0) : 0,
        TaskStatus: TASK_STATES[run.state] ?? 0,
        AlreadyPrintLayer: run.layer,
        ErrorStatusReason: 0,
      }));
  }

  /** An empty tray keeps its last filament. */
  #canvas() {
    const printer = this.#printer;
    const tray = (unit: number, tray_id: number) => {
      const slot = unit * TRAYS + tray_id + 1;
      const spool = printer.described(slot) ?? printer.lastSpool(slot);
      return {
        tray_id,
        brand: spool ? 'Generic' : '— — — —',
        filament_type: spool?.material ?? '?',
        filament_name: spool?.material ?? '— — —',
        filament_color: spool?.colourHex.toUpperCase() ?? '#FF2F30',
        status: Number(Boolean(printer.slots[slot - 1])),
      };
    };
    const active = (printer.feeding ?? 0) - 1;
    return {
      active_canvas_id: Math.max(0, Math.floor(active / TRAYS)),
      active_tray_id: active % TRAYS,
      auto_refill: Number(printer.usesBackups),
      canvas_list: Array.from({ length: Math.ceil(printer.slots.length / TRAYS) }, (_, canvas_id) => ({
        canvas_id,
        connected: 1,
        tray_list: Array.from({ length: TRAYS }, (_tray, index) => tray(canvas_id, index)),
      })),
    };
  }
}
