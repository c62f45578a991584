/** Previews file imports and exports records to files. */
import { createContext, useContext } from 'react';
import { EXPORT_START, isExport, withoutHistory } from '../../shared/contract/everything.ts';
import { type ExportName, exportFileName, type FileKind, type Planned } from '../../shared/contract/files.ts';
import { MAX_FILE_BYTES, MAX_LONG_TEXT_LENGTH } from '../../shared/contract/limits.ts';
import { lengthInParts } from '../../shared/contract/long-text.ts';
import { drain } from '../../shared/domain/steps.ts';
import { BYTE_ORDER_MARK, writeCsv } from '../../shared/transfer/csv.ts';
import { RequestFailure } from '../net/transport.ts';
import type { Transport } from '../net/transport.ts';
import type { SaveFile } from './save-file.ts';

/** Why a file could not be previewed. `failed` carries the workstation's message. */
export type NotLooked = Readonly<
  | { code: 'tooLarge'; bytes: number }
  | { code: 'unreadable' | 'unavailable' | 'internal' | 'unknown' }
  | { code: 'failed'; message: string }
>;
export type Looked = Readonly<{ ok: true; planned: Planned }> | Readonly<{ ok: false; why: NotLooked }>;

/** Why an export failed. `said` carries the desktop app's message. */
export type NotSaved = Readonly<
  | { code: 'unreached' | 'unknown' | 'tooMany' }
  | { code: 'answered'; status: number }
  | { code: 'said'; sentence: string }
>;

export type Files = Readonly<{
  /**
   * Returns the file's import plan. Never rejects.
   * @param kind null to detect it
   */
  look: (file: Blob, kind: FileKind | null) => Promise<Looked>;
  /** Exports records. Resolves with the error, or null on success. */
  save: (what: ExportName) => Promise<NotSaved | null>;
  /**
   * Like `save`, for a table built by this page.
   * @param rows the header row comes first
   */
  saveActivity: (rows: readonly (readonly string[])[]) => Promise<NotSaved | null>;
}>;

/** Allowance for the request envelope. */
const OVERHEAD = 1_024;
const UNREACHED: NotSaved = { code: 'unreached' };

/** @param browser download functions; null in the desktop app, which shows its own save dialog */
export function createFiles(
  transport: Pick<Transport, 'request'>,
  own: Readonly<{ fetch: typeof fetch; save: SaveFile }> | null,
): Files {
  const saveByApp = async (
    asked: Parameters<typeof transport.request<'save'>>[1],
  ): Promise<NotSaved | null> => {
    try {
      const saved = await transport.request('save', asked);
      return saved.outcome === 'failed' ? { code: 'said', sentence: saved.sentence } : null;
    } catch (error) {
      return error instanceof RequestFailure && error.code === 'unavailable'
        ? UNREACHED
        : { code: 'unknown' };
    }
  };
  return {
    async look(chosen, kind) {
      const file = await toSend(chosen).catch(() => null);
      if (file === null) return notLooked({ code: 'unreadable' });
      if (file.size > MAX_FILE_BYTES) return notLooked({ code: 'tooLarge', bytes: file.size });
      const read = await base64Of(file);
      if (read === null) return notLooked({ code: 'unreadable' });
      try {
        return { ok: true, planned: await transport.request('plan', { kind, file: read }) };
      } catch (error) {
        return notLooked(whyNot(error));
      }
    },
    async save(what) {
      if (own === null) return saveByApp({ what });
      const path = what === 'everything' ? '' : `/${what}`;
      try {
        // A local read matches the screens and also works while the shop is read-only.
        const answer = await own.fetch(`/api/v2/export${path}?consistency=local`);
        if (!answer.ok) return { code: 'answered', status: answer.status };
        own.save(exportFileName(what), await answer.blob());
        return null;
      } catch {
        return UNREACHED;
      }
    },
    async saveActivity(rows) {
      if (own !== null) {
        own.save(
          'activity.csv',
          new Blob([BYTE_ORDER_MARK, ...writeCsv(rows)], { type: 'text/csv;charset=utf-8' }),
        );
        return null;
      }
      const asked = { what: 'activity', rows: rows.map((row) => [...row]) } as const;
      if (lengthInParts(JSON.stringify(asked)) > MAX_LONG_TEXT_LENGTH - OVERHEAD) return { code: 'tooMany' };
      return saveByApp(asked);
    },
  };
}

const notLooked = (why: NotLooked): Looked => ({ ok: false, why });

function whyNot(error: unknown): NotLooked {
  if (!(error instanceof RequestFailure)) return { code: 'unknown' };
  const { code, message } = error;
  return code === 'unavailable' || code === 'internal' ? { code } : { code: 'failed', message };
}

/** Strips the history from a full export. Other files are returned unchanged. */
async function toSend(file: Blob): Promise<Blob> {
  const start = new Uint8Array(await file.slice(0, EXPORT_START.length).arrayBuffer());
  return isExport(start) ? new Blob([drain(withoutHistory(await file.text()))]) : file;
}

/** Limits the number of arguments passed to `String.fromCharCode`. */
const AT_A_TIME = 32_768;

/** Returns null if the file cannot be read. */
async function base64Of(file: Blob): Promise<string | null> {
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    let letters = '';
    for (let at = 0; at < bytes.length; at += AT_A_TIME)
      letters += String.fromCharCode(...bytes.subarray(at, at + AT_A_TIME));
    return btoa(letters);
  } catch {
    return null;
  }
}

export const FilesContext = createContext<Files | null>(null);

export function useFiles(): Files {
  const files = useContext(FilesContext);
  if (!files) throw new Error('Missing FilesContext provider.');
  return files;
}
