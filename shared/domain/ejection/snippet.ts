/** Turns a printer's ejection snippet into G-code for one plate, or says why it must not be sent. */
import { distinct } from '../../lib/arrays.ts';
import type { Plate } from '../files/schema.ts';
import type { Printer } from '../model.ts';
import { commandsIn, effectsOf, type GcodeCommand, isMove, parametersOf, Toolhead } from './gcode.ts';
import { fillPlaceholders, type Variables, withoutBraces } from './placeholders.ts';
import { CLEARANCE_MM, type KnownCommands, type SnippetFault } from './schema.ts';

/**
 * The height of the sample part that a snippet is tried with before there is a print. It is tall enough for
 * any push.
 */
export const SAMPLE_HEIGHT_MM = 100;
export const SAMPLE_SIZE_MM = 200;
const END_MACRO = /PRINT_?END|END_?PRINT/;

type Size = 'widthMm' | 'depthMm' | 'heightMm';

/** The printer's size along an axis, from its record or else from the slicer's profile. */
export const buildSize = (printer: Printer, plate: Plate | undefined, size: Size): number | null =>
  printer[size] ?? plate?.buildVolume?.[size] ?? null;

/**
 * The values of the slicers' placeholders, by name.
 * @param otherwise the value for each length that is not known. Unless it is NaN, a part whose place is unknown is
 * taken to cover the bed.
 */
function variablesOf(printer: Printer, plate: Plate | undefined, heightMm: number, otherwise: number) {
  const variables = new Map<string, number>();
  const define = (value: number | null | undefined, ...names: string[]) => {
    for (const name of names) variables.set(name, value ?? otherwise);
  };
  define(heightMm, 'max_layer_z', 'layer_z');
  // The offset is 0, because the part's height is measured from its moves, which include the offset already.
  define(0, 'z_offset');
  define(0, 'print_bed_min[0]', 'print_bed_min[1]');
  define(buildSize(printer, plate, 'heightMm'), 'max_print_height', 'printable_height', 'machine_height');
  define(buildSize(printer, plate, 'widthMm'), 'print_bed_max[0]', 'print_bed_size[0]', 'machine_width');
  define(buildSize(printer, plate, 'depthMm'), 'print_bed_max[1]', 'print_bed_size[1]', 'machine_depth');
  for (const axis of [0, 1]) {
    const wholeBed = Number.isNaN(otherwise) ? [] : [0, variables.get(`print_bed_max[${axis}]`)];
    const [min = otherwise, max = otherwise] = plate?.scan?.footprint?.[axis] ?? wholeBed;
    define(min, `first_layer_print_min[${axis}]`);
    define(max, `first_layer_print_max[${axis}]`);
    define(max - min, `first_layer_print_size[${axis}]`);
    define((min + max) / 2, `first_layer_center_no_wipe_tower[${axis}]`);
  }
  return variables;
}

/**
 * Whether the printer lacks a command. An older Klipper does not list numbered commands such as `G1`, so
 * those count as missing only if the list has `G1`.
 */
function isMissing({ name }: GcodeCommand, known: KnownCommands | undefined): boolean {
  return known !== undefined && !(name in known) && ('G1' in known || !/^[GM]\d/.test(name));
}

/**
 * Whether a command goes down to the bed or below. A `Z0` that a person typed is allowed, because a scraper may need it.
 * A macro's parameter may be a height, unless it names another axis.
 */
function reachesBed(command: GcodeCommand, { isRelative, position }: Toolhead): boolean {
  const isMacro = !/^[GMT]\d/.test(command.name);
  const heights = parametersOf(command).filter(({ name }) =>
    isMacro ? !/(?:^|_)[XY](?:_|$)/.test(name) : name === 'Z',
  );
  if (isRelative && isMove(command)) return heights.some(({ value }) => !(value >= 0) && position.Z <= 0);
  return heights.some(({ value, isComputed }) => (isComputed ? !(value > 0) : isMove(command) && value < 0));
}

/**
 * Whether the printer has an end-of-print macro that moves the head, and so needs the motors after the
 * snippet has run.
 */
const endMacroMoves = (known: KnownCommands = {}) =>
  Object.entries(known).some(
    ([name, effects]) =>
      END_MACRO.test(name) &&
      effects?.includes('motorsOff') &&
      effects.some((effect) => effect.startsWith('move')),
  );

/**
 * Runs through the snippet from the lowest height at which it can start, and returns its first unsafe command.
 * `heightMm` is NaN if it is unknown.
 */
function findHazard(filled: string, printer: Printer, heightMm: number): SnippetFault | null {
  const known = printer.connection?.commands;
  const head = new Toolhead();
  head.position.Z = (heightMm || 0) + CLEARANCE_MM;
  // `stated` follows the same moves, but knows its height only once the snippet has set it, since the end
  // code may have lifted the nozzle any distance.
  const stated = new Toolhead();
  let isPushedOff = false;
  let motorsOffBy: string | null = null;
  for (const command of commandsIn(filled)) {
    const text = withoutBraces(`${command.name} ${command.parameters}`.trim());
    // Marlin's `M84 S` only sets a timeout, and `M84 E` leaves the axes on. On Klipper, the only firmware
    // with `known` commands, both stop all motors.
    if (isMissing(command, known) || (known === undefined && /^M(?:18|84) (?:S\d+|E)$/.test(text))) continue;
    head.run(command);
    stated.run(command);
    if (reachesBed(command, head)) return { problem: 'belowBed', text };
    for (const effect of effectsOf(command, known)) {
      if (effect === 'setPosition') return { problem: 'fakesPosition', text };
      if (effect === 'homeZ' && !isPushedOff) return { problem: 'homesOverPart', text };
      if (effect === 'motorsOff') motorsOffBy = text;
      else if (effect === 'homeZ') motorsOffBy = null;
      else if (motorsOffBy !== null && effect !== 'extrude')
        return { problem: 'motorsOff', text: motorsOffBy };
      const hidesHeight = !isMove(command) && (effect === 'moveZ' || effect === 'homeZ');
      if (hidesHeight) head.position.Z = NaN;
      if (hidesHeight || effect === 'unknown') stated.position.Z = NaN;
      // A plate changer works at any height. Otherwise, only a move that is known to be below the part's top
      // pushes the part.
      isPushedOff ||= effect === 'moveXY' && (printer.stackSize !== null || stated.position.Z < heightMm);
    }
  }
  // The upload can move the snippet's own `M84` to after the end code, but not one that is inside a macro.
  return motorsOffBy !== null && !/^M\d/.test(motorsOffBy) && endMacroMoves(known)
    ? { problem: 'motorsOff', text: motorsOffBy }
    : null;
}

function prepare(printer: Printer, variables: Variables): string | SnippetFault {
  const filled = fillPlaceholders(printer.ejectSnippet, variables);
  if (typeof filled !== 'string') return filled;
  const hazard = findHazard(filled, printer, variables.get('max_layer_z') ?? NaN);
  if (hazard === null && commandsIn(filled).length === 0) return { problem: 'noCommand', text: '' };
  return hazard ?? withoutBraces(filled);
}

const sampleOf = (printer: Printer, heightMm: number) =>
  variablesOf(printer, undefined, heightMm, SAMPLE_SIZE_MM);

/** What is wrong with a printer's snippet whatever it prints, or null. */
export function snippetFault(printer: Printer): SnippetFault | null {
  const result = prepare(printer, sampleOf(printer, SAMPLE_HEIGHT_MM));
  const dependsOnPart = typeof result === 'string' || /belowBed|noNumber|noCommand/.test(result.problem);
  return dependsOnPart ? null : result;
}

/** The G-code for a plate whose part is `heightMm` tall, or why there is none. */
export function snippetFor(printer: Printer, plate: Plate | undefined, heightMm: number | null) {
  return snippetFault(printer) ?? prepare(printer, variablesOf(printer, plate, heightMm ?? NaN, NaN));
}

/** A printer's snippet for a part of this height that covers the bed. Empty if a placeholder fails. */
export function sampleSnippet(printer: Printer, heightMm: number): string {
  const filled = fillPlaceholders(printer.ejectSnippet, sampleOf(printer, heightMm));
  return typeof filled === 'string' ? withoutBraces(filled) : '';
}

/** The commands of a printer's snippet, for a tall part and for a flat one. */
const sampleCommands = (printer: Printer): GcodeCommand[] =>
  [SAMPLE_HEIGHT_MM, 1].flatMap((heightMm) => commandsIn(sampleSnippet(printer, heightMm)));

/**
 * The waits in a printer's snippet that Klipper silently ignores. See https://www.klipper3d.org/G-Codes.html.
 */
export function ignoredWaits(printer: Printer): string[] {
  const known = printer.connection?.commands;
  const builtIn = sampleCommands(printer).filter(({ name }) => known && !known[name]);
  const texts = builtIn.map(({ name, parameters }) => `${name} ${parameters}`);
  return distinct(texts.filter((text) => /^(?:M1(?:90|09) R|G4 S)[\d.]+$/.test(text)));
}

/** The commands of a printer's snippet that the printer does not have. */
export function unknownCommands(printer: Printer): string[] {
  const missing = sampleCommands(printer).filter((command) =>
    isMissing(command, printer.connection?.commands),
  );
  return distinct(missing.map(({ name }) => name));
}
