/** Reads the errors and unknown commands on a firmware's console. Pure. */
import { type Complaint, MAX_COMPLAINTS, MAX_STATUS_TEXT } from '#shared/contract/printer-status.ts';

/** Klipper's and Marlin's `Unknown command:"X"`, and Prusa's `Unknown M code: M999`. Some repeat the line number. */
const UNKNOWN = /^(?:\/\/ |echo: ?|Error: ?)?(Unknown (?:command|[GM] code):? ?"?(?:N\d+ )?([^\s"*]*).*)/i;
/** Marlin only remarks on a move that it leaves out for want of homing. */
const ERROR = /^(?:!! ?|Error: ?|echo: ?(?=Home \w+ First))(.+)/i;
/** A line that was damaged on its way is no complaint, because the host sends it again. */
const DAMAGED_LINE = /^Error:.*(?:line ?number|checksum|format error|expected line)/i;

/** Returns null unless the console line is a complaint. */
export function complaintOf(line: string, byte: number | null = null): Complaint | null {
  const [, text, command] = UNKNOWN.exec(line) ?? ERROR.exec(line) ?? [];
  if (text === undefined || DAMAGED_LINE.test(line)) return null;
  return {
    text: text.trim().slice(0, MAX_STATUS_TEXT),
    command: command ? command.toUpperCase().slice(0, MAX_STATUS_TEXT) : null,
    byte,
  };
}

/** Adds a complaint, or moves it to the end. A repeat at the same position changes nothing, and so causes no report. */
export function withComplaint(list: readonly Complaint[], complaint: Complaint): Complaint[] {
  const { text, byte } = complaint;
  if (list.some((candidate) => candidate.text === text && candidate.byte === byte)) return [...list];
  return [...list.filter((candidate) => candidate.text !== text), complaint].slice(-MAX_COMPLAINTS);
}
