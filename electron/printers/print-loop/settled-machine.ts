/**
 * Decides when a printer's nozzles and trays have been stable for long enough to be committed. The nozzles, the list of
 * trays and each tray settle separately, so that one flapping sensor holds up nothing else. Times are monotonic ms.
 */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { type Machine, UNKNOWN_MACHINE } from '#shared/domain/machines/schema.ts';
import { reportedMachine } from '#shared/domain/machines/status.ts';
import { isSameValue } from '#shared/domain/canonical.ts';

const SETTLE_MS = 2_000;
/** The settling time for a change that the running print may have caused by moving filament past a sensor. */
const MOVING_MS = 60_000;
/**
 * The changes that a fact may make at the usual settling time: enough to swap a spool or two. Each further change
 * doubles the time.
 */
const FREE_CHANGES = 6;
/** The longest wait. A fact that lasts twice as long has stopped flapping. */
const MAX_SETTLE_MS = 300_000;

/** `changes` counts the earlier values that settled. `isMoving` means that a print may have caused this one. */
type Fact = Readonly<{ value: unknown; since: number; changes: number; isMoving: boolean }>;

export type TrackedMachine = Readonly<{
  report: PrinterReport;
  /** The machine as last reported. Null if the report does not describe it. */
  machine: Machine | null;
  /** The facts that settle separately. The key is `nozzles`, `layout` or a tray's slot number. */
  facts: ReadonlyMap<string | number, Fact>;
}>;

const layoutOf = ({ toolMapping, unknownPart, trays }: Machine) => [
  toolMapping,
  unknownPart ?? null,
  ...trays.map(({ slot, label }) => [slot, label]),
];

const waitMs = ({ changes }: Fact) =>
  Math.min(MAX_SETTLE_MS, SETTLE_MS * 2 ** Math.max(0, changes - FREE_CHANGES));

export function trackMachine(
  last: TrackedMachine | null,
  report: PrinterReport,
  now: number,
): TrackedMachine {
  const machine = reportedMachine(report);
  if (last !== null && isSameValue(machine, last.machine)) return { ...last, report };
  const facts = new Map(last?.facts);
  function track(key: string | number, value: unknown, isMoving = false) {
    const old = facts.get(key);
    if (old !== undefined && isSameValue(old.value, value)) return;
    const lastedMs = now - (old?.since ?? -Infinity);
    const isCalm = old === undefined || lastedMs >= 2 * MAX_SETTLE_MS;
    const changes = isCalm ? 0 : old.changes + Number(lastedMs >= waitMs(old));
    facts.set(key, { value, since: now, changes, isMoving });
  }
  if (machine !== null) {
    track('nozzles', machine.nozzles);
    track('layout', layoutOf(machine));
    for (const tray of machine.trays) {
      const before = last?.report.trays.find(({ slot }) => slot === tray.slot);
      const isUsed = tray.external || (before?.feeding === true && tray.loaded === false);
      track(tray.slot, tray, isUsed && before?.loaded !== tray.loaded);
    }
  }
  return { report, machine, facts };
}

/** Returns the facts to commit, or null. A printer's first report need not settle. */
export function settledMachine(
  tracked: TrackedMachine | null,
  committed: Machine,
  now: number,
): Machine | null {
  if (!tracked?.machine || isSameValue(tracked.machine, committed)) return null;
  const { machine, facts, report } = tracked;
  if (isSameValue(committed, UNKNOWN_MACHINE)) return machine;
  function hasSettled(key: string | number) {
    const fact = facts.get(key);
    const movingMs = fact?.isMoving && report.state === 'printing' ? MOVING_MS : 0;
    return fact !== undefined && now - fact.since >= Math.max(waitMs(fact), movingMs);
  }
  const { toolMapping, unknownPart, trays } = hasSettled('layout') ? machine : committed;
  const settled: Machine = {
    nozzles: hasSettled('nozzles') ? machine.nozzles : committed.nozzles,
    trays: trays.map((tray) => {
      const { slot, label } = tray;
      const source = hasSettled(slot) ? machine : committed;
      return source.trays.find((other) => other.slot === slot && other.label === label) ?? tray;
    }),
    toolMapping,
    ...(unknownPart && { unknownPart }),
  };
  return isSameValue(settled, committed) ? null : settled;
}
