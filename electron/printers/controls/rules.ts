/** When a control may be sent, and when it has worked. Pure. See docs/development/printing.md. */
import { CONTROLS } from '#shared/contract/controls.ts';
import { isShown, mayBeSameRun } from '#shared/domain/journal/align.ts';
import type { ControlRequest, PlateObject } from '#shared/contract/printer-control.ts';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { wrongMaterial } from '#shared/contract/run-out.ts';
import type { Shop } from '#shared/domain/model.ts';
import { plateState } from '#shared/domain/machines/confirmation.ts';
import type { ConnectedPrinter } from '#shared/domain/machines/connected.ts';
import type { PrinterProblemCode } from '#shared/domain/printers/connection-schema.ts';
import { standingFault } from '#shared/domain/machines/status.ts';
import type { AttemptedPrint } from '#shared/domain/prints/schema.ts';
import { isRunning } from '../print-loop/runs.ts';

type Refusal = readonly [code: PrinterProblemCode, detail?: string];

export type Situation = Readonly<{
  report: PrinterReport;
  printer: ConnectedPrinter;
  /** The attempt that holds the printer, unless it has been seen to end. */
  attempt: AttemptedPrint['attempt'] | null;
  /** A fault has been seen that is not recorded yet. */
  hasFault: boolean;
  shop: Shop;
}>;

/** A printer that is busy with something `other` may be loading a print that it has yet to name. */
export function hasNoPrint({ state, busyWith, file, outcome }: PrinterReport): boolean {
  if (state !== 'busy') return ['idle', 'off', 'offline'].includes(state);
  return busyWith !== null && (outcome !== null || (file === null && busyWith.kind !== 'other'));
}

/** A printer can look idle for minutes after it has accepted a start. */
export const mayBePrinting = ({ report, attempt }: Situation): boolean =>
  isRunning(report) ||
  (report.state === 'busy' && !hasNoPrint(report)) ||
  (attempt?.state === 'starting' && report.state !== 'error');

/** Whether the printer is as the request would leave it. Null if only its answer tells. */
export function isAchieved(request: ControlRequest, report: PrinterReport): boolean | null {
  if (request.action === 'skip-objects') return request.objects.every((id) => report.skipped.includes(id));
  if (request.action === 'close-prompt') return report.busyWith?.kind !== 'question';
  if (request.action !== 'dry' && request.action !== 'stop-drying') return null;
  const seconds = report.units.find(({ id }) => id === request.unit)?.dryingSeconds ?? null;
  return seconds !== null && seconds > 0 === (request.action === 'dry');
}

/** Returns `done` if there is nothing to send, as for pausing a paused print. */
export function verdictOn(request: ControlRequest, situation: Situation): 'send' | 'done' | Refusal {
  if (request.action === 'emergency-stop') return 'send';
  const { report } = situation;
  const { states, forPrint, betweenPrints, leadsTo } = CONTROLS[request.action];
  if (forPrint) {
    const isMeant = mayBeSameRun(report, { file: request.file ?? null, runId: request.runId ?? null });
    if (!isMeant || hasNoPrint(report)) return ['notPrinting'];
  } else if (betweenPrints && mayBePrinting(situation)) return ['printing'];
  else if (!states.includes(report.state))
    return [report.state === 'busy' ? 'busy' : report.state === 'off' ? 'switchedOff' : 'notReady'];
  const refusal = refusalOf(request, situation);
  if (refusal !== null) return refusal;
  return report.state === leadsTo || isAchieved(request, report) ? 'done' : 'send';
}

const atMost = (value: number | undefined, limitC: number): Refusal | null =>
  (value ?? 0) > limitC ? ['outOfRange', `${value} °C > ${limitC} °C`] : null;

function refusalOf(request: ControlRequest, situation: Situation): Refusal | null {
  const { report, printer, attempt, hasFault } = situation;
  const { limits, units } = report;
  switch (request.action) {
    case 'preheat': {
      if (printer.fault !== null || hasFault || standingFault(report)) return ['held'];
      const { nozzleC, bedC } = request;
      if (nozzleC === undefined && bedC === undefined) return ['outOfRange', 'nozzleC, bedC'];
      return atMost(nozzleC, limits.nozzleC) ?? atMost(bedC, limits.bedC);
    }
    case 'resume': {
      const wrong = report.state === 'paused' ? wrongMaterial(situation.shop, printer, report) : null;
      return wrong && ['wrongMaterial', `${wrong.has.material} ≠ ${wrong.wants.material}`];
    }
    case 'set-speed':
      return limits.speeds.length === 0 || limits.speeds.includes(request.percent)
        ? null
        : ['outOfRange', limits.speeds.map((percent) => `${percent}%`).join(', ')];
    case 'home': {
      if (attempt !== null) return ['printing'];
      // The records may not yet have a print that has just ended.
      const isUnrecorded = report.outcome !== null && !isShown(printer.connection, report);
      const plate = plateState(printer);
      if (isUnrecorded || plate === 'occupied' || plate === 'inUse') return ['plateNotClear'];
      // The plate of a printer that starts nothing by itself has no confirmation, which could lapse.
      const isKnown = plate === 'free' || (printer.state === 'ready' && !printer.connection.confirmation);
      return isKnown || request.plateClear ? null : ['plateUnknown'];
    }
    case 'dry':
    case 'stop-drying': {
      const unit = units.find(({ id }) => id === request.unit);
      if (unit === undefined) return ['outOfRange', `unit: ${units.map(({ id }) => id).join(', ')}`];
      if (unit.maxDryingC === null) return ['unsupportedControl'];
      if (request.action === 'stop-drying') return null;
      // Drying is refused while it is running, because the unit's report could not confirm other values.
      return atMost(request.celsius, unit.maxDryingC) ?? (unit.dryingSeconds ? ['busy'] : null);
    }
    default:
      return null;
  }
}

/**
 * Checks that the objects belong to the print, and that one remains: with none, it would still report a finished print.
 */
export function checkSkip(
  ids: readonly string[],
  objects: readonly PlateObject[],
  { skipped }: PrinterReport,
): Refusal | null {
  if (!ids.every((id) => objects.some((object) => object.id === id))) return ['unknownObject'];
  return objects.every(({ id }) => ids.includes(id) || skipped.includes(id)) ? ['lastObject'] : null;
}

/** A printer that is still parking or cooling is `busy`, and that counts. */
export function hasChangedState(
  { action }: ControlRequest,
  before: PrinterReport,
  { state }: PrinterReport,
): boolean {
  return state !== before.state && state !== 'offline' && !CONTROLS[action].states.includes(state);
}

/** Formats a request's values for the activity log, independently of the language. */
export function valuesOf(request: ControlRequest, units: PrinterReport['units']): string {
  const labelOf = (unit: number) => units.find(({ id }) => id === unit)?.label ?? String(unit);
  switch (request.action) {
    case 'preheat':
      return `${request.nozzleC ?? '–'} / ${request.bedC ?? '–'} °C`;
    case 'set-speed':
      return `${request.percent}%`;
    case 'set-light':
    case 'set-power':
      return request.on ? 'on' : 'off';
    case 'skip-objects':
      return request.objects.join(', ');
    case 'dry':
      return `${labelOf(request.unit)}, ${request.celsius} °C, ${request.hours} h`;
    case 'stop-drying':
      return labelOf(request.unit);
    default:
      return '';
  }
}
