/** Tells a changer which slots a print uses, confirms that it will, and puts the person's own map back afterwards. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';
import type { ReplacedMap } from '#shared/domain/printers/connection-schema.ts';
import { DriverError } from '../../driver.ts';
import type { ChangerState, ToolMap } from './changer.ts';

/** The caller has just checked that it may start, and that must still hold. A status alone can take over 2 s. */
const MAX_MAPPING_MS = 8000;
const RECHECK_MS = 200;
const UNCONFIRMED = 'The tool map was not confirmed';

type Printer = Readonly<{
  /** Runs G-code, and rejects with Klipper's error or after `timeoutMs`. */
  run: (script: string, timeoutMs: number) => Promise<unknown>;
  /** Returns a report that is no older than the call. */
  status: () => Promise<PrinterReport>;
  /** The changer as last reported. */
  changer: () => ChangerState | null;
  timeoutMs: number;
}>;

/**
 * Resolves once the printer is idle and reports the map, and the start must follow at once. Does nothing for a printer
 * with fixed tools. Rejects only with errors that mean that the print did not begin (see `Driver.start`).
 */
export async function sendToolMap(printer: Printer, map: ToolMap): Promise<void> {
  if (map.length === 0 && printer.changer() === null) return;
  const deadline = performance.now() + Math.min(printer.timeoutMs, MAX_MAPPING_MS);
  function remainingMs() {
    const ms = deadline - performance.now();
    if (ms <= 0) throw new DriverError('refused', UNCONFIRMED);
    return ms;
  }

  try {
    // Most changers accept a map in the middle of a print, and would change that print's filament.
    const before = await printer.status();
    requireIdle(before);
    const script = commandsFor(printer.changer(), map).join('\n');
    if (script !== '') await printer.run(script, remainingMs());
    let after = await printer.status();
    // Klipper counts as busy for a moment after some commands, such as those that set a changer's lights.
    while (after.state === 'busy' && performance.now() + 2 * RECHECK_MS < deadline) {
      await sleep(RECHECK_MS);
      after = await printer.status();
    }
    requireIdle(after);
    if (after.file !== before.file || after.outcome !== before.outcome) throw new DriverError('busy');
    verify(printer.changer(), map);
    remainingMs();
  } catch (cause) {
    if (
      !(cause instanceof DriverError) ||
      ['busy', 'notReady', 'switchedOff', 'trayMissing', 'wrongKey'].includes(cause.code)
    )
      throw cause;
    throw new DriverError('refused', cause.detail || UNCONFIRMED, { cause });
  }
}

/** The map that `sent` would replace for good, or undefined if it changes nothing or the changer forgets it by itself. */
export function mapReplacedBy(changer: ChangerState | null, sent: ToolMap): ReplacedMap | undefined {
  if (!changer?.restore || changer.isBypassed) return undefined;
  if (sent.every(({ tool, slot }) => changer.slotOf(tool) === slot)) return undefined;
  const before = toolSlotsOf(changer).flatMap((slot, tool) => (slot === null ? [] : { tool, slot }));
  return { before, sent };
}

/** Puts a map back on an idle printer, unless a person has set another since the print. Rejects if it does not read back. */
export async function restoreToolMap(printer: Printer, { before, sent }: ReplacedMap): Promise<void> {
  const askedAt = performance.now();
  const report = await printer.status();
  requireIdle(report);
  // After a freeze, another print may have begun, whose filament the map would change.
  if (performance.now() - askedAt > MAX_MAPPING_MS) throw new DriverError('busy');
  const changer = printer.changer();
  if (!changer?.restore) throw new DriverError('refused', UNCONFIRMED);
  const isIn = (map: ToolMap, tool: number) =>
    map.some((entry) => entry.tool === tool && entry.slot === changer.slotOf(tool));
  // A start may have failed halfway through the map, and a run-out may have moved a tool to another spool.
  const isOurs = sent.every(
    ({ tool }) => isIn(sent, tool) || isIn(before, tool) || report.toolSlots[tool] === changer.slotOf(tool),
  );
  const moved = before.filter(({ tool }) => !isIn(before, tool));
  if (!isOurs || moved.length === 0) return;
  await printer.run(changer.restore(moved).join('\n'), printer.timeoutMs);
  await printer.status();
  const restored = printer.changer();
  if (moved.some(({ tool, slot }) => restored?.slotOf(tool) !== slot))
    throw new DriverError('refused', UNCONFIRMED);
}

/** The map as it is now. A changer that goes on from another spool after a run-out changes it. */
export function toolSlotsOf(changer: ChangerState | null): PrinterReport['toolSlots'] {
  if (changer === null) return [];
  const { trays, isBypassed, slotOf } = changer;
  const slots = Array.from({ length: MAX_TOOLS }, (_, tool) => {
    const tray = isBypassed ? trays.find(({ external }) => external) : trays[(slotOf(tool) ?? 0) - 1];
    return tray?.slot ?? null;
  });
  return slots.slice(0, slots.findLastIndex((slot) => slot !== null) + 1);
}

function requireIdle({ state, busyWith }: PrinterReport): void {
  if (state === 'busy' || state === 'printing' || state === 'paused')
    throw new DriverError('busy', busyWith?.text);
  if (state !== 'idle') throw new DriverError(state === 'off' ? 'switchedOff' : 'notReady');
}

/** Returns the changer if it can feed from all of the map's slots. */
function requireTrays(changer: ChangerState | null, map: ToolMap): ChangerState {
  // The changer was enabled or disabled after the trays were chosen.
  if (changer === null || map.length === 0) throw new DriverError('trayMissing');
  for (const { slot } of map) {
    const tray = changer.trays[slot - 1];
    if (tray === undefined || tray.loaded === false) throw new DriverError('trayMissing', tray?.label);
    if (changer.isBypassed && !tray.external) throw new DriverError('refused', 'The bypass is in use');
  }
  return changer;
}

function commandsFor(state: ChangerState | null, map: ToolMap): string[] {
  const changer = requireTrays(state, map);
  return changer.isBypassed ? [] : changer.commands(map);
}

/** Changers answer "ok" to commands that they reject, and say why only in the console. */
function verify(state: ChangerState | null, map: ToolMap): void {
  const { trays, isBypassed, slotOf } = requireTrays(state, map);
  for (const { tool, slot } of isBypassed ? [] : map) {
    if (slotOf(tool) === slot) continue;
    const [wanted, actual] = [slot, slotOf(tool) ?? 0].map((number) => trays[number - 1]?.label);
    throw new DriverError(
      'refused',
      `T${tool} is mapped to ${actual ?? 'nothing'} instead of ${wanted ?? slot}`,
    );
  }
}
