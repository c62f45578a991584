/** Creating and restoring backups. Implemented in `electron/node/backup/`. */
import type {
  BackupFile,
  BackupOptions,
  BackupSettings,
  BackupStatus,
  BackupSummary,
  InspectedBackup,
  RestoreRequest,
} from '#shared/contract/backups.ts';
import { type ErrorDetail, SystemError } from '#shared/contract/system-errors.ts';

/** A backup could not be made or restored. Nothing was changed. */
export class BackupError extends SystemError {
  override readonly name = 'BackupError';
  declare readonly detail: ErrorDetail;
}

/** A captured state whose files have been fetched. `stream` can be called once. */
export type PreparedBackup = Readonly<{ summary: BackupSummary; stream: () => AsyncIterable<Uint8Array> }>;

/** No method needs a majority. All reject with BackupError. */
export interface Backups {
  status(): Promise<BackupStatus>;
  /** Refuses a folder that cannot be written. */
  configure(change: Partial<BackupSettings>): Promise<void>;
  /** Makes an automatic backup now. */
  run(): Promise<void>;
  prepare(options: BackupOptions): Promise<PreparedBackup>;
  /** Writes a backup to the workstation's own disk and verifies it. */
  save(path: string, options: BackupOptions): Promise<BackupFile>;
  /** Keeps an uploaded backup until it is restored or replaced. */
  receive(source: AsyncIterable<Uint8Array>): Promise<InspectedBackup>;
  /** Verifies a backup ahead of a restore. */
  inspect(path: string): Promise<InspectedBackup>;
  /** Resolves once the restored shop is running. */
  restore(request: RestoreRequest): Promise<BackupFile>;
}
