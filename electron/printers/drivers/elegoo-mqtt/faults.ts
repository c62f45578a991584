/** The codes in `exception_status`, as runnane/elegoo-web lists them. */
import type { PrinterFault } from '#shared/contract/printer-status.ts';
import type { CameraFinding } from '#shared/domain/machines/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { findingFault } from '../findings.ts';

/** Also raised for a moment during each ordinary change of filament. */
const CANVAS_RUNOUT = 1211;
const MAX_FAULTS = 8;

const FINDINGS = new Map<number, CameraFinding>([
  [1301, 'spaghetti'],
  [1302, 'defect'],
]);

/** The most serious first. */
const FAULTS: readonly (readonly [PrinterFault['kind'], string, ...number[]])[] = [
  ['temperature', 'The bed’s heater or sensor has failed.', 101, 102, 106],
  ['temperature', 'The nozzle’s heater or sensor has failed.', 103, 104, 105],
  ['temperature', 'The printer has overheated.', 107, 108, 902, 903],
  ['firmware', 'The firmware has stopped, or has lost a controller.', 801, 802, 803],
  ['firmware', 'A motor driver has failed.', 1104, 1105, 1106],
  ['runout', '', 109, CANVAS_RUNOUT, 1260],
  ['filament', 'The Canvas does not answer.', 1210],
  ['filament', 'The filament cannot be cut.', 1231, 1232, 1262],
  ['filament', 'The filament is stuck or tangled.', 1220, 1241, 1242, 1243, 1244, 1251, 1252, 1263, 1264],
  ['attention', '', ...FINDINGS.keys()],
  ['attention', 'The toolhead’s cover is off.', 707, 1261],
  ['other', 'Homing or levelling has failed.', 304, 704],
  ['other', 'A fan has failed.', 701, 702, 703, 705, 706],
];

export function faultsOf(codes: readonly number[], isPaused: boolean): PrinterFault[] {
  const current = distinct(codes).filter((code) => isPaused || code !== CANVAS_RUNOUT);
  const known = FAULTS.flatMap(([kind, text, ...own]) =>
    own
      .filter((code) => current.includes(code))
      .map((code) => {
        const finding = FINDINGS.get(code);
        return finding ? findingFault(finding, String(code)) : { kind, code: String(code), text };
      }),
  );
  const others = current.map(String).filter((code) => !known.some((fault) => fault.code === code));
  return [...known, ...others.map((code) => ({ kind: 'other' as const, code, text: '' }))].slice(
    0,
    MAX_FAULTS,
  );
}
