/** Previews file imports and exports records to files. */
import { EXPORT_START, isExport, withoutHistory } from '#shared/contract/full-export.ts';
import {
  exportFileName,
  exportPath,
  type ExportTarget,
  type FileKind,
  type ImportOptions,
  type ImportPreview,
} from '#shared/contract/import-export.ts';
import { MAX_FILE_BYTES, MAX_CHUNKED_LENGTH } from '#shared/contract/limits.ts';
import { chunkedLength } from '#shared/contract/chunking.ts';
import { drain } from '#shared/domain/steps.ts';
import { BYTE_ORDER_MARK, writeCsv } from '#shared/transfer/csv.ts';
import { RequestFailure, type Transport } from '../../net/transport.ts';
import type { SaveFile } from '../../lib/save-file.ts';
import { RECORDING_FILE_NAME } from '#shared/contract/recordings.ts';
import { profitFileName, type ProfitScope } from '#shared/contract/profit.ts';
import { reportFileName, type ReportScope } from '#shared/contract/reports.ts';
import { SLICING_REPORT_NAME } from '#shared/contract/slicing-messages.ts';

/** Why a file could not be previewed. `failed` carries the workstation's message. */
export type PreviewError = Readonly<
  | { code: 'tooLarge'; bytes: number }
  | { code: 'unreadable' | 'unavailable' | 'internal' | 'unknown' }
  | { code: 'failed'; message: string }
>;
export type PreviewResult =
  Readonly<{ ok: true; planned: ImportPreview }> | Readonly<{ ok: false; reason: PreviewError }>;

/** Why an export failed. `said` carries the desktop app's message. */
export type ExportError = Readonly<
  | { code: 'unreachable' | 'unknown' | 'tooMany' }
  | { code: 'httpError'; status: number }
  | { code: 'said'; message: string }
>;

export type FileClient = Readonly<{
  /**
   * Returns the file's import plan. Never rejects.
   * @param kind null to detect it
   */
  preview: (file: Blob, kind: FileKind | null, options?: ImportOptions) => Promise<PreviewResult>;
  /** Exports records. Resolves with the error, or null on success. */
  save: (target: ExportTarget) => Promise<ExportError | null>;
  saveProfit: (scope: ProfitScope) => Promise<ExportError | null>;
  saveReport: (scope: ReportScope) => Promise<ExportError | null>;
  saveRecording: (printer: string) => Promise<ExportError | null>;
  /**
   * Like `save`, for a table built by this page.
   * @param rows the header row comes first
   */
  saveActivity: (rows: readonly (readonly string[])[]) => Promise<ExportError | null>;
  saveSlicingReport: (text: string) => Promise<ExportError | null>;
}>;

/** Allowance for the request envelope. */
const OVERHEAD = 1_024;
const UNREACHABLE: ExportError = { code: 'unreachable' };

type Browser = Readonly<{ fetch: typeof fetch; save: SaveFile }>;

async function download(
  browser: Browser,
  name: string,
  path: string,
  params = {},
): Promise<ExportError | null> {
  // A local read matches the screens and also works while the shop is read-only.
  const query = new URLSearchParams({ ...params, consistency: 'local' }).toString();
  try {
    const response = await browser.fetch(`/api/v2/${path}?${query}`);
    if (!response.ok) return { code: 'httpError', status: response.status };
    browser.save(name, await response.blob());
    return null;
  } catch {
    return UNREACHABLE;
  }
}

/** @param browser download functions; null in the desktop app, which shows its own save dialog */
export function createFileClient(transport: Pick<Transport, 'request'>, browser: Browser | null): FileClient {
  const saveByApp = async (
    params: Parameters<typeof transport.request<'save'>>[1],
  ): Promise<ExportError | null> => {
    try {
      const saved = await transport.request('save', params);
      return saved.outcome === 'failed' ? { code: 'said', message: saved.message } : null;
    } catch (error) {
      return error instanceof RequestFailure && error.code === 'unavailable'
        ? UNREACHABLE
        : { code: 'unknown' };
    }
  };
  return {
    async preview(chosen, kind, options) {
      const file = await prepareUpload(chosen).catch(() => null);
      if (file === null) return previewFailure({ code: 'unreadable' });
      if (file.size > MAX_FILE_BYTES) return previewFailure({ code: 'tooLarge', bytes: file.size });
      const encoded = await toBase64(file);
      if (encoded === null) return previewFailure({ code: 'unreadable' });
      try {
        return { ok: true, planned: await transport.request('plan', { ...options, kind, file: encoded }) };
      } catch (error) {
        return previewFailure(toPreviewError(error));
      }
    },
    async save(target) {
      const search = typeof target === 'object' && 'prints' in target ? target.prints : {};
      if (browser !== null) return download(browser, exportFileName(target), exportPath(target), search);
      if (typeof target !== 'object') return saveByApp({ kind: target });
      return saveByApp(
        'order' in target ? { kind: 'order', id: target.order } : { kind: 'foundPrints', search },
      );
    },
    async saveProfit(scope) {
      if (browser === null) return saveByApp({ kind: 'profit', scope });
      return download(browser, profitFileName(scope), 'reports/profit/csv', scope);
    },
    async saveReport(scope) {
      if (browser === null) return saveByApp({ kind: 'report', scope });
      return download(browser, reportFileName(scope), 'reports/csv', scope);
    },
    async saveRecording(printer) {
      if (browser === null) return saveByApp({ kind: 'recording', printer });
      return download(browser, RECORDING_FILE_NAME, `printers/${encodeURIComponent(printer)}/recording/file`);
    },
    async saveSlicingReport(text) {
      if (browser === null) return saveByApp({ kind: 'slicingReport', text });
      browser.save(SLICING_REPORT_NAME, new Blob([text], { type: 'text/plain;charset=utf-8' }));
      return null;
    },
    async saveActivity(rows) {
      if (browser !== null) {
        browser.save(
          'activity.csv',
          new Blob([BYTE_ORDER_MARK, ...writeCsv(rows)], { type: 'text/csv;charset=utf-8' }),
        );
        return null;
      }
      const params = { kind: 'activity', rows: rows.map((row) => [...row]) } as const;
      if (chunkedLength(JSON.stringify(params)) > MAX_CHUNKED_LENGTH - OVERHEAD) return { code: 'tooMany' };
      return saveByApp(params);
    },
  };
}

const previewFailure = (reason: PreviewError): PreviewResult => ({ ok: false, reason });

function toPreviewError(error: unknown): PreviewError {
  if (!(error instanceof RequestFailure)) return { code: 'unknown' };
  const { code, message } = error;
  return code === 'unavailable' || code === 'internal' ? { code } : { code: 'failed', message };
}

/** Strips the history from a full export. Other files are returned unchanged. */
async function prepareUpload(file: Blob): Promise<Blob> {
  const start = new Uint8Array(await file.slice(0, EXPORT_START.length).arrayBuffer());
  return isExport(start) ? new Blob([drain(withoutHistory(await file.text()))]) : file;
}

/** Limits the number of arguments passed to `String.fromCharCode`. */
const CHUNK_BYTES = 32_768;

/** Returns null if the file cannot be read. */
async function toBase64(file: Blob): Promise<string | null> {
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    let binary = '';
    for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
      binary += String.fromCharCode(...bytes.subarray(at, at + CHUNK_BYTES));
    return btoa(binary);
  } catch {
    return null;
  }
}
