/** Sorts error codes by what they mean in Creality Print's and 3dpmon's tables. */
import type { PrinterFault } from '#shared/contract/printer-status.ts';
import type { CameraFinding } from '#shared/domain/machines/schema.ts';
import { findingFault } from '../findings.ts';
import type { Status } from './messages.ts';

const KINDS: readonly (readonly [PrinterFault['kind'], readonly number[]])[] = [
  ['temperature', [4, 5, 201, 209, 2092, 2509, 2510, 2515, 2516, 2564, 2565]],
  ['firmware', [1, 2, 3, 110, 111, 112, 2000, 2001, 2002, 2060, 2090, 2091, 2093]],
  ['runout', [116, 2839, 20010]],
  ['filament', [528, 2789, 2836, 2845, 30000, 30010]],
  // Notices about the camera and the storage.
  ['attention', [504, 508, 509, 510, 529]],
];

const FINDINGS: readonly (readonly [CameraFinding, readonly number[]])[] = [
  ['defect', [8, 101, 206, 500]],
  ['firstLayer', [103, 503]],
  ['warping', [117, 523]],
  ['objectOnBed', [104]],
  ['pileUp', [119, 527]],
];

const lookUp = <T>(table: readonly (readonly [T, readonly number[]])[], code: number | null) =>
  table.find(([, codes]) => codes.includes(code ?? 0))?.[0];

export function errorOf({ err }: Status): PrinterFault | null {
  if (!err?.errcode) return null;
  const { errcode, key, value } = err;
  // `key` is the more exact of the two, and the one that the printer's screen shows.
  const code = String(key || errcode);
  const faultFor = (number: number | null): PrinterFault | undefined => {
    const finding = lookUp(FINDINGS, number);
    const kind = lookUp(KINDS, number);
    return finding ? findingFault(finding, code) : kind && { kind, code, text: value ?? '' };
  };
  return faultFor(errcode) ?? faultFor(key) ?? { kind: 'other', code, text: value ?? '' };
}

/** Whether a fault ends a print and stops the next. Other faults at most pause a print, and leave it to a person. */
export const isSerious = (fault: PrinterFault | null): boolean =>
  fault !== null && fault.kind !== 'attention' && fault.kind !== 'runout';
