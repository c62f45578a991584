/** Sorts error codes by what they mean in Creality Print's and 3dpmon's tables. */
import type { PrinterFault } from '#shared/contract/printer-status.ts';
import type { Status } from './messages.ts';

const KINDS: readonly (readonly [PrinterFault['kind'], readonly number[]])[] = [
  ['temperature', [4, 5, 201, 209, 2092, 2509, 2510, 2515, 2516, 2564, 2565]],
  ['firmware', [1, 2, 3, 110, 111, 112, 2000, 2001, 2002, 2060, 2090, 2091, 2093]],
  ['runout', [116, 2839, 20010]],
  ['filament', [528, 2789, 2836, 2845, 30000, 30010]],
  // What the camera has seen, and notices about the camera and the storage.
  ['attention', [8, 101, 103, 104, 117, 206, 500, 503, 504, 508, 509, 510, 523, 529]],
];

export function errorOf({ err }: Status): PrinterFault | null {
  if (!err?.errcode) return null;
  const { errcode, key, value } = err;
  // `key` is the more exact of the two, and the one that the printer's screen shows.
  const kindOf = (code: number | null) => KINDS.find(([, codes]) => codes.includes(code ?? 0))?.[0];
  return { kind: kindOf(errcode) ?? kindOf(key) ?? 'other', code: String(key || errcode), text: value ?? '' };
}

/** Whether a fault ends a print and stops the next. Other faults at most pause a print, and leave it to a person. */
export const isSerious = (fault: PrinterFault | null): boolean =>
  fault !== null && fault.kind !== 'attention' && fault.kind !== 'runout';
