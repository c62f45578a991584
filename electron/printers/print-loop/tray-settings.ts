/** What the owner tells a printer about its trays: a spool that was loaded in PrintRaft, the slots for a print, and its own map afterwards. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { colourHex } from '#shared/domain/filaments/matching.ts';
import { familyOf } from '#shared/domain/filaments/materials.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import type { ConnectedPrinter } from '#shared/domain/machines/connected.ts';
import { descriptionOf } from '#shared/domain/machines/slot-states.ts';
import type { AttemptedPrint } from '#shared/domain/prints/schema.ts';
import { type Driver, DriverError, type TraySetting } from '../drivers/driver.ts';
import { commit, type ShopAccess } from '../outbox/outbox.ts';

const MAX_LOST_SETTINGS = 3;
/** The problems that a printer's next report shows, so that a command waits for their end. */
const PASSING: readonly string[] = ['busy', 'notReady', 'switchedOff', 'unreachable', 'timeout'];

export type DueTray = TraySetting & Readonly<{ spool: string }>;

/** Returns null unless the printer is idle. Some firmware refuses the change during a print. */
export function dueTray(
  { spools, filaments }: Shop,
  printer: Printer,
  report: PrinterReport,
): DueTray | null {
  if (report.state !== 'idle' || report.problem !== null) return null;
  for (const committed of printer.connection?.machine.trays ?? []) {
    const { slot, label } = committed;
    const spool = spools.get(printer.loaded[slot - 1]);
    const filament = spool?.link.setsTray ? filaments.get(spool.filament) : undefined;
    if (spool === undefined || filament === undefined || spool.doubt !== null) continue;
    const tray = report.trays.find((candidate) => candidate.slot === slot && candidate.label === label);
    // An uncommitted change may be a setting that a person made at the printer, which must not be overwritten.
    if (tray === undefined || tray.loaded === false || descriptionOf(tray) !== descriptionOf(committed))
      continue;
    const hex = filament.hex ?? colourHex(filament.colour);
    return { spool: spool.id, slot, material: familyOf(filament), colourHex: hex, nozzleC: filament.nozzleC };
  }
  return null;
}

export const traysFor = ({ materials }: AttemptedPrint, { toolMapping, trays }: PrinterReport) =>
  toolMapping === 'mapped' && trays.length > 0
    ? materials.flatMap(({ tool, slot }) => (slot === null ? [] : { tool, slot }))
    : [];

/**
 * Puts a changer's own tool map back, and commits that. A changer that refuses it is not asked again, since the next
 * start waits for this, and Today tells a person instead. Rejects with NotCommitted or DriverError.
 */
export async function restoreMap(
  access: ShopAccess,
  { id, connection }: ConnectedPrinter,
  driver: Driver,
): Promise<void> {
  const { replacedMap, generation } = connection;
  let refused = false;
  try {
    if (replacedMap) await driver.restoreMap?.(replacedMap);
  } catch (cause) {
    if (!(cause instanceof DriverError) || PASSING.includes(cause.code)) throw cause;
    refused = true;
  }
  await commit(access, { type: 'printer.mapRestored', printer: id, generation, refused });
}

export class TraySetter {
  readonly #access: ShopAccess;
  readonly #printer: string;
  /** How often in a row the connection was lost while a setting was being sent. */
  #lostSettings = 0;

  constructor(access: ShopAccess, printer: string) {
    this.#access = access;
    this.#printer = printer;
  }

  /**
   * Sends a tray setting, and commits that it was sent, even if the printer refused it. The tray stays due only if the
   * connection was lost, or the owner changed, before that commit.
   */
  async set({ spool, ...setting }: DueTray, driver: () => Driver): Promise<void> {
    try {
      await driver().setTray?.(setting);
    } catch (cause) {
      const isLost = cause instanceof DriverError && cause.code === 'unreachable';
      if (isLost ? ++this.#lostSettings < MAX_LOST_SETTINGS : !(cause instanceof DriverError)) throw cause;
    }
    this.#lostSettings = 0;
    await commit(this.#access, {
      type: 'printer.traySet',
      printer: this.#printer,
      spool,
      slot: setting.slot,
    });
  }
}
