/** Backups of the whole shop. Everything here needs `backups.manage` and concerns one workstation. */
import { z } from 'zod';
import { line } from '../domain/text.ts';
import type { ErrorDetail } from './system-errors.ts';

/** `GET` returns the `BackupStatus`. `POST` takes `BackupOptions` and returns a `BackupDownload`. */
export const BACKUPS_PATH = '/api/v2/backups';
/** `POST` takes a backup's bytes and returns an `InspectedBackup` to restore. */
export const BACKUP_UPLOAD_PATH = `${BACKUPS_PATH}/upload`;

export const MIN_PASSPHRASE_LENGTH = 8;
export const MAX_KEPT_BACKUPS = 365;

const Path = z.string().min(1).max(4_096);
const Passphrase = z.string().max(1_024);

export const BackupOptions = z.strictObject({
  passphrase: Passphrase.min(MIN_PASSPHRASE_LENGTH)
    .optional()
    .meta({ description: 'Encrypts the whole backup, which then includes secrets, such as printer keys.' }),
});
export type BackupOptions = z.infer<typeof BackupOptions>;

export const BackupSummary = z.object({
  shop: z.string(),
  createdAt: z.number(),
  jobs: z.int().meta({ description: 'The number of jobs, open and closed.' }),
  files: z.int().meta({ description: 'Library files whose contents are included.' }),
  missingFiles: z
    .array(z.object({ id: z.string(), name: z.string() }))
    .meta({ description: 'Library files whose contents could not be fetched.' }),
  secrets: z.enum(['included', 'omitted', 'none']).meta({ description: '`none`: the shop has no secrets.' }),
});
export type BackupSummary = z.infer<typeof BackupSummary>;

export const BackupDownload = BackupSummary.extend({
  name: z.string().meta({ description: 'A suggested file name.' }),
  url: z.string().meta({ description: 'Can be downloaded once, within five minutes.' }),
});
export type BackupDownload = z.infer<typeof BackupDownload>;

/** A backup on the workstation's own disks. */
export const BackupFile = BackupSummary.extend({ path: z.string() });
export type BackupFile = z.infer<typeof BackupFile>;

/** A backup that is about to be restored. An encrypted one shows only its date. */
export const InspectedBackup = z.union([
  BackupFile,
  BackupFile.pick({ path: true, createdAt: true }).extend({ encrypted: z.literal(true) }),
]);
export type InspectedBackup = z.infer<typeof InspectedBackup>;

export const BackupSettings = z.strictObject({
  enabled: z.boolean(),
  folder: Path.nullable().meta({ description: 'An absolute path, or null for the default.' }),
  keep: z.int().min(1).max(MAX_KEPT_BACKUPS).meta({ description: 'How many backups to keep.' }),
  copiedElsewhere: z.boolean().meta({
    description:
      'Another program copies the folder off this computer, so Today does not ask for another place.',
  }),
});
export type BackupSettings = z.infer<typeof BackupSettings>;

/** The state of automatic backups. */
export const BackupStatus = z.object({
  ...BackupSettings.shape,
  folder: z.string(),
  isDefaultFolder: z.boolean().meta({ description: 'The default is inside the data folder.' }),
  running: z.boolean(),
  lastSuccess: BackupFile.nullable().meta({
    description:
      'The last successful backup. On a workstation without a shop, the last one of its previous shop.',
  }),
  error: z
    .object({
      message: z.string(),
      reason: z.object({ code: z.string(), params: z.record(z.string(), z.unknown()) }).optional(),
    })
    .nullable()
    .meta({ description: 'Why the last attempt failed.' }),
});
export type BackupStatus = z.infer<typeof BackupStatus>;

export const RestoreRequest = z.strictObject({
  path: Path,
  name: line(80).optional().meta({ description: "This workstation's name. Defaults to the computer's." }),
  passphrase: Passphrase.optional(),
  withoutSecrets: z.boolean().optional().meta({
    description: 'Leaves out the secrets. A backup of an earlier release then needs no passphrase.',
  }),
});
export type RestoreRequest = z.infer<typeof RestoreRequest>;

export const BackupAction = z.discriminatedUnion('action', [
  /** `run` makes an automatic backup now and waits for it. */
  z.object({ action: z.enum(['status', 'run']) }),
  /** The folder cannot be changed over the LAN. The app window can only reset it, or use `chooseFolder`. */
  z.object({ action: z.literal('configure'), change: BackupSettings.partial() }),
  /** These two actions need a workstation without a shop, and are refused over the LAN. */
  z.object({ action: z.literal('inspect'), path: Path }),
  RestoreRequest.extend({ action: z.literal('restore') }),
  /** These actions show a native dialog in the desktop app, and then create, `configure` or `inspect`. */
  BackupOptions.extend({ action: z.literal('save') }),
  z.object({ action: z.enum(['chooseFolder', 'chooseFile']) }),
]);
export type BackupAction = z.infer<typeof BackupAction>;

/** `backup` is what was saved, inspected or restored. It is null otherwise, and if the dialog was cancelled. */
export type BackupResult = Readonly<
  { ok: true; status: BackupStatus; backup: InspectedBackup | null } | { ok: false; error: ErrorDetail }
>;

/** For example `printraft-2027-01-31T18-05-00Z.zip`. Names sort by time. */
export const backupFileName = (at: number): string =>
  `printraft-${new Date(at).toISOString().slice(0, 19).replaceAll(':', '-')}Z.zip`;
