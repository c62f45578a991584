/** Whether a printer can take any print now. */
import type { Printer } from '../model.ts';
import { plateState } from '../machines/confirmation.ts';
import { shutdownOf } from '../machines/power.ts';
import { type Machine, NEEDS_CLEARING, type TrayFacts } from '../machines/schema.ts';
import { unexpectedHeater } from '../machines/consent.ts';
import { type MachineStatus, reportedMachine, standingFault } from '../machines/status.ts';
import { SETUP_PROBLEMS } from '../printers/connection-schema.ts';
import { isSameValue } from '../canonical.ts';
import type { Id } from '../text.ts';
import type { Unavailability } from './blockers.ts';
import type { BlockerOf } from './schema.ts';

/**
 * The blockers that follow from the printer's record.
 * @param print a print that already holds the printer, to check it again
 */
export function recordBlockers(printer: Printer, print: Id | null = null): Unavailability[] {
  const { connection, state } = printer;
  const blockers: Unavailability[] = [];
  if (printer.retired) blockers.push({ code: 'retired' });
  if (printer.print !== print || connection?.external) blockers.push({ code: 'busy' });
  if (printer.fault) blockers.push({ code: 'fault', fault: printer.fault });
  if (connection?.identityInDoubt) blockers.push({ code: 'identityInDoubt' });
  if (plateState(printer) === 'occupied') blockers.push({ code: NEEDS_CLEARING });
  if (state === 'maintenance') blockers.push({ code: state });
  if (shutdownOf(printer)) blockers.push({ code: 'switchedOff' });
  return blockers;
}

type StateBlocker = BlockerOf<'offline' | 'switchedOff' | 'inUse' | 'noStorage' | 'notReady'>;

/** Returns null only for an idle printer that has no problem. A paused print is never resumed or replaced. */
export function stateBlocker(status: MachineStatus | undefined): StateBlocker | null {
  if (status?.state === 'offline' && status.problem && SETUP_PROBLEMS.has(status.problem.code))
    return { code: 'offline', problem: status.problem.code };
  if (status === undefined || status.stale || status.state === 'offline') return { code: 'offline' };
  const { state, problem, storage } = status;
  if (state === 'off') return { code: 'switchedOff' };
  if (state !== 'idle' && state !== 'error') return { code: 'inUse' };
  if (state === 'idle' && (problem?.code === 'storageMissing' || (storage?.state ?? 'ready') !== 'ready'))
    return { code: 'noStorage' };
  if (problem !== null) return { code: 'notReady', problem: problem.code };
  return state === 'error' ? { code: 'notReady' } : null;
}

/** The blockers that follow from a connected printer's live status. */
export function statusBlockers(
  { connection, fault }: Printer,
  status: MachineStatus | undefined,
): Unavailability[] {
  // The records already say if the printer is switched off.
  if (connection === null || shutdownOf({ connection })) return [];
  const blocker = stateBlocker(status);
  const isClosable = status?.busyWith?.kind === 'question' && status.controls?.includes('close-prompt');
  if (blocker?.code === 'inUse' && status?.state === 'busy' && isClosable) return [{ code: 'prompt' }];
  if (blocker !== null) return [blocker];
  const blockers: Unavailability[] = [];
  if (fault === null && status && standingFault(status)) blockers.push({ code: 'faultReported' });
  const hot = unexpectedHeater(connection, status?.temperatures ?? []);
  if (hot) blockers.push({ code: 'heaters', heater: hot.heater, target: hot.target ?? 0 });
  // The records are behind the printer, so `apply` would check a start against facts that no longer hold.
  if (hasOtherHardware(reportedMachine(status) ?? connection.machine, connection.machine))
    blockers.push({ code: 'settling' });
  return blockers;
}

/**
 * Whether the printer now reports different nozzles, tool mapping or slot labels than the records have. Such
 * a change affects every print.
 */
const hasOtherHardware = (reported: Machine, committed: Machine) =>
  reported.toolMapping !== committed.toolMapping ||
  !isSameValue(reported.nozzles, committed.nozzles) ||
  (reported.trays.length === 0) !== (committed.trays.length === 0) ||
  reported.trays.some(({ slot, label }) =>
    committed.trays.some((old) => old.slot === slot && old.label !== label),
  );

/** The trays whose reports differ from the records. They delay only the prints that might use them. */
export function unsettledTrays(reported: Machine, committed: Machine): readonly TrayFacts[] {
  if (isSameValue(reported.trays, committed.trays)) return [];
  const changed = committed.trays.filter((old) => !reported.trays.some((tray) => isSameValue(tray, old)));
  return [
    ...changed,
    ...reported.trays.filter(({ slot }) => !committed.trays.some((old) => old.slot === slot)),
  ];
}
