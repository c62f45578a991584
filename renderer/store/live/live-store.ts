/** The latest status of each connected printer. It is separate from the replica because it changes every second. */
import { create } from 'zustand';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Pushes } from '#shared/contract/protocol.ts';
import { shareStructure } from '../../lib/structural-sharing.ts';

/** The statuses by printer id. Unchanged statuses, and unchanged parts of a status, keep their identity. */
export type Statuses = ReadonlyMap<string, PrinterStatus>;

export const useLive = create<Readonly<{ statuses: Statuses }>>()(() => ({ statuses: new Map() }));

/** Re-renders on each of this printer's reports, so use it in small components. */
export function useLiveStatus(printer: string): PrinterStatus | undefined {
  return useLive(({ statuses }) => statuses.get(printer));
}

/** A farm reports many times a second, and each update of the store runs every tile's selectors. */
const BATCH_MS = 500;

const waiting = new Map<string, PrinterStatus>();
let timer: ReturnType<typeof setTimeout> | undefined;

/** Applies a change of state at once, and collects mere readings for a moment. */
export function receiveStatuses(push: Pushes['printers']): void {
  const known = useLive.getState().statuses;
  const isReading = ({ printer, state, stale }: PrinterStatus) =>
    known.get(printer)?.state === state && known.get(printer)?.stale === stale;
  if (push.removed.length > 0 || !push.statuses.every(isReading)) return applyStatuses(push);
  for (const status of push.statuses) waiting.set(status.printer, status);
  timer ??= setTimeout(() => applyStatuses({ statuses: [], removed: [] }), BATCH_MS);
}

export function applyStatuses({ statuses: received, removed }: Pushes['printers']): void {
  const changed = [...[...waiting.values()].filter(({ printer }) => !removed.includes(printer)), ...received];
  waiting.clear();
  clearTimeout(timer);
  timer = undefined;
  const statuses = new Map(useLive.getState().statuses);
  for (const id of removed) statuses.delete(id);
  for (const status of changed)
    statuses.set(status.printer, shareStructure(statuses.get(status.printer), status));
  useLive.setState({ statuses });
}

/** Call when the window loses its workstation. Each status stays stale until a new one replaces it. */
export function markStatusesStale(): void {
  const statuses = [...useLive.getState().statuses.values(), ...waiting.values()].map((status) => ({
    ...status,
    stale: true,
  }));
  applyStatuses({ statuses, removed: [] });
}
