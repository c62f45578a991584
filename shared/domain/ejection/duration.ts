/** How long a printer takes to eject a part, from the end of the last layer. Slicers' estimates leave that out. */
import { sumBy } from '../../lib/arrays.ts';
import { MINUTE_MS } from '../../lib/time.ts';
import { upperCase } from '../letter-case.ts';
import type { Print, Printer } from '../model.ts';
import { type Ejection, withoutComments } from './schema.ts';

/** About how long a bed takes to cool from 60 °C to 30 °C. */
const COOLING_SECONDS = 1_200;
/** The allowance for a warmer room or a hotter bed, which slow the next ejection down. */
const SPARE_MS = 10 * MINUTE_MS;
const COOLING = /^\s*(?:M19[01]|TEMPERATURE_WAIT)\b/im;
/**
 * A pause in G-code. `P` is in milliseconds and `S` in seconds. Bambu Lab's firmware takes both after `M400`
 * too.
 */
const DWELL = /^\s*(?:G0?4|M400) *([PS])(\d+(?:\.\d+)?)/gim;

function statedSeconds(snippet: string): number {
  const gcode = withoutComments(snippet);
  const dwells = [...upperCase(gcode).matchAll(DWELL)];
  const seconds = sumBy(dwells, ([, unit, amount]) => Number(amount) / (unit === 'P' ? 1_000 : 1));
  return seconds + (COOLING.test(gcode) ? COOLING_SECONDS : 0);
}

/**
 * How long the printer's recent ejections took. Until one has been timed, it is the sum of the waits in the
 * printer's snippet.
 */
export function ejectionMs({ ejectSeconds, ejectSnippet }: Printer, source: Ejection['source']): number {
  if (source === null) return 0;
  return 1_000 * (ejectSeconds[source] ?? (source === 'snippet' ? statedSeconds(ejectSnippet) : 0));
}

/**
 * How long an ejection may take before it raises an alarm: 1.5 times as long as usual, plus 10 minutes. One that has
 * never been timed gets at least 30 minutes, since it may wait for the bed to cool.
 */
export function ejectionLimitMs(printer: Printer, source: Ejection['source']): number {
  const expectedMs = ejectionMs(printer, source);
  const isTimed = source !== null && printer.ejectSeconds[source] !== null;
  return (
    1.5 * (isTimed ? expectedMs : Math.max(expectedMs, 1_000 * COOLING_SECONDS)) + (isTimed ? SPARE_MS : 0)
  );
}

/**
 * When a print that ejects its part finished its last layer, in epoch milliseconds. Null until then, and for
 * a print that does not eject.
 */
export const ejectingSince = (print: Print | undefined): number | null =>
  print?.attempt?.ejection?.source ? (print.reading?.track?.madeAt ?? null) : null;

/**
 * The time until a running print ends, with its ejection. The forecast and every screen use this.
 * @param printingMs what is left according to the printer or the slicer
 */
export function timeLeftMs(
  printer: Printer,
  print: Print | undefined,
  printingMs: number,
  now: number,
): number {
  const ejectMs = ejectionMs(printer, print?.attempt?.ejection?.source ?? null);
  const since = ejectMs > 0 ? ejectingSince(print) : null;
  return Math.max(0, (since === null ? printingMs : since - now) + ejectMs);
}

/**
 * Returns `ejectSeconds` after another ejection. The latest has half the weight, since cooling follows the room's
 * temperature: 600 s so far and then 800 s gives 700 s.
 */
export function withEjection({ ejectSeconds }: Printer, source: Ejection['source'], seconds: number) {
  if (source === null) return ejectSeconds;
  return { ...ejectSeconds, [source]: Math.round(((ejectSeconds[source] ?? seconds) + seconds) / 2) };
}
