/** Schedules daily backups. Their settings and last result are local to the workstation, in `backups.json`. */
import { randomBytes } from 'node:crypto';
import { access, mkdtemp, rmdir, stat } from 'node:fs/promises';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { z } from 'zod';
import { BackupFile, BackupSettings, type BackupStatus } from '#shared/contract/backups.ts';
import type { HealthWarning } from '#shared/contract/health.ts';
import { errorDetail, KnownErrorDetail, toErrorReport } from '#shared/contract/system-errors.ts';
import { HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { BackupError } from '../../api/backups-interface.ts';
import { KeyedLock } from '../../files/library/keyed-lock.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import { makeDirectory, readTextFile, writeAtomically } from '../../platform/files.ts';
import type { BackupSource } from './capture.ts';
import { withBackupErrors } from './errors.ts';
import { addBackup, measureDisk, shopFolderName } from './folder.ts';
import { enteredPath, isInside } from '../../platform/paths.ts';
import { retryWhileLocked } from '../../platform/retry-locked-file.ts';

/** Also the delay after startup, which lets the workstation catch up first. */
const CHECK_MS = 2 * MINUTE_MS;
const RETRY_MS = HOUR_MS;

const Saved = z.object({
  settings: BackupSettings.extend({ copiedElsewhere: z.boolean().default(false) }).prefault({
    enabled: true,
    folder: null,
    keep: 14,
  }),
  /** Whether a chosen folder was on the data folder's disk when it was last used. */
  sharesDisk: z.boolean().default(false),
  /** Separates workstations that share a folder. Unlike the node ID, it outlasts a restore or a rejoin. */
  id: z.hex().default(() => randomBytes(3).toString('hex')),
  last: z.object({ clusterId: z.string(), backup: BackupFile }).nullable().default(null),
  error: KnownErrorDetail.nullable().catch(null),
});
type Saved = z.output<typeof Saved>;

export type AutomaticOptions = Readonly<{
  /** The data directory. */
  directory: string;
  /** Null while the workstation is not in a shop. */
  source: () => BackupSource | null;
  log: Logger;
  now?: () => number;
  measure?: typeof measureDisk;
  deviceOf?: (path: string) => Promise<number>;
}>;

export class AutomaticBackups {
  readonly #options: Required<AutomaticOptions>;
  readonly #path: string;
  readonly #defaultFolder: string;
  readonly #locks = new KeyedLock();
  readonly #stopping = new AbortController();
  #saved = Saved.parse({ error: null });
  #running = false;
  #failedAt = -Infinity;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: AutomaticOptions) {
    this.#options = {
      now: Date.now,
      measure: measureDisk,
      deviceOf: async (path) => (await stat(path)).dev,
      ...options,
    };
    this.#path = join(options.directory, 'backups.json');
    this.#defaultFolder = resolve(options.directory, 'backups');
  }

  /** Never rejects. */
  async start(): Promise<void> {
    try {
      const text = await readTextFile(this.#path);
      if (text !== null) this.#saved = Saved.parse(JSON.parse(text));
    } catch (cause) {
      this.#options.log.warn(
        { err: cause },
        `Could not read ${this.#path}. Using the default backup settings.`,
      );
    }
    this.#timer = setInterval(() => void this.runIfDue(), CHECK_MS).unref();
  }

  stop(): Promise<void> {
    clearInterval(this.#timer);
    this.#stopping.abort();
    return this.#locks.idle();
  }

  status(): BackupStatus {
    const { settings, last, error } = this.#saved;
    const shop = this.#shop();
    return {
      ...settings,
      folder: settings.folder ?? this.#defaultFolder,
      isDefaultFolder: settings.folder === null,
      running: this.#running,
      lastSuccess: last !== null && (shop === null || shop.clusterId === last.clusterId) ? last.backup : null,
      error: error && toErrorReport(error),
    };
  }

  warnings(): readonly HealthWarning[] {
    const { settings, error, sharesDisk } = this.#saved;
    if (!settings.enabled) return [];
    if (error !== null) return [{ code: 'backupFailed', reason: toErrorReport(error).message, error }];
    const isOnDataDisk = settings.folder === null || sharesDisk;
    return isOnDataDisk && !settings.copiedElsewhere && this.#hasWork() ? [{ code: 'backupSameDisk' }] : [];
  }

  /** Rejects with BackupError. Existing backups stay where they are. */
  async configure(change: Partial<BackupSettings>): Promise<void> {
    const folder = typeof change.folder === 'string' ? await this.#checkFolder(change.folder) : change.folder;
    const disk = typeof folder === 'string' && { sharesDisk: await this.#sharesDisk(folder) };
    await this.#save(({ settings, error }) => ({
      ...disk,
      settings: {
        enabled: change.enabled ?? settings.enabled,
        keep: change.keep ?? settings.keep,
        folder: folder === undefined ? settings.folder : folder,
        copiedElsewhere:
          change.copiedElsewhere ??
          (settings.copiedElsewhere && (folder === undefined || folder === settings.folder)),
      },
      error: folder === undefined || folder === settings.folder ? error : null,
    }));
    this.#failedAt = -Infinity;
  }

  /** Runs once per calendar day, at whatever time the computer is on. Never rejects. */
  async runIfDue(): Promise<void> {
    const { settings, last } = this.#saved;
    const shop = this.#shop();
    const now = this.#options.now();
    if (!settings.enabled || shop === null || this.#running || Math.abs(now - this.#failedAt) < RETRY_MS)
      return;
    const isDone =
      last !== null &&
      dirname(last.backup.path) === this.#directoryFor(shop) &&
      new Date(last.backup.createdAt).toDateString() === new Date(now).toDateString();
    if (!isDone) await this.run().catch(() => undefined);
  }

  /** Rejects with BackupError, which also becomes a health warning. */
  run(): Promise<void> {
    return this.#locks.run('run', async () => {
      const source = this.#options.source();
      const shop = this.#shop();
      if (source === null || shop === null) throw new BackupError(errorDetail('backupNoShop'));
      this.#running = true;
      try {
        await withBackupErrors(this.status().folder, () => this.#backUp(source, shop));
      } catch (cause) {
        if (cause instanceof BackupError && !this.#stopping.signal.aborted) await this.#recordFailure(cause);
        throw cause;
      } finally {
        this.#running = false;
      }
    });
  }

  async #backUp(source: BackupSource, shop: BootstrapRecord): Promise<void> {
    const { now, measure } = this.#options;
    const { folder, keep } = this.#saved.settings;
    // Creating the folder again would hide an unplugged drive.
    await access(folder ?? this.#options.directory);
    const sharesDisk = folder !== null && (await this.#sharesDisk(folder));
    // The folder's name contains the ID, so it must be saved first.
    await this.#save(() => ({ sharesDisk }));
    const path = this.#directoryFor(shop);
    const { signal } = this.#stopping;
    const { backup, isDiskLow } = await addBackup(path, source, { createdAt: now(), keep, signal, measure });
    await this.#save(() => ({ last: { clusterId: shop.clusterId, backup }, error: null }));
    if (isDiskLow) throw new BackupError(errorDetail('backupDiskLow', { path }));
  }

  async #recordFailure({ detail: error, message }: BackupError): Promise<void> {
    this.#options.log.warn(`The automatic backup failed. ${message}`);
    this.#failedAt = this.#options.now();
    // The warning must appear even if the disk is too full to save it.
    await this.#save(() => ({ error })).catch(() => (this.#saved = { ...this.#saved, error }));
  }

  /** Returns the value to save. */
  async #checkFolder(entered: string): Promise<string | null> {
    const given = enteredPath(entered);
    const folder = resolve(given);
    if (folder === this.#defaultFolder) return null;
    if (!isAbsolute(given) || isInside(folder, this.#options.directory))
      throw new BackupError(errorDetail('backupBadFolder'));
    await withBackupErrors(folder, async () => {
      // Windows refuses to create the root of a drive, even if it exists.
      await access(folder).catch(() => makeDirectory(folder));
      const probe = await mkdtemp(join(folder, '.printraft-'));
      await retryWhileLocked(() => rmdir(probe));
    });
    return folder;
  }

  #sharesDisk(folder: string): Promise<boolean> {
    const { directory, deviceOf } = this.#options;
    return withBackupErrors(folder, async () => (await deviceOf(folder)) === (await deviceOf(directory)));
  }

  /** A shop is asked about its backups once it has one, and something to lose. */
  #hasWork(): boolean {
    // Warnings are also asked for before `start`, while the shop cannot be read yet.
    if (this.#saved.last === null) return false;
    const shop = this.#options.source()?.state().shop;
    if (shop === undefined || this.status().lastSuccess === null) return false;
    return [shop.printers, shop.spools, shop.jobs, shop.files].some(({ size }) => size > 0);
  }

  #save(change: (saved: Saved) => Partial<Saved>): Promise<void> {
    return this.#locks.run('save', async () => {
      const next = { ...this.#saved, ...change(this.#saved) };
      await withBackupErrors(this.#path, () =>
        writeAtomically(this.#path, `${JSON.stringify(next, null, 2)}\n`),
      );
      this.#saved = next;
    });
  }

  #shop(): BootstrapRecord | null {
    return this.#options.source()?.state().bootstrap ?? null;
  }

  #directoryFor(shop: BootstrapRecord): string {
    const { settings, id } = this.#saved;
    return join(settings.folder ?? this.#defaultFolder, shopFolderName(shop, id));
  }
}
