/**
 * Tells printers apart. An address proves nothing, and a cloned SD card copies a server's id, so printers are also
 * compared by their marks.
 *
 * Moonraker's marks are its host name, processor serial number, MAC addresses and Klipper's configuration path, and
 * OctoPrint's is its title. PrusaLink and Bambu Lab printers have a serial number, so their marks are not compared.
 */
import { distinct } from '../../lib/arrays.ts';
import { type Marks, MAX_MACS, NO_MARKS } from '../machines/schema.ts';
import { lowerCase } from '../letter-case.ts';
import { isSameValue } from '../canonical.ts';
import { type Connection, Traits } from './connection-schema.ts';

type Description = Readonly<{ identity: string | null; marks: Marks }>;
type Kind = Pick<Connection, 'kind'>;

/** Sorts the marks that both have into those that agree and those that do not. */
function compareMarks(a: Marks, b: Marks) {
  const same: (keyof Marks)[] = [];
  const changed: (keyof Marks)[] = [];
  for (const mark of ['name', 'board', 'instance'] as const)
    if (a[mark] !== null && b[mark] !== null) (a[mark] === b[mark] ? same : changed).push(mark);
  if (a.macs.length > 0 && b.macs.length > 0)
    (a.macs.some((mac) => b.macs.includes(mac)) ? same : changed).push('macs');
  return { same, changed };
}

/** Whether nothing tells two printers of one kind apart. */
export const looksAlike = (a: Description, b: Description): boolean =>
  a.identity === b.identity && compareMarks(a.marks, b.marks).changed.length === 0;

/**
 * Whether the hardware shows that two descriptions are of the same machine. A cloned SD card copies
 * everything else. If a printer is connected through two protocols, only its MAC address can match.
 */
export function isSameMachine(a: Description & Kind, b: Description & Kind): boolean {
  if (a.kind !== b.kind) {
    const digits = (mac: string) => lowerCase(mac).replaceAll(':', '');
    const macs = new Set(a.marks.macs.map(digits));
    return b.marks.macs.some((mac) => macs.has(digits(mac)));
  }
  const { same } = compareMarks(a.marks, b.marks);
  return looksAlike(a, b) && (same.includes('board') || same.includes('macs'));
}

/**
 * Updates the pinned marks with the reported ones. MAC addresses are added and not replaced, since a server lists only
 * the network interfaces that are in use.
 */
export const mergeMarks = (pinned: Marks, reported: Marks = NO_MARKS): Marks => ({
  name: reported.name ?? pinned.name,
  board: reported.board ?? pinned.board,
  macs: distinct([...pinned.macs, ...reported.macs]).slice(-MAX_MACS),
  instance: reported.instance ?? pinned.instance,
});

/**
 * Checks the marks of a printer whose driver has accepted its pinned identity. The result is `unclear` if the
 * report lacks the marks that would tell it from another printer.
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
  // If the hardware matches, either the name or the network interface may have changed. Both may not, since
  // some boards share a serial number.
  const isVouchedFor = same.includes('board') || same.includes('macs');
  const isMinor = changed.length === 1 && (changed[0] === 'name' || changed[0] === 'macs');
  return isVouchedFor && isMinor && !fitsAnother ? 'same' : 'other';
}

/** Whether two normalised addresses lead to the same printer, without resolving host names. */
export function isSameEndpoint(url: string, other: string): boolean {
  const endpoint = (text: string) => text.replace(/^https:/, 'http:').replace(/\?.*/, '');
  return endpoint(url) === endpoint(other);
}

/** A key for comparing traits. Parsing puts their fields in a fixed order. */
const traitsKey = (traits: Traits) => JSON.stringify(Traits.parse(traits));

type Pins = Pick<Connection, 'identity' | 'fingerprint'> & Readonly<{ marks?: Marks | undefined }>;

/** Whether `printer.identify` would record anything. */
export const needsIdentifying = (connection: Connection, reported: Pins, traits: Traits): boolean =>
  !connection.identified ||
  traitsKey(connection.traits) !== traitsKey(traits) ||
  !isSameValue(mergeMarks(connection.marks, reported.marks), connection.marks) ||
  (connection.identity === null && reported.identity !== null) ||
  (connection.fingerprint === null && reported.fingerprint !== null);
