/** Reads a printer's live status. */
import type { CameraFinding, Machine, PrinterFault, TrayFacts } from './schema.ts';

/**
 * The faults that put a printer on hold until a person releases it: heater and firmware faults, and whichever
 * fault has halted it.
 */
export const latchingFaults = ({ state, faults }: Pick<MachineStatus, 'state' | 'faults'>): PrinterFault[] =>
  faults.filter(
    ({ kind }, index) => kind === 'temperature' || kind === 'firmware' || (state === 'error' && index === 0),
  );

/** The first latching fault that is not over. */
export const standingFault = (status: Pick<MachineStatus, 'state' | 'faults'>): PrinterFault | undefined =>
  latchingFaults(status).find(({ past }) => !past);

/** Findings that are about the printer's surroundings, and do not mean that the print has failed. */
const NO_FAILURES: readonly CameraFinding[] = ['objectOnBed', 'pileUp'];

/** What the printer has detected and still reports, if that means that its print may have failed. */
export const failureFinding = ({ faults }: Pick<MachineStatus, 'faults'>): CameraFinding | undefined =>
  faults.find(({ finding, past }) => finding && !past && !NO_FAILURES.includes(finding))?.finding;

/** The part of a printer's live status that the rules read. See `PrinterStatus` in the contract. */
export type MachineStatus = Machine &
  Readonly<{
    state: 'offline' | 'off' | 'idle' | 'busy' | 'printing' | 'paused' | 'error';
    stale?: boolean;
    busyWith?: Readonly<{ kind: string }> | null;
    controls?: readonly string[];
    faults: readonly PrinterFault[];
    problem: Readonly<{ code: string; detail: string }> | null;
    storage: Readonly<{ state: 'ready' | 'missing' | 'unusable' }> | null;
    emptyTools?: readonly number[];
    temperatures: readonly Readonly<{ heater: 'nozzle' | 'bed' | 'chamber'; target: number | null }>[];
  }>;

/** Returns the nozzles, trays and tool mapping in a status, or null if the printer's state makes them unreliable. */
export function reportedMachine(status: MachineStatus | undefined): Machine | null {
  if (status === undefined || status.stale || ['offline', 'off', 'error'].includes(status.state)) return null;
  const { nozzles, toolMapping, unknownPart } = status;
  const trays = status.trays.map((tray): TrayFacts => {
    const { slot, label, external, loaded, material, colourHex, profileId, tag } = tray;
    return { slot, label, external, loaded, material, colourHex, profileId, tag, nozzles: tray.nozzles };
  });
  return { nozzles, trays, toolMapping, ...(unknownPart && { unknownPart }) };
}

/**
 * The tools whose sensor detects no filament. Sensors are ignored while the status is stale or the printer is
 * not idle.
 */
export const emptyToolsOf = (status: MachineStatus | undefined): readonly number[] =>
  status?.state === 'idle' && !status.stale ? (status.emptyTools ?? []) : [];
