/** What G-code does to a printer's position, on Marlin, Klipper and their relatives. */
import { upperCase } from '../letter-case.ts';
import type { Effect, KnownCommands } from './schema.ts';

/** A line of G-code in upper case, without its comment. `name` is a word such as `G1` or `PRINT_END`. */
export type GcodeCommand = Readonly<{ name: string; parameters: string }>;

const COMMAND = /^\s*(?:N\d+\s*)?(?:([GMT])0*(\d+(?:\.\d+)?)|([^\s;]+))([^;]*)/;
/**
 * A command's parameter. As in Klipper, adjacent letters are one name. A value may be in braces, as a
 * placeholder or in a macro.
 */
const PARAMETER = /([A-Z_]+)(?:\w{0,40}=["']?)?\s*((?:\{[^}]*\}|[-+.\d])*)/g;

/** Each effect, and the commands that have it. A pattern is matched against `NAME PARAMETERS`. */
const MEANINGS: readonly (readonly [Effect, RegExp])[] = [
  ['moveXY', /^G[0-3] .*[XY]|^G27 /],
  ['moveZ', /^G[0-3] .*Z|^G27 /],
  ['extrude', /^G[0-3] .*E|^(?:G1[01]|M70[12]) /],
  // Unless X or Y is named, `G28` homes every axis. Klipper also takes `G28 XY` that way.
  ['homeZ', /^G28 (?:.*Z|(?!.*(?<![A-Z])[XY](?![A-Z])))/],
  ['homeZ', /^(?:G29|G3[024]|G80|PROBE|BED_MESH_CALIBRATE|QUAD_GANTRY_LEVEL|Z_TILT_ADJUST) /],
  ['setPosition', /^G92 (?:.*[XYZ]|$)|^(?:SET_KINEMATIC_POSITION|FORCE_MOVE) /],
  // Klipper turns every motor off, whichever axes `M84` names.
  ['motorsOff', /^M(?:18|84|81|112|2) |^SET_STEPPER_ENABLE (?!.*(?:ENABLE=1|STEPPER=EXTRUDER))/],
];

/**
 * The commands that are known to have no effect beyond those in `MEANINGS`. `M98` is excluded because it
 * calls a macro. A line with `@` is for OctoPrint.
 */
const PLAIN =
  /^(?!M98$)(?:[GMT]\d|@|SET_|EXCLUDE_OBJECT|BED_MESH_|TURN_OFF_HEATERS|TEMPERATURE_WAIT|RESPOND|CLEAR_PAUSE|SAVE_VARIABLE|\w+_GCODE_STATE)/;

/** Null for a blank line or a comment. */
export function parseCommand(line: string): GcodeCommand | null {
  const [, letter, code, word, parameters] = COMMAND.exec(upperCase(line)) ?? [];
  return parameters === undefined
    ? null
    : { name: word ?? `${letter}${code}`, parameters: parameters.trim() };
}

export const commandsIn = (gcode: string): GcodeCommand[] =>
  gcode.split('\n').flatMap((line) => parseCommand(line) ?? []);

/**
 * Lists a command's parameters. `value` is NaN unless it is a number, and `isComputed` means that it came
 * from a placeholder.
 */
export const parametersOf = ({ parameters }: GcodeCommand) =>
  Array.from(parameters.matchAll(PARAMETER), ([, name = '', text = '']) => ({
    name,
    value: Number.parseFloat(text.replace(/[{}]/g, '')),
    isComputed: text.includes('{'),
  }));

/** What a command does, in order. A macro that the printer has not described is `unknown`. */
export function effectsOf({ name, parameters }: GcodeCommand, known: KnownCommands = {}): readonly Effect[] {
  const text = `${name} ${parameters.replace(/\{[^}]*\}/g, '0')}`;
  const effects = MEANINGS.filter(([, pattern]) => pattern.test(text)).map(([effect]) => effect);
  if (effects.length > 0) return effects;
  // If a macro overrides a standard command, such as `G28`, the standard meaning is used.
  return (/^G\d/.test(name) ? null : known[name]) ?? (PLAIN.test(name) ? [] : ['unknown']);
}

export const isMove = ({ name }: GcodeCommand): boolean => /^G[0-3]$/.test(name);

/** Follows the nozzle's position through parsed commands. It does not see the moves inside macros. */
export class Toolhead {
  /** The position in mm. NaN means unknown. */
  readonly position = { X: NaN, Y: NaN, Z: NaN };
  isRelative = false;
  /** Klipper's saved states, by name. */
  readonly #saved = new Map<string, Pick<Toolhead, 'position' | 'isRelative'>>();

  run(command: GcodeCommand): void {
    const { position } = this;
    if (command.name === 'G90' || command.name === 'G91') this.isRelative = command.name === 'G91';
    if (command.name === 'G28') position.X = position.Y = NaN;
    if (command.name.endsWith('_GCODE_STATE')) this.#saveOrRestore(command);
    for (const { name, value } of isMove(command) ? parametersOf(command) : [])
      if (name === 'X' || name === 'Y' || name === 'Z')
        position[name] = this.isRelative ? position[name] + value : value;
  }

  #saveOrRestore({ name, parameters }: GcodeCommand): void {
    const [, key = 'DEFAULT'] = /\bNAME=(\S+)/.exec(parameters) ?? [];
    const { position, isRelative } = this;
    if (name === 'SAVE_GCODE_STATE') this.#saved.set(key, { position: { ...position }, isRelative });
    const saved = this.#saved.get(key);
    if (name !== 'RESTORE_GCODE_STATE' || saved === undefined) return;
    this.isRelative = saved.isRelative;
    if (/\bMOVE=1/.test(parameters)) Object.assign(position, saved.position);
  }
}
