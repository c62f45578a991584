/**
 * The complaints of Klipper's latest print. Pushed lines tell where in the file they appeared. Only the stored console
 * tells which of them answered a typed command, so each new one is checked there before it is reported.
 */
import type { Complaint } from '#shared/contract/printer-status.ts';
import { complaintOf, withComplaint } from '../complaints.ts';
import { type ConsoleLine, FILE_ENDED, FILE_OPENED, isAnswer } from './console.ts';

/** The lines from the opening of a file until its end. A long print's opening has left the store. */
function linesOfPrint(lines: readonly ConsoleLine[], file: string, endedAt: number): ConsoleLine[] {
  const rest = lines.slice(lines.findLastIndex(({ text }) => text.startsWith(`File opened:${file} `)) + 1);
  const end = rest.findIndex(
    ({ text, at }) => at > endedAt || FILE_ENDED.test(text) || FILE_OPENED.test(text),
  );
  return end < 0 ? rest : rest.slice(0, end);
}

/** An unknown command is told by its name, because a typed one may wait for minutes behind a line of the file. */
function complaintsIn(lines: readonly ConsoleLine[]): (readonly [Complaint, isAnswer: boolean])[] {
  const typed = new Set<string>();
  let typedAt = -Infinity;
  return lines.flatMap(({ text, isCommand, at }) => {
    if (isCommand) {
      typedAt = at;
      for (const word of text.toUpperCase().match(/^\w+/gm) ?? []) typed.add(word);
    }
    const complaint = isCommand ? null : complaintOf(text);
    if (complaint === null) return [];
    const { command } = complaint;
    if (command !== null) return [[complaint, typed.delete(command)] as const];
    return [[complaint, isAnswer({ text, at }, typedAt)] as const];
  });
}

export class PrintComplaints {
  /** The complaints that have been checked. */
  list: Complaint[] = [];
  #unchecked: Complaint[] = [];

  get hasUnchecked(): boolean {
    return this.#unchecked.length > 0;
  }

  /** @param byte the position in the file, or null between prints. A file's first lines run before its status arrives. */
  hear(line: string, byte: number | null): void {
    if (FILE_OPENED.test(line)) this.#unchecked = [];
    const complaint = complaintOf(line, byte ?? 0);
    if (complaint === null) return;
    if (byte !== null && this.list.some(({ text }) => text === complaint.text))
      this.list = withComplaint(this.list, complaint);
    else this.#unchecked = withComplaint(this.#unchecked, complaint);
  }

  /** Drops the answers to typed commands, and adds what was said before the connection, at no known position. */
  check(lines: readonly ConsoleLine[], file: string, endedAt: number): void {
    const stored = complaintsIn(linesOfPrint(lines, file, endedAt));
    const own = stored.flatMap(([complaint, wasAsked]) => (wasAsked ? [] : [complaint]));
    const has = (list: readonly Complaint[], { text }: Complaint) =>
      list.some((complaint) => complaint.text === text);
    const all = stored.map(([complaint]) => complaint);
    const heard = [
      ...this.list,
      ...this.#unchecked.filter((complaint) => has(own, complaint) || !has(all, complaint)),
    ];
    this.list = [...own.filter((complaint) => !has(heard, complaint)), ...heard].reduce(withComplaint, []);
    this.#unchecked = [];
  }
}
