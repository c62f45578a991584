/** Tells printers apart. An address is no evidence, and a cloned SD card copies a server's id. */
import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { reportedText } from './machine.ts';

const MAX_MACS = 8;

/** What distinguishes printers that have the same identity. Each may be unknown, and each can change. */
export const Marks = z.strictObject({
  name: reportedText().nullable().meta({ description: 'Its host name, or else the name that it was given.' }),
  board: reportedText().nullable().meta({ description: "The serial number of its computer's processor." }),
  macs: z.array(reportedText()).max(MAX_MACS).readonly().meta({ description: 'Its MAC addresses.' }),
  instance: reportedText()
    .nullable()
    .meta({ description: 'Which of several servers on that computer it is.' }),
});
export type Marks = Readonly<z.output<typeof Marks>>;

export const NO_MARKS: Marks = { name: null, board: null, macs: [], instance: null };

type Description = Readonly<{ identity: string | null; marks: Marks }>;

/** Sorts the marks that both have into those that agree and those that do not. */
function compareMarks(one: Marks, other: Marks) {
  const same: (keyof Marks)[] = [];
  const changed: (keyof Marks)[] = [];
  for (const mark of ['name', 'board', 'instance'] as const)
    if (one[mark] !== null && other[mark] !== null) (one[mark] === other[mark] ? same : changed).push(mark);
  if (one.macs.length > 0 && other.macs.length > 0)
    (one.macs.some((mac) => other.macs.includes(mac)) ? same : changed).push('macs');
  return { same, changed };
}

/** Whether nothing tells two printers of one kind apart. */
export const looksAlike = (one: Description, other: Description): boolean =>
  one.identity === other.identity && compareMarks(one.marks, other.marks).changed.length === 0;

/** What is reported now replaces what was pinned. A server lists only the network interfaces that are in use. */
export const mergeMarks = (pinned: Marks, reported: Marks = NO_MARKS): Marks => ({
  name: reported.name ?? pinned.name,
  board: reported.board ?? pinned.board,
  macs: distinct([...pinned.macs, ...reported.macs]).slice(-MAX_MACS),
  instance: reported.instance ?? pinned.instance,
});

/**
 * Judges a printer that its driver has accepted as having the pinned identity. It is `unclear` if it leaves out what
 * would tell it from another printer.
 * @param others the shop's other printers of that kind
 */
export function recognise(
  pinned: Description,
  reported: Description,
  others: readonly Description[],
): 'same' | 'other' | 'unclear' {
  const fitsAnother = others.some((other) => looksAlike(other, reported) && !looksAlike(other, pinned));
  const { same, changed } = compareMarks(pinned.marks, reported.marks);
  if (changed.length === 0)
    return !fitsAnother ? 'same' : pinned.identity === reported.identity ? 'unclear' : 'other';
  // Matching hardware excuses a new name or a new network interface, but not both: some boards share a serial number.
  const isVouchedFor = same.includes('board') || same.includes('macs');
  const isMinor = changed.length === 1 && (changed[0] === 'name' || changed[0] === 'macs');
  return isVouchedFor && isMinor && !fitsAnother ? 'same' : 'other';
}
