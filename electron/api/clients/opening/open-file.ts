/** Turns the bytes of a file into what an import reads: a text or a worksheet. That cannot yield, so it runs in a thread. */
import { type FileMessage, fileMessage, issueMessage } from '#shared/contract/file-issues.ts';
import { convertFilamentManager } from '#shared/transfer/filament-manager.ts';
import type { FileContent } from '#shared/transfer/table.ts';
import { runWorker, WorkerLimitError } from '../../../platform/run-worker.ts';
import type { WorkbookResult } from './workbook.ts';
import type { ReadRequest } from './worker.ts';

/** `sheets`: those of a workbook that have data. */
export type OpenedFile = Readonly<{ sheets?: readonly string[] }> &
  (Readonly<{ content: FileContent }> | Readonly<{ error: Required<FileMessage> }>);

const SHORT_TEXT_BYTES = 256 * 1024;
const TIMEOUT_SECONDS = 30;

const ZIP = [0x50, 0x4b, 3, 4];
/** An .xls file, or a workbook with a password. */
const OLE = [0xd0, 0xcf, 0x11, 0xe0];

/**
 * @param sheet the sheet of a workbook
 * @param signal aborts the work and rejects the promise
 */
export async function openFile(
  bytes: Uint8Array,
  sheet?: string,
  signal: AbortSignal = new AbortController().signal,
): Promise<OpenedFile> {
  const startsWith = (signature: readonly number[]) => signature.every((byte, at) => bytes[at] === byte);
  if (bytes.length === 0) return { error: fileMessage('empty') };
  if (startsWith(OLE)) return { error: fileMessage('notWorkbook') };
  const converted = convertFilamentManager(bytes);
  if (converted !== null) return { content: converted };
  const { WORKER_SCRIPT, readShortText } = await import('./worker-script.ts');
  const inWorker = <T>(request: ReadRequest) =>
    runWorker<T>(WORKER_SCRIPT, request, TIMEOUT_SECONDS * 1_000, signal);
  try {
    if (startsWith(ZIP)) {
      const read = await inWorker<WorkbookResult>({ as: 'workbook', bytes, sheet });
      return 'issue' in read ? { sheets: read.sheets, error: issueMessage(read.issue) } : read;
    }
    const content =
      readShortText !== undefined && bytes.length <= SHORT_TEXT_BYTES
        ? readShortText(bytes)
        : await inWorker<string | null>({ as: 'text', bytes });
    return content === null ? { error: fileMessage('notText') } : { content };
  } catch (cause) {
    signal.throwIfAborted();
    if (cause instanceof WorkerLimitError)
      return { error: fileMessage('tooSlow', { seconds: TIMEOUT_SECONDS }) };
    throw cause;
  }
}
