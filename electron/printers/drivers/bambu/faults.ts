/** Describes `print_error` and HMS (health management system) codes, which printers send without any text. */
import type { PrinterFault } from '../../../../shared/contract/printer-status.ts';
import { hasBit, type Print } from './messages.ts';

const MAX_FAULTS = 8;
const SIGNATURE_REQUIRED_BIT = 29;
const SIGNATURE_REJECTED = '0500-0500-0001-0007';
const CANCELLED = ['0300-400C', '0500-400E'];
/** By a person, or by a command in the file. */
const PAUSED = ['0300-8001', '0300-8013'];
/** HMS severities run from 1 (fatal) to 4 (information). */
const INFORMATION = 4;

/** The first match wins. Modules 07, 12 and 18 are the AMS, AMS lite and AMS HT. */
const DESCRIPTIONS: readonly (readonly [RegExp, PrinterFault['kind'], string])[] = [
  [/^0300-80(04|15)$|^(07|12|18)..-(8011|2.00-0002-0001)$/, 'runout', ''],
  [/^0300-4006$/, 'filament', 'The nozzle is clogged.'],
  [/^(07|12|18)..-8010$/, 'filament', 'The spool or filament is stuck.'],
  [/^(07|12|18)..-8012$/, 'filament', 'The AMS does not know which tray to use.'],
  [/^(07|12|18)/, 'filament', 'Check the AMS and the filament path.'],
  [/^0300-(8008$|0200-)/, 'temperature', 'The nozzle temperature is abnormal.'],
  [/^0300-(8009$|0100-)/, 'temperature', 'The bed temperature is abnormal.'],
  [/^0300-4000$/, 'attention', 'Homing the Z axis failed.'],
  [/^0300-8002$/, 'attention', 'The first layer may have defects.'],
  [/^0300-8003$/, 'attention', 'The camera detected spaghetti.'],
  [/^0300-8005$/, 'attention', 'The toolhead cover has come off.'],
  [/^0300-8006$/, 'attention', 'The build plate is missing or out of place.'],
  [/^0300-8007$/, 'attention', 'A power cut interrupted the print.'],
  [/^0300-800A$/, 'attention', 'Purged filament is piling up.'],
  [/^0300-800F$/, 'attention', 'The door is open.'],
  [/^0300-8017$/, 'attention', 'There is an object on the bed.'],
  [/^0500-400[23]$/, 'attention', 'The printer cannot read the file.'],
];

/** Formats 32-bit numbers as the printer's screen and Bambu Lab's wiki do, such as `0300-400C`. */
const formatCode = (...numbers: number[]) =>
  numbers
    .flatMap((number) => [number >>> 16, number & 0xffff])
    .map((half) => half.toString(16).toUpperCase().padStart(4, '0'))
    .join('-');

const hmsCodes = ({ hms = [] }: Print) =>
  hms.flatMap(({ attr = 0, code = 0 }) => (code >>> 16 < INFORMATION ? formatCode(attr, code) : []));

export const isCancelCode = (code = 0) => CANCELLED.includes(formatCode(code));
export const isFailureCode = (code = 0) =>
  code !== 0 && !isCancelCode(code) && !PAUSED.includes(formatCode(code));

/** Whether the printer accepts only commands that Bambu Lab's own software has signed. */
export const needsDeveloperMode = (status: Print) =>
  status.fun === undefined
    ? hmsCodes(status).includes(SIGNATURE_REJECTED)
    : hasBit(status.fun, SIGNATURE_REQUIRED_BIT);

export function faultsOf(status: Print): PrinterFault[] {
  const { print_error: error = 0 } = status;
  const codes = new Set([...(isFailureCode(error) ? [formatCode(error)] : []), ...hmsCodes(status)]);
  codes.delete(SIGNATURE_REJECTED);
  return [...codes].slice(0, MAX_FAULTS).map((code) => {
    const [, kind = 'other', text = ''] = DESCRIPTIONS.find(([pattern]) => pattern.test(code)) ?? [];
    return { kind, code, text };
  });
}
