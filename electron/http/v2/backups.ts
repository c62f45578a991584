/** `/api/v2/backups`: downloads, automatic backups and restoring. */
import { randomUUID } from 'node:crypto';
import { create as contentDisposition } from 'content-disposition';
import {
  BACKUP_UPLOAD_PATH,
  BackupDownload,
  BackupFile,
  backupFileName,
  BackupOptions,
  BACKUPS_PATH,
  BackupSettings,
  BackupStatus,
  InspectedBackup,
  RestoreRequest,
} from '#shared/contract/backups.ts';
import type { SystemErrorCode } from '#shared/contract/system-errors.ts';
import { BackupError, type PreparedBackup } from '../../api/backups-interface.ts';
import { HttpError } from '../errors.ts';
import { allowSlowBody } from '../plugins/protocol.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { abortWhenStalled, streamBody } from '../responses.ts';
import { Binary, IdParams, mediaResponse, problems } from './schemas.ts';

const DOWNLOAD_MS = 5 * 60_000;
/** The most backups waiting to be downloaded. Each one keeps a version of the state in memory. */
const MAX_PREPARED = 8;
const ZIP = 'application/zip';
const config = { permission: 'backups.manage' } as const;

/** The HTTP status for each error code. Unlisted codes are 422. */
const STATUS: Readonly<Partial<Record<SystemErrorCode, number>>> = {
  backupLocalOnly: 403,
  backupInUse: 409,
  backupNoShop: 409,
  backupKeyMissing: 409,
  backupDiskLow: 507,
};
const PROBLEMS = problems(409, 422, 507);

export function registerBackups(app: ZodApp): void {
  void app.register((scope, _options, done) => {
    scope.setErrorHandler((error) => {
      if (!(error instanceof BackupError)) throw error;
      const { code, params } = error.detail;
      throw new HttpError(STATUS[code] ?? 422, error.message, {}, code, { params });
    });
    registerDownloads(scope);
    registerAutomatic(scope);
    registerRestore(scope);
    done();
  });
}

/** Two steps, so that a browser can stream the file to disk without the passphrase in a URL. */
function registerDownloads(app: ZodApp): void {
  const prepared = new Map<string, PreparedBackup>();
  app.post(BACKUPS_PATH, {
    config,
    schema: {
      summary: 'Prepare a backup of the whole shop for download.',
      description:
        'Works while the shop is read-only. Fetches the library files that this workstation lacks.',
      body: BackupOptions,
      response: { 200: BackupDownload, ...PROBLEMS },
    },
    handler: async ({ workstation, body }) => {
      const backup = await workstation.backups.prepare(body);
      const id = randomUUID();
      prepared.set(id, backup);
      for (const old of [...prepared.keys()].slice(0, -MAX_PREPARED)) prepared.delete(old);
      setTimeout(() => prepared.delete(id), DOWNLOAD_MS).unref();
      const { summary } = backup;
      return { ...summary, name: backupFileName(summary.createdAt), url: `${BACKUPS_PATH}/${id}/content` };
    },
  });
  app.get(`${BACKUPS_PATH}/:id/content`, {
    config,
    exposeHeadRoute: false,
    schema: {
      summary: 'Download a prepared backup, once.',
      description: 'The last 64 bytes are the SHA-256 of the rest, in hex.',
      params: IdParams,
      response: { 200: mediaResponse(ZIP, Binary), ...problems(404) },
    },
    handler: ({ params: { id } }, reply) => {
      const backup = prepared.get(id);
      if (backup === undefined) throw new HttpError(404, 'This download has expired. Create another backup.');
      prepared.delete(id);
      abortWhenStalled(reply.raw, DOWNLOAD_MS);
      return reply
        .type(ZIP)
        .header('content-disposition', contentDisposition(backupFileName(backup.summary.createdAt)))
        .send(streamBody(reply.raw, backup.stream()));
    },
  });
}

function registerAutomatic(app: ZodApp): void {
  const response = { 200: BackupStatus, ...PROBLEMS };
  app.get(BACKUPS_PATH, {
    config,
    schema: { summary: "Show this workstation's automatic backups.", response },
    handler: ({ workstation }) => workstation.backups.status(),
  });
  app.patch(BACKUPS_PATH, {
    config,
    schema: {
      summary: "Change this workstation's automatic backups.",
      description: 'The folder cannot be changed over the LAN.',
      body: BackupSettings.partial(),
      response,
    },
    handler: ({ workstation: { backups }, body }) => backups.configure(body).then(() => backups.status()),
  });
  app.post(`${BACKUPS_PATH}/run`, {
    config,
    schema: { summary: 'Make an automatic backup now.', response },
    handler: ({ workstation: { backups } }) => backups.run().then(() => backups.status()),
  });
}

function registerRestore(app: ZodApp): void {
  const description = 'Only on a workstation without a shop, and not over the LAN.';
  const response = { 200: BackupFile, ...PROBLEMS };
  app.post(`${BACKUPS_PATH}/restore`, {
    config,
    schema: {
      summary: 'Restore a backup from a path on this workstation.',
      description,
      body: RestoreRequest,
      response,
    },
    handler: ({ workstation, body }) => workstation.backups.restore(body),
  });
  void app.register((scope: ZodApp, _options, done) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser('*', (_request, body, parsed) => parsed(null, body));
    scope.post(BACKUP_UPLOAD_PATH, {
      config,
      schema: {
        summary: 'Upload and verify a backup, to get a path to restore.',
        description,
        consumes: [ZIP],
        body: Binary,
        response: { 200: InspectedBackup, ...PROBLEMS },
      },
      handler: ({ workstation, raw }) => {
        allowSlowBody(raw);
        const source = raw.iterator({ destroyOnReturn: false }) as AsyncIterable<Uint8Array>;
        // A browser reads an error response only after it has sent the whole body.
        return workstation.backups.receive(source).finally(() => raw.resume());
      },
    });
    done();
  });
}
