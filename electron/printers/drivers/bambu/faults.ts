/** Describes `print_error` and HMS (health management system) codes, which printers send without any text. */
import { faultDetail, type PrinterFault } from '#shared/contract/printer-status.ts';
import type { CameraFinding } from '#shared/domain/machines/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { findingFault } from '../findings.ts';
import { hasBit, type Print } from './messages.ts';

const MAX_FAULTS = 8;
const SIGNATURE_REQUIRED_BIT = 29;
const SIGNATURE_REJECTED = '0500-0500-0001-0007';
const CANCELLED = ['0300-400C', '0500-400E'];
/** The codes for a pause by a person, or by a command in the file. */
const PAUSED = ['0300-8001', '0300-8013'];
/** HMS severities run from 1 to 4. A `print_error` is about the print itself, so it ranks before them. */
export const PRINT_ERROR = 0;
export const FATAL = 1;
export const SERIOUS = 2;
const COMMON = 3;
const INFORMATION = 4;

export type Code = Readonly<{ code: string; severity: number }>;

/** Module 0C is the cameras and the lidar. Its other codes are about those themselves, such as a dirty lens. */
const FINDINGS: readonly (readonly [CameraFinding, RegExp])[] = [
  ['spaghetti', /^(0300-8003|0C00-(8042|C004|0300-0003-00(08|1B)))$/],
  ['collapse', /^0500-8099$/],
  ['airPrinting', /^(0300-800D|030.-(802F|0900-0002-0007)|0C00-(8040|0300-0003-00(0D|10)))$/],
  ['clumping', /^(0300-8014|0C00-(803F|8043|0300-0002-00(0E|1C)))$/],
  ['firstLayer', /^(0300-8002|0C00-(8001|C003|0300-0003-0007))$/],
  ['objectOnBed', /^(0300-8017|0500-806E|0C00-(801[57]|0300-0002-0010))$/],
  ['pileUp', /^(0300-800A|0C00-(8005|C006|0300-0003-0006))$/],
];

/** The first match wins. Modules 07, 12 and 18 are the AMS, AMS lite and AMS HT. */
const DESCRIPTIONS: readonly (readonly [RegExp, PrinterFault['kind'], string])[] = [
  [/^0300-80(04|15)$|^(07|12|18)..-(8011|2.00-0002-0001)$/, 'runout', 'The spool is empty.'],
  [/^0300-4006$/, 'filament', 'The nozzle is clogged.'],
  [/^(07|12|18)..-8010$/, 'filament', 'The spool or filament is stuck.'],
  [/^(07|12|18)..-8012$/, 'filament', 'The AMS does not know which tray to use.'],
  [/^(07|12|18)/, 'filament', 'Check the AMS and the filament path.'],
  // Only a heater's fatal HMS codes are faults. The others are advice, such as that it is cooling slowly.
  [/^0300-(80(08|1B|6E)$|(02|1E)00-0001)/, 'temperature', 'The nozzle temperature is abnormal.'],
  [/^0300-(80(09|6F)$|0100-0001)/, 'temperature', 'The bed temperature is abnormal.'],
  [/^0300-(80(18|70)$|9[0-3]00-0001)/, 'temperature', 'The chamber temperature is abnormal.'],
  [/^0300-40(14|33)$/, 'temperature', 'Homing failed because of a temperature fault.'],
  [/^0300-(804A|9B00-0001-0003)$|^0500-0400-0001-0051$/, 'firmware', 'Check the emergency stop button.'],
  [/^0500-0300-0001-00(0[12]|23)$/, 'firmware', 'A control module has failed. Restart the printer.'],
  [/^0300-4000$/, 'attention', 'Homing the Z axis failed.'],
  [/^0300-8005$/, 'attention', 'The toolhead cover has come off.'],
  [/^0300-8006$/, 'attention', 'The build plate is missing or out of place.'],
  [/^0300-8007$/, 'attention', 'A power cut interrupted the print.'],
  [/^0300-800F$/, 'attention', 'The door is open.'],
  [/^0500-400[23]$/, 'attention', 'The printer cannot read the file.'],
  [/^0500-C010$/, 'attention', 'The memory card cannot be read or written.'],
];

/** Formats 32-bit numbers as the printer's screen and Bambu Lab's wiki do, such as `0300-400C`. */
const formatCode = (...numbers: number[]) =>
  numbers
    .flatMap((number) => [number >>> 16, number & 0xffff])
    .map((half) => half.toString(16).toUpperCase().padStart(4, '0'))
    .join('-');

const hmsCodes = ({ hms = [] }: Print): Code[] =>
  hms.flatMap(({ attr = 0, code = 0 }) => {
    const level = code >>> 16;
    // Some firmware repeats a cancellation here, split between the two numbers.
    if (level === INFORMATION || isCancelCode((attr & 0xffff0000) | (code & 0xffff))) return [];
    return { code: formatCode(attr, code), severity: level === FATAL || level === SERIOUS ? level : COMMON };
  });

export const isCancelCode = (code = 0) => CANCELLED.includes(formatCode(code));

/** Returns a `print_error` or `fail_reason`, unless it only says that someone paused or cancelled. */
export const errorCode = (code = 0): Code[] =>
  code === 0 || isCancelCode(code) || PAUSED.includes(formatCode(code))
    ? []
    : [{ code: formatCode(code), severity: PRINT_ERROR }];

/** Whether the printer accepts only commands that Bambu Lab's own software has signed. */
export const needsDeveloperMode = (status: Print) =>
  status.fun === undefined
    ? hmsCodes(status).some(({ code }) => code === SIGNATURE_REJECTED)
    : hasBit(status.fun, SIGNATURE_REQUIRED_BIT);

/** The errors that stand now. */
export const codesOf = (status: Print): Code[] => [
  ...errorCode(status.print_error),
  ...hmsCodes(status).filter(({ code }) => code !== SIGNATURE_REJECTED),
];

/** A refusal's code, as Bambu Lab's wiki lists it, and what it means or else the printer's reason. */
export function refusalDetail({ err_code = 0, reason = '' }: Print): string {
  const [fault] = faultsOf(errorCode(err_code));
  return fault ? faultDetail({ ...fault, text: fault.text || reason }) : reason;
}

/** Lists each group in turn, with its most serious code first. */
export function faultsOf(...groups: (readonly Code[])[]): PrinterFault[] {
  const sorted = groups.flatMap((group) => group.toSorted((a, b) => a.severity - b.severity));
  return distinct(sorted.map(({ code }) => code))
    .slice(0, MAX_FAULTS)
    .map((code) => {
      const [finding] = FINDINGS.find(([, pattern]) => pattern.test(code)) ?? [];
      if (finding) return findingFault(finding, code);
      const [, kind = 'other', text = ''] = DESCRIPTIONS.find(([pattern]) => pattern.test(code)) ?? [];
      return { kind, code, text };
    });
}
