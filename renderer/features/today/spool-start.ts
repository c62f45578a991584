/** Whether recording a spool lets a printer start at once, and which job. */
import { emptyToolsOf } from '#shared/domain/machines/status.ts';
import { jobView } from '../../store/replica/names.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useAgenda } from '../dispatch/plan-store.ts';
import { isReadyAfter } from '../dispatch/selectors.ts';
import { isWholeChange, type Loaded, type Start } from './direct-start.ts';

/** Whether the printer only waits for filament, so that a recorded spool may start a print at once. */
export function useWaitsForSpool(printer: string): boolean {
  const isReady = useLivePrinter(printer, (live, tables) => isReadyAfter('spool', live, tables));
  return isReady === true;
}

/**
 * Returns the start of the job that a spool was suggested for. A printer that reports its filament has yet to confirm
 * the change, so its start is left to dispatch.
 */
export function useSpoolStart(printer: string): (loaded: Loaded) => Start | null {
  const change = useAgenda(({ spoolChanges }) =>
    spoolChanges.find((candidate) => candidate.printer === printer),
  );
  const isDelayed = useAgenda(({ delay }) => delay !== null);
  const waits = useWaitsForSpool(printer);
  const name = useLivePrinter(printer, ({ printer: { connection }, status }, { jobs }) => {
    const reports = Boolean(connection?.machine.trays.length) || (status && emptyToolsOf(status).length > 0);
    return status?.state === 'idle' && !reports ? jobView(jobs.get(change?.job))?.name : undefined;
  });
  return (loaded) =>
    change && name && waits && !isDelayed && isWholeChange(change.loads, loaded)
      ? { name, command: { type: 'job.start', id: change.job, printer } }
      : null;
}
