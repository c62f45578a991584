/**
 * Lets printers that share a host take turns to upload, whichever workstations own them. Servers on one host may share
 * temporary files: Moonraker names its own after the current second.
 */
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Shop } from '#shared/domain/model.ts';
import { byId } from '#shared/domain/text.ts';

type Statuses = ReadonlyMap<string, Pick<PrinterStatus, 'state' | 'stale' | 'uploadProgress'>>;

const hostOf = (url: string) => new URL(url).hostname.replace(/^(localhost|\[::1\])$/, '127.0.0.1');

/**
 * Whether the upload for printer `id` has to wait. The earliest attempt goes first, and every workstation reads that
 * order from the log. An attempt whose printer is not idle lets the others pass, and then waits for them to finish.
 */
export function mustWaitForHost(
  { printers, prints }: Pick<Shop, 'printers' | 'prints'>,
  statuses: Statuses,
  id: string,
): boolean {
  const printer = printers.get(id);
  const print = prints.get(printer?.print);
  if (!printer?.connection || print === undefined) return false;
  const host = hostOf(printer.connection.url);
  return [...printers.values()].some((other) => {
    const rival = prints.get(other.print);
    const status = statuses.get(other.id);
    if (other.id === id || rival?.attempt?.state !== 'uploading' || status?.stale !== false) return false;
    const isAhead =
      status.uploadProgress !== null || (status.state === 'idle' && byId(rival.id, print.id) < 0);
    return isAhead && other.connection !== null && hostOf(other.connection.url) === host;
  });
}
