/** Live access to connected printers, from any workstation. Their records are in the `printers` table. */
import type {
  ConnectionInput,
  ConnectionTest,
  ControlRequest,
  ControlResult,
  ObjectsResult,
  TemperatureSample,
} from '#shared/contract/printer-control.ts';
import type { CameraSize, CameraView } from '#shared/contract/camera.ts';
import type { PlugAction, PlugResult } from '#shared/contract/plugs.ts';
import type { SavedPrintFile } from '#shared/contract/print-files.ts';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { RecordingAction, RecordingResult } from '#shared/contract/recordings.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { Thumbnail } from '#shared/domain/files/schema.ts';
import type { CommandResult } from '#shared/domain/results.ts';

/** Receives the ids of printers whose status has changed, appeared or been removed. */
export type StatusListener = (ids: readonly string[]) => void;

export type Picture = Readonly<{ type: Thumbnail['type']; bytes: Uint8Array }>;

/** Only `setConnection`, `savePrintFile`, a preheat and anything about a plug need a majority. */
export interface Printers {
  /** The latest status of every printer that has a connection, by printer id. Do not retain the map. */
  statuses(): ReadonlyMap<string, PrinterStatus>;
  /** Subscribes to batched changes. Returns an unsubscribe function. */
  watch(listener: StatusListener): () => void;
  /** Recent temperatures, oldest first. */
  temperatures(id: string): readonly TemperatureSample[];
  /**
   * Saves a connection, or removes it if `input` is null. The printer need not be online. Rejects with Unavailable or
   * UnknownOutcome; retrying is safe.
   */
  setConnection(id: string, input: ConnectionInput | null, author?: Author): Promise<CommandResult>;
  /**
   * Tries a connection without saving it.
   * @param id the printer whose stored key to use, if `input` has no secret and has that printer's kind and address
   */
  test(input: ConnectionInput, id?: string): Promise<ConnectionTest>;
  /** Tests, saves or removes a printer's plug. Rejects with Unavailable or UnknownOutcome; retrying is safe. */
  managePlug(id: string, action: PlugAction, author?: Author): Promise<PlugResult>;
  /** Sends a command through the workstation that holds the connection. `cancel` also stops an upload. */
  control(id: string, request: ControlRequest, author?: Author): Promise<ControlResult>;
  /** The objects of the current print. After a `timeout`, its file is still being read, so ask again. */
  objects(id: string): Promise<ObjectsResult>;
  /** Starts or extends a search of this workstation's networks, and returns the printers found so far. */
  discover(): Promise<readonly DiscoveredPrinter[]>;
  /** Waits up to `waitMs` for a fresh camera image, unless the camera has a problem, and returns the latest. */
  camera(id: string, size: CameraSize, waitMs: number): Promise<CameraView>;
  /** Starts, stops or looks up a recording of the printer's traffic, on whichever workstation is connected to it. */
  record(id: string, action: RecordingAction): Promise<RecordingResult>;
  /** Returns the newest recording as JSON lines, or null unless it has finished. Rejects with Unavailable. */
  readRecording(id: string): Promise<string | null>;
  /** A print's picture, from the library or else from its printer. Null if there is none, or none at the moment. */
  printThumbnail(print: string): Promise<Picture | null>;
  /** The camera's photo of an ended print. Null if there is none on a workstation that can be reached. */
  printPhoto(print: string): Promise<Picture | null>;
  /** Copies an outside print's file from its printer into the library, and sets its `fileId`. Retrying is safe. */
  savePrintFile(print: string, author?: Author): Promise<SavedPrintFile>;
}
