/** The reasons for which dispatch waits, and what ends each. Dispatch, Today and the forecast all use these rules. */
import type { PrinterStatus } from '../contract/printer-status.ts';
import { asIfOn, isOnStandby } from '../domain/machines/power.ts';
import { type MachineStatus, reportedMachine } from '../domain/machines/status.ts';
import type { Printer, Shop } from '../domain/model.ts';
import { type jobBlock, type PrinterBlock, printerBlock } from '../domain/preflight/automatic.ts';
import { statusBlockers, unsettledTrays } from '../domain/preflight/availability.ts';
import { lacksModel } from '../domain/preflight/blockers.ts';
import type { Blocker, BlockerCode } from '../domain/preflight/schema.ts';
import type { AttemptReason } from '../domain/printers/connection-schema.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import type { Id } from '../domain/text.ts';

export type LiveStatus = MachineStatus &
  Pick<PrinterStatus, 'stale' | 'remainingSeconds' | 'plug' | 'stalled'>;

export type WaitInput = Readonly<{
  shop: Pick<Shop, 'settings'>;
  statuses: ReadonlyMap<Id, LiveStatus>;
  /** Epoch milliseconds. */
  now: number;
  /** Why automatic dispatch is halted for the whole shop, if it is. */
  halt?: 'superseded' | 'clock' | null | undefined;
}>;

/** A job and a printer that nearly suit each other, and what is in the way. */
export type Nearest = Readonly<{ job: Id; printer: Id; blockers: readonly Blocker[] }>;

/** Why a printer or a job does not start automatically now. `until` is in epoch milliseconds. */
export type Wait =
  | PrinterBlock
  | Readonly<
      | { code: 'quietHours' | 'stagger' | 'spoolChange'; until: number }
      | { code: 'noJob' | 'needsSpool'; nearest?: Nearest | undefined }
      | { code: NonNullable<WaitInput['halt']> | 'switchingOn' | 'spares' | 'slicing' }
      // The rest apply only to jobs.
      | { code: NonNullable<ReturnType<typeof jobBlock>> }
      | { code: 'failedStarts'; count: number; reason: AttemptReason }
      | { code: 'noPrinter' | 'notLoaded' | 'noFreePrinter'; nearest?: Nearest | undefined }
      | { code: 'unknownModel' | 'unknownPart' | 'unscanned' | 'shortfall' | 'stock' }
    >;

/** Returns why a printer cannot take any job. Quiet hours and staggering are left to `shopWait`. */
export function printerWait({ shop, statuses, now, halt }: WaitInput, printer: Printer): Wait | null {
  const block = printerBlock(printer, settingsOf(shop), now);
  if (block !== null && block.code !== 'unconfirmed') return block;
  if (halt) return { code: halt };
  return statusBlockers(printer, statuses.get(printer.id))[0] ?? block;
}

/** Like `printerWait`, but a printer on standby counts as switched on, because a job would wake it. */
export function awakeWait(input: WaitInput, printer: Printer): Wait | null {
  const { shop, statuses, now, halt } = input;
  if (!isOnStandby(printer, statuses.get(printer.id))) return printerWait(input, printer);
  return printerBlock(asIfOn(printer), settingsOf(shop), now) ?? (halt ? { code: halt } : null);
}

/** Whether a printer is on standby, and could take a job as soon as it is up. */
export const canWake = (input: WaitInput, printer: Printer): boolean =>
  isOnStandby(printer, input.statuses.get(printer.id)) && awakeWait(input, printer) === null;

export const hasPrint = ({ print, connection }: Printer): boolean =>
  print !== null || Boolean(connection?.external);

/** The blockers in a printer's status that would stop its next print. Being in use by its present print does not count. */
export const obstructions = (printer: Printer, status: MachineStatus | undefined) =>
  statusBlockers(printer, status).filter(({ code }) => code !== 'inUse' || !hasPrint(printer));

/** Whether a printer's status keeps it from taking any job. If that lasts, the status becomes `stalled`. */
export function isObstructed(printer: Printer, status: MachineStatus): boolean {
  if (obstructions(printer, status).length > 0) return true;
  const reported = reportedMachine(status);
  const committed = printer.connection?.machine;
  return !hasPrint(printer) && !!reported && !!committed && unsettledTrays(reported, committed).length > 0;
}

/** What a person can do about a wait. Each is a button on Today. */
export const WAIT_ACTIONS = [
  'clearPlate',
  'coolDown',
  'dismissPrompt',
  'switchOn',
  'reconnect',
  'loadFilament',
  'changeSpool',
  'reorder',
  'start',
  'acceptFile',
  'enableControl',
  'openPrinter',
  'openJob',
  'openShop',
] as const;

/** The buttons that can appear beside the reason why a job waits, on any screen. */
export type Fix =
  | (typeof WAIT_ACTIONS)[number]
  | 'chooseSpool'
  | 'addSpool'
  | 'addFile'
  | 'addPrinter'
  | 'editJob'
  | 'editPrinter'
  | 'endMaintenance'
  | 'resumeJob';

type Rule = Readonly<{
  /**
   * The button of the wait's item on Today. `listed` means that Today has another item for the cause, such as a plate
   * to clear. Null means that nobody is told, because the shop chose the wait or work is under way.
   */
  action: (typeof WAIT_ACTIONS)[number] | 'listed' | null;
  /** The buttons that remove the cause, best first. If omitted, `action` is the only one. */
  fixes?: readonly Fix[];
  /** Nobody can say when the wait ends, so the forecast does not count on the printer. */
  isOpenEnded?: true;
  /**
   * The forecast leaves an automatic printer out, as with `isOpenEnded`, but the agenda still asks people to
   * prepare it.
   */
  suspends?: true;
  /** The wait usually ends within seconds, so it counts only once the printer's status is `stalled`. */
  mayPass?: true;
}>;

const EXPECTED: Rule = { action: null };
const LOAD: Rule = { action: 'changeSpool' };
const CHOOSE: Rule = { ...LOAD, fixes: ['chooseSpool'] };
/** The Start dialog shows the reason, and lets a person overrule it. */
const BY_HAND: Rule = { action: 'start' };
const SET_UP: Rule = { ...BY_HAND, fixes: ['editPrinter'] };
const JOB: Rule = { action: 'openJob', fixes: ['editJob'] };
const SLICE: Rule = { ...JOB, fixes: ['addFile'] };
const INSPECT: Rule = { action: 'listed', fixes: ['openPrinter'] };
const MACHINE: Rule = { action: 'openPrinter', isOpenEnded: true };

/**
 * The rule for each wait and blocker. The type requires all of them, so a new one cannot go unreported.
 *
 * A wait that protects nothing is a bug. When you add one, say here what it protects:
 * - `plate`, `unconfirmed`, `historyUnread`: the head, from a part on the plate.
 * - `fault`, `faultReported`, `notReady`: the machine and the building.
 * - `busy`, `inUse`, `prompt`, `heaters`, `maintenance`: work in progress, and a hand in the printer.
 * - `identityInDoubt`, `superseded`, `clock`: the right machine, and one start for each confirmation.
 * - `offline`, `switchedOff`, `noStorage`, `settling`: a start, which could not arrive or would be judged by
 *   old facts.
 * - The mismatches, `unknownModel`, `noFilament`, `unlinked`: the printer and the part.
 * - `unscanned`, `hotendsUnread`, `mayBeCut`: the head, the spool and the count of parts, from a file that is
 *   not what its summary says.
 * - `grams`, `shortfall`, `runsOut`, `neededLater`, `slotInDoubt`, `changeByHand`: a print that nobody is
 *   there to refill, and filament that other jobs were promised.
 * - `failures`, `failedStarts`: filament and the queue, from a printer or a file that keeps failing.
 * - `mixedPlate`: a held order's parts, and the other orders on a plate from being printed twice.
 * - `onTrial`, `unknownPart`: an unattended print, from a driver that has never worked on this machine.
 * - `spoolChange`: urgent work and the night, from a printer that never stands still.
 * - Approval, holds, pauses, quiet hours and staggering: what the shop has chosen.
 */
const RULES: Readonly<Record<Wait['code'] | BlockerCode, Rule>> = {
  manual: EXPECTED,
  // Until its trial print, a printer is treated like a manual one: Today asks a person to confirm its plate,
  // and then to start the job.
  onTrial: EXPECTED,
  notConnected: EXPECTED,
  retired: { action: null, fixes: ['openPrinter'] },
  maintenance: { action: null, fixes: ['endMaintenance'], isOpenEnded: true },
  paused: { action: null, suspends: true },
  quietHours: EXPECTED,
  stagger: EXPECTED,
  busy: { action: null, fixes: ['openPrinter'] },
  switchingOn: EXPECTED,
  spares: EXPECTED,
  slicing: EXPECTED,
  noFreePrinter: EXPECTED,
  noCopies: { action: null, fixes: ['editJob'] },

  superseded: { action: 'openShop', isOpenEnded: true },
  clock: { action: 'openShop', suspends: true },
  controlOff: { action: 'enableControl', suspends: true },

  plate: { action: 'listed', fixes: ['clearPlate'] },
  unconfirmed: { action: 'listed' },
  identityInDoubt: { ...INSPECT, suspends: true },
  fault: { ...INSPECT, isOpenEnded: true },
  faultReported: { ...INSPECT, isOpenEnded: true },

  failures: { action: 'clearPlate', isOpenEnded: true },
  heaters: { action: 'coolDown', suspends: true },
  prompt: { action: 'dismissPrompt', suspends: true },
  switchedOff: { action: 'switchOn', suspends: true },
  offline: { ...MACHINE, action: 'reconnect', mayPass: true },
  inUse: { ...MACHINE, mayPass: true },
  notReady: { ...MACHINE, mayPass: true },
  settling: { ...MACHINE, mayPass: true },
  noStorage: MACHINE,

  needsSpool: LOAD,
  spoolChange: LOAD,
  noFilament: { action: 'loadFilament', fixes: ['changeSpool'] },
  noSpool: LOAD,
  notLoaded: LOAD,
  slotEmpty: LOAD,
  wrongSlot: LOAD,
  material: LOAD,
  colour: LOAD,
  otherSpool: { ...LOAD, fixes: ['changeSpool', 'editJob'] },
  spoolElsewhere: LOAD,
  grams: LOAD,
  runsOut: LOAD,
  neededLater: LOAD,
  shortfall: { action: 'reorder', fixes: ['addSpool'] },
  slotInDoubt: CHOOSE,
  slotChanged: CHOOSE,
  unlinked: CHOOSE,

  unknownModel: BY_HAND,
  unscanned: BY_HAND,
  mixedPlate: JOB,
  mayBeCut: { action: 'acceptFile' },
  recordOnly: BY_HAND,
  noFile: BY_HAND,
  stock: BY_HAND,
  changeByHand: BY_HAND,
  unknownPart: BY_HAND,
  sharedSpool: BY_HAND,
  noPrinter: { ...BY_HAND, fixes: ['addPrinter'] },
  noJob: BY_HAND,
  model: { ...BY_HAND, fixes: ['addFile', 'editPrinter'] },
  nozzle: { ...BY_HAND, fixes: ['editPrinter', 'addFile'] },
  plateType: SET_UP,
  ejectHeight: { ...BY_HAND, fixes: ['addFile'] },
  slots: SET_UP,
  tag: { ...BY_HAND, fixes: ['editJob', 'editPrinter'] },
  notAllowed: SET_UP,

  held: { action: 'listed', fixes: ['resumeJob'] },
  failedStarts: { action: 'listed' },
  unapproved: { action: 'listed', fixes: ['openJob'] },
  otherPrinter: JOB,
  fileDeleted: SLICE,
  hotendsUnread: SLICE,
  format: SLICE,
  slicedMaterial: { ...JOB, fixes: ['editJob', 'addFile'] },
  changer: SLICE,
  missingTool: SLICE,
  unlistedTool: JOB,
  volume: SLICE,
};

export const nearestOf = (wait: Wait): Nearest | undefined => ('nearest' in wait ? wait.nearest : undefined);

/** The cause of a wait is its first blocker, if it names any. */
export const causeOf = (wait: Wait): Wait | Blocker => nearestOf(wait)?.blockers[0] ?? wait;

export const ruleOf = (wait: Wait): Rule => RULES[causeOf(wait).code];

/** The buttons that remove a cause, best first. Every blocker has one. */
export function fixesFor(cause: Wait | Blocker): readonly Fix[] {
  if ('link' in cause) return ['chooseSpool'];
  if (cause.code === 'model' && lacksModel(cause)) return ['editPrinter'];
  // If the printer itself reports its nozzle, editing the printer would not help. Only another file does.
  if ('reported' in cause) return ['addFile'];
  const { action, fixes } = RULES[cause.code];
  return fixes ?? (action === null || action === 'listed' ? [] : [action]);
}

/** Whether a wait has only just begun, and will probably end by itself. */
export const isPassing = (wait: Wait, status: LiveStatus | undefined): boolean =>
  ruleOf(wait).mayPass === true && status?.stalled === false;
