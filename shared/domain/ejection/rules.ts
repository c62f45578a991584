/** Whether a print clears its own plate. The planner, preflight, the screens and `apply` all ask these functions. */
import type { Plate } from '../files/schema.ts';
import type { LibraryFile, Print, Printer } from '../model.ts';
import { commandsIn } from './gcode.ts';
import { reachObstacle, statedObstacle } from './reach.ts';
import { type Ejection, type Obstacle, type SnippetFault, SURROUNDING_BYTES } from './schema.ts';
import { buildSize, snippetFor } from './snippet.ts';

/** A plate of a library file. `Requirements`, from `ShopFacts.compatibility(job, printer)`, is one. */
export type FilePlate = Readonly<{ file: LibraryFile | undefined; plate: Plate | undefined }>;

export const heightOf = ({ plate }: FilePlate): number | null => plate?.scan?.heightMm ?? null;

/**
 * How many more prints may clear the plate before a person has to, including a running one. `plates` is Infinity
 * without a plate changer.
 */
export function ejectionsLeft(printer: Printer): Readonly<{ cycles: number; plates: number }> {
  return {
    cycles: Math.max(0, printer.maxCycles - printer.cycles),
    plates: printer.stackSize === null ? Infinity : printer.platesLeft,
  };
}

/**
 * Returns why printing the plate would leave the printer waiting for a person, or null if it would clear
 * itself.
 * @param left the ejections left, which a forecast passes in. Each ejection uses one cycle and one plate, and
 * a person's confirmation restores `cycles`.
 */
export function ejectionObstacle(
  printer: Printer,
  subject: FilePlate,
  left = ejectionsLeft(printer),
): Obstacle | null {
  const { selfClearing, connection, ejectSnippet, maxEjectHeightMm } = printer;
  const { file } = subject;
  const heightMm = heightOf(subject);
  if (!selfClearing || connection === null) return 'off';
  if (file === undefined || (!file.ejects && ejectSnippet === '')) return 'notMarked';
  if (heightMm === null && maxEjectHeightMm !== null) return 'heightUnknown';
  if ((heightMm ?? 0) > (maxEjectHeightMm ?? Infinity)) return 'tooTall';
  if (!file.ejects) return prepare(printer, subject).obstacle ?? limitReached(left);
  // A person who marked a file as ejecting has vouched for its own plates, but not for other parts that are sliced with
  // its end code.
  return (file.inheritsEjection ? statedObstacle(printer, subject.plate) : null) ?? limitReached(left);
}

const limitReached = ({ cycles, plates }: ReturnType<typeof ejectionsLeft>) =>
  plates <= 0 ? 'stackEmpty' : cycles <= 0 ? 'cycleLimit' : null;

/** How a new attempt will eject its part, or undefined if neither the printer nor the file ejects. */
export function planEjection(printer: Printer, subject: FilePlate): Ejection | undefined {
  const obstacle = ejectionObstacle(printer, subject);
  // A file that is marked as ejecting always runs its ejection, and uses a plate of the stack, even if that
  // does not count as clearing the plate.
  if (subject.file?.ejects) return { source: 'file', addedText: '', obstacle, cleared: false };
  if (obstacle === 'off') return undefined;
  const gcode = obstacle === null && prepare(printer, subject).gcode;
  if (typeof gcode !== 'string') return { source: null, addedText: '', obstacle, cleared: false };
  const maxHeightMm = buildSize(printer, subject.plate, 'heightMm');
  const macros = Object.entries(printer.connection?.commands ?? {}).filter(([, effects]) => effects !== null);
  const addedText = withSetUpAndCleanUp(gcode);
  return {
    source: 'snippet',
    addedText,
    addedBytes: new TextEncoder().encode(addedText).length + SURROUNDING_BYTES,
    ...(maxHeightMm !== null && { maxHeightMm }),
    ...(macros.length > 0 && { macros: Object.fromEntries(macros) }),
    obstacle,
    cleared: false,
  };
}

/** Whether a running print will clear its plate if it ends well. */
export const willEject = (print: Print | undefined): boolean =>
  print?.outcome === 'running' && print.attempt?.ejection?.obstacle === null;

/**
 * Whether a print's file may eject its part, whether or not that counts as clearing the plate. The file of a
 * print that was started outside PrintRaft has no `ejects` mark, so on a self-clearing printer it may.
 */
export const mayEject = (printer: Printer | undefined, { attempt, outside }: Print): boolean =>
  outside === null ? Boolean(attempt?.ejection?.source) : printer?.selfClearing === true;

export const hasSkipped = ({ reading }: Print): boolean =>
  reading !== null && (reading.skippedParts > 0 || (reading.track?.skipped.length ?? 0) > 0);

/** Why a finished print is still on the plate, or null if it was never going to leave it. */
export function obstacleOf({ outcome, attempt, stoppedAtEnd }: Print): Obstacle | null {
  const obstacle = stoppedAtEnd ? 'stopped' : (attempt?.ejection?.obstacle ?? null);
  return outcome === 'done' && obstacle !== 'off' ? obstacle : null;
}

/** A snippet as filled in for a plate, and why it would not clear that plate. */
type Prepared = Readonly<{ gcode: string | SnippetFault; obstacle: Obstacle | null }>;

/** Caches each printer's G-code by plate, because the planner asks about every job. Records are immutable. */
const prepared = new WeakMap<Printer, Map<Plate | undefined, Prepared>>();

function prepare(printer: Printer, subject: FilePlate): Prepared {
  const byPlate = prepared.get(printer) ?? new Map<Plate | undefined, Prepared>();
  const result = byPlate.get(subject.plate) ?? judgeSnippet(printer, subject);
  prepared.set(printer, byPlate.set(subject.plate, result));
  return result;
}

function judgeSnippet(printer: Printer, subject: FilePlate): Prepared {
  const heightMm = heightOf(subject);
  const gcode = snippetFor(printer, subject.plate, heightMm);
  if (typeof gcode === 'string') return { gcode, obstacle: reachObstacle(printer, subject.plate, gcode) };
  const needsHeight = heightMm === null && /noNumber|belowBed/.test(gcode.problem);
  return { gcode, obstacle: needsHeight ? 'heightUnknown' : gcode.problem };
}

/**
 * Surrounds a snippet with the commands that make it safe:
 * - The heaters go off before it, since it may wait for the bed to cool before the end code turns them off.
 * - They go off again after it, since waiting with `M190 R25` also sets a target.
 * - `M400` keeps the printer from reporting the end while it is still pushing.
 * - `G90` undoes a `G91`, which would otherwise outlast the print.
 */
function withSetUpAndCleanUp(gcode: string): string {
  const off = ['M104 S0', 'M140 S0'];
  const others = commandsIn(gcode).flatMap(({ name }) => {
    if (name === 'SET_HEATER_TEMPERATURE') return 'TURN_OFF_HEATERS';
    return name === 'M141' || name === 'M191' ? 'M141 S0' : [];
  });
  return [...off, gcode, 'M400', 'G90', ...off, ...new Set(others)].join('\n');
}
