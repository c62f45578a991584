/** Backup requests. They may carry a passphrase, so unlike commands they are never stored or retried. */
import { useEffect, useState } from 'react';
import type { z } from 'zod';
import {
  BACKUP_UPLOAD_PATH,
  type BackupAction,
  BackupDownload,
  type BackupOptions,
  BACKUPS_PATH,
  type BackupStatus,
  InspectedBackup,
} from '#shared/contract/backups.ts';
import { Problem } from '#shared/contract/problem.ts';
import { formatErrorDetail, formatErrorReport } from '#shared/contract/system-errors.ts';
import { poll } from '../../lib/poll.ts';
import { downloadUrl } from '../../lib/save-file.ts';
import type { Transport } from '../../net/transport.ts';
import { type Answer, requestFailed } from '../../store/request-client.ts';
import { useLanguage } from '../../store/preferences/language-store.ts';
import { useClients } from '../../store/clients.ts';

/** `backup` is null if a native dialog was cancelled. */
export type BackupAnswer<T = unknown> = Answer<Readonly<{ backup: InspectedBackup | null }> & T>;

/** No method rejects. */
export type BackupClient = Readonly<{
  /** Whether paths are chosen in native dialogs instead of typed. */
  inApp: boolean;
  send: (action: BackupAction) => Promise<BackupAnswer<Readonly<{ status: BackupStatus }>>>;
  /** Saves a backup on this device. In a browser, its `path` is only the file name. */
  save: (options: BackupOptions) => Promise<BackupAnswer>;
  /** Sends a backup from a browser to the workstation, ready to be restored. */
  upload: (file: File) => Promise<BackupAnswer>;
}>;

const STATUS_INTERVAL_MS = 5_000;

async function post<T>(
  path: string,
  type: string,
  body: BodyInit,
  schema: z.ZodType<T>,
): Promise<Answer<{ backup: T }>> {
  const { translator } = useLanguage.getState();
  try {
    const response = await fetch(path, { method: 'POST', headers: { 'content-type': type }, body });
    const json: unknown = await response.json();
    if (response.ok) return { ok: true, backup: schema.parse(json) };
    const { detail, code = '', params = {} } = Problem.parse(json);
    return {
      ok: false,
      message: formatErrorReport(translator, { message: detail, reason: { code, params } }),
    };
  } catch {
    return { ok: false, message: translator.t('account.unreachable') };
  }
}

async function download(options: BackupOptions): Promise<BackupAnswer> {
  const answer = await post(BACKUPS_PATH, 'application/json', JSON.stringify(options), BackupDownload);
  if (!answer.ok) return answer;
  const { name, url, ...summary } = answer.backup;
  downloadUrl(name, url);
  return { ok: true, backup: { ...summary, path: name } };
}

export function createBackupClient(transport: Pick<Transport, 'request'>, inApp: boolean): BackupClient {
  const send: BackupClient['send'] = (action) =>
    transport.request('backup', action).then((result) => {
      if (result.ok) return result;
      return { ok: false, message: formatErrorDetail(useLanguage.getState().translator, result.error) };
    }, requestFailed);
  return {
    inApp,
    send,
    save: inApp ? (options) => send({ action: 'save', ...options }) : download,
    upload: (file) => post(BACKUP_UPLOAD_PATH, 'application/octet-stream', file, InspectedBackup),
  };
}

declare module '../../store/clients.ts' {
  interface Clients {
    readonly backups: BackupClient;
  }
}

/** Polls the status of automatic backups, which is null until it has loaded. */
export function useBackupStatus() {
  const { send } = useClients().backups;
  const [status, setStatus] = useState<BackupStatus | null>(null);
  useEffect(
    () =>
      poll(async () => {
        const answer = await send({ action: 'status' });
        if (answer.ok) setStatus(answer.status);
      }, STATUS_INTERVAL_MS),
    [send],
  );
  return [status, setStatus] as const;
}
