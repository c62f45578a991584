/** The interface of all printer drivers. A driver speaks one protocol and knows nothing of Raft, jobs or spools. */
import type { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import type { ControlAction, ControlParams } from '#shared/contract/controls.ts';
import type { PlateLayout } from '#shared/contract/printer-control.ts';
import type { PrinterFault, PrinterInfo, PrinterReport } from '#shared/contract/printer-status.ts';
import type { KnownCommands } from '#shared/domain/ejection/schema.ts';
import type { FileMetadata, PlateFilament } from '#shared/domain/files/schema.ts';
import type { PrinterProblemCode, ReplacedMap } from '#shared/domain/printers/connection-schema.ts';
import type { StartChoices } from '#shared/drivers/start-options.ts';
import type { Reception } from './reception.ts';
import type { OnTraffic, Traffic } from './traffic.ts';

/** The only error that drivers reject with. `detail` is the printer's own text, and never contains the secret. */
export class DriverError extends Error {
  override readonly name = 'DriverError';
  readonly code: PrinterProblemCode;
  readonly detail: string;

  constructor(code: PrinterProblemCode, detail = '', options?: ErrorOptions) {
    super(detail === '' ? code : `${code}: ${detail}`, options);
    this.code = code;
    this.detail = detail;
  }
}

/** The errors of `Driver.start` that mean that the print did not begin. */
export const START_REFUSALS: readonly PrinterProblemCode[] = [
  'busy',
  'notReady',
  'switchedOff',
  'fileMissing',
  'trayMissing',
  'hotendMissing',
  'wrongKey',
  'refused',
];

export type ConnectOptions = Readonly<{
  /** The printer's address, normalised according to the manifest's `address`. */
  url: string;
  /** The API key, password or access code. Empty if there is none. */
  secret: string;
  /** If set, a printer with another identity is refused with `identityChanged`. */
  identity: string | null;
  /** If set, any other certificate is refused before the secret is sent. */
  fingerprint: string | null;
  /** Refuses every address except loopback, after name resolution. */
  loopbackOnly: boolean;
  /** Aborting closes the connection and rejects all pending calls. */
  signal: AbortSignal;
  /** Receives complete reports only: the first before `connect` resolves, and then each change. */
  onReport: (report: PrinterReport) => void;
  /**
   * Called whenever the printer is heard from. A driver asks often enough for that to happen at least every 2 s,
   * because a printer that is silent for about 4 s is shown as stale, and may get another owner.
   */
  onAlive: () => void;
  /** Called once if an established connection breaks, or falls silent outside an upload. The caller reconnects. */
  onLost: (error: DriverError) => void;
  /** Receives everything that is sent and received, except file contents. `HttpClient` and `tapSocket` call it. */
  onTraffic?: OnTraffic | undefined;
  /** Set by `withLifetime`, and shared by the parts of a driver. `HttpClient` and `Poller` use it. */
  reception?: Reception;
  /** Overrides how often a polled printer is read, and how long an answer may take. */
  pollMs?: number;
  timeoutMs?: number;
}>;

export type Upload = Readonly<{
  /** ASCII letters, digits, `-` and `_`, and the format's extension. Reports return it unchanged as `file`. */
  name: string;
  format: FileMetadata['format'];
  sizeBytes: number;
  /**
   * The tools' slots, as in `StartRequest`, for a printer that stores them with the file. Its driver must refuse a
   * start with other slots.
   */
  trays?: StartRequest['trays'];
  /** Opens the content. It may be called again, for example after an authentication challenge. */
  open: () => Promise<Readable>;
  onProgress: (sentBytes: number) => void;
  signal: AbortSignal;
}>;

export type StartRequest = Readonly<{
  name: string;
  plateIndex: number;
  /** The tray for each tool that the plate uses. Empty unless the report's `toolMapping` is `mapped`. */
  trays: readonly Readonly<{ tool: number; slot: number }>[];
  /** What the plate says about each tool that it uses, for a printer that has to be told which hotends to take. */
  filaments?: readonly Pick<PlateFilament, 'tool' | 'colourHex' | 'nozzleUm' | 'side' | 'hotend'>[];
  /** The shop's overrides of the manifest's start options. `resolveStartOptions` adds the model's defaults. */
  options?: StartChoices;
  /**
   * Throws a `DriverError` if the start has become too old to send, as after a freeze. A driver that may lack `remove`
   * calls it as the last thing before it writes the start command, with nothing awaited in between.
   */
  ensureInTime?: () => void;
}>;

/** `material` is a family, such as `PLA-CF`. Null means that the value is not known. */
export type TraySetting = Readonly<{
  slot: number;
  material: string;
  colourHex: string | null;
  nozzleC: number | null;
}>;

export type PastRun = Readonly<{
  outcome: NonNullable<PrinterReport['outcome']>;
  filamentUsedMm: number | null;
  /** The printer's reason for a failure. */
  fault?: string;
}>;

/** One run in a printer's history. Null means that the printer does not remember it. */
export type HistoryEntry = Readonly<{
  /** The same values as in the reports of that run. */
  file: string;
  runId: string | null;
  /** Identifies the entry among all of this printer's, and never changes. */
  key: string;
  /** `interrupted` means that the run began and its ending is not known, as after a power cut. */
  outcome: NonNullable<PrinterReport['outcome']> | 'interrupted';
  /**
   * How long ago the run ended, by the printer's own clock. If it was `interrupted`, how long ago it was last known to
   * run.
   */
  endedAgoMs: number | null;
  /** The time from the run's start to its end, including any pauses. */
  durationSeconds: number | null;
  /** As in `PrinterReport`. */
  filamentUsedMm: number | null;
  fault?: string;
  /** For a printer that lists only the last run of each file: how often the file has been finished, up to this run. */
  successes?: number;
}>;

/** What a printer's host has read from one of its files. Null means that it does not say. */
export type StoredFileInfo = Readonly<{
  sizeBytes: number | null;
  estimateSeconds: number | null;
  /** The filaments that the file uses, in tool order. */
  filaments: readonly Pick<PlateFilament, 'tool' | 'material' | 'colourHex' | 'weightMg' | 'lengthMm'>[];
  /** Fetches the file's largest picture, a PNG or JPEG. Null if it has none. */
  thumbnail: (() => Promise<Uint8Array>) | null;
}>;

/** `fileName` has the extension of the real format, which the name in a report may lack. */
export type Download = Readonly<{ fileName: string; sizeBytes: number | null; stream: Readable }>;

/** When the printer last started, by `performance.now()`, or else a count that a restart resets. */
export type Uptime = Readonly<{ startedAt: number } | { counter: number }>;

/** A connected socket, the stream's address on it, and `USER:PASSWORD` if the camera needs that. */
export type RtspConnection = Readonly<{ socket: Socket; url: string; login: string | null }>;

export type CameraSource =
  | Readonly<{
      kind: 'snapshot' | 'mjpeg';
      url: string;
      /** How long a working stream stays open without viewers, for a camera that suffers from reconnecting. */
      lingerMs?: number;
      /** Called when the camera has answered with an error, before it is tried again. */
      switchOn?: () => Promise<unknown>;
    }>
  /** A camera that needs the printer's credentials. Yields images until `signal` aborts. */
  | Readonly<{ kind: 'frames'; open: (signal: AbortSignal) => AsyncIterable<Uint8Array> }>
  /**
   * Like `frames`, for an RTSP stream. `isOff` says whether it is switched off in the printer's settings at present.
   */
  | Readonly<{ kind: 'rtsp'; open: (signal: AbortSignal) => Promise<RtspConnection>; isOff: () => boolean }>;

type ControlFunction<Params> = unknown extends Params
  ? () => Promise<void>
  : (params: Params) => Promise<void>;

/**
 * What this printer can do. It may depend on the model, and change with any report. Each resolves once the printer has
 * accepted the command, and gets only values within the report's limits. `cancel` is required, because cancelling a job
 * stops its prints.
 */
export type Controls = {
  readonly [A in ControlAction]?: ControlFunction<ControlParams<A>> | undefined;
} & Readonly<{ cancel: () => Promise<void> }>;

/** One connection to one printer. Every call has a time limit, and none is retried. */
export interface Driver {
  readonly info: PrinterInfo;
  readonly camera: CameraSource | null;
  /** Set if `camera` is null only because of its protocol, such as WebRTC. */
  readonly hasUnsupportedCamera?: boolean;
  readonly controls: Controls;
  /** The G-code commands that the printer has, if it tells. The object is replaced when they are read again. */
  readonly commands?: KnownCommands | undefined;
  /** The latest run in the printer's history that a shutdown ended, as of connecting. */
  readonly lastShutdown?: Readonly<{ runId: string; fault: PrinterFault }> | undefined;
  /** What the printer has revealed of its last start, or null. A report of `off` or `offline` also means a restart. */
  uptime?(): Uptime | null;
  /** All changes so far as one message, with which a recording begins. Omit it if `status` asks for the whole state. */
  recap?(): Traffic;
  /** Returns a report that is no older than the call. */
  status(): Promise<PrinterReport>;
  /**
   * Stores a file under exactly `name`, and verifies the stored file by the best means that the protocol has. Never
   * starts it. Rejects with `fileDiffers` if the upload was damaged and another may succeed.
   */
  upload(file: Upload): Promise<void>;
  /**
   * Sends the start command once. Only a later report proves that the print began. A tool map may be sent first.
   * After an error that is not among `START_REFUSALS`, the print may have begun. If the protocol has no answer, this
   * resolves once the command is sent, and refuses only before sending.
   */
  start(request: StartRequest): Promise<void>;
  /** The printer's own tool map, if a start with these trays would replace it beyond the end of the print. */
  mapReplacedBy?(trays: StartRequest['trays']): ReplacedMap | undefined;
  /** Puts that map back, unless a person has set another since. Rejects unless the printer is idle. */
  restoreMap?(map: ReplacedMap): Promise<void>;
  /**
   * Tells the printer which filament a tray holds. Only a later report proves that it has taken it. Rejects with
   * `refused` if this tray or filament cannot be set. Omit it if no printer of this kind can be told.
   */
  setTray?(setting: TraySetting): Promise<void>;
  /** The objects of the current print. Omit it if they are those that the print's 3MF lists. */
  layout?(): Promise<PlateLayout>;
  /**
   * Deletes an uploaded file. Succeeds if it is already gone. Omit it if this printer's firmware cannot: a `remove` that
   * resolves is taken as proof that no delayed start can print the file.
   */
  readonly remove?: ((name: string) => Promise<void>) | undefined;
  /**
   * Looks up an upload in the printer's history: the first run that it remembers, since a later one is a reprint.
   * Returns `interrupted` if it began but its ending is not known, and null if there is no record, which does not prove
   * that it never ran. Omit it if the printer keeps no history. `declined` means that the printer asked a question
   * before printing, and that this connection saw it give up the print without beginning it.
   */
  findRun?(name: string): Promise<PastRun | 'interrupted' | 'declined' | null>;
  /** The latest runs that have ended, newest first and at most `limit`. Omit it if the printer keeps no history. */
  listRuns?(limit: number): Promise<readonly HistoryEntry[]>;
  /** @param name a `file` of a report or of the history. Rejects with `fileMissing` if it is gone. */
  describeFile?(name: string): Promise<StoredFileInfo>;
  /**
   * Fetches a file without disturbing a print. It has no time limit while data flows. The caller must consume or destroy
   * the stream, which fails if it is cut short. Rejects with `fileMissing`, or `busy` if it can only be read later.
   */
  download?(name: string, signal: AbortSignal): Promise<Download>;
}

/** Connects, checks the identity and waits for the first complete report. */
export type Connect = (options: ConnectOptions) => Promise<Driver>;

/**
 * The `info.nozzleUm` of a model that ships with this nozzle and does not report it. It only fills in a record without
 * one, which would accept files for any nozzle.
 */
export const STOCK_NOZZLE_UM = 400;
