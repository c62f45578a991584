/**
 * Fits ejection G-code into a program's end code. See docs/development/printing.md#ejection.
 *
 * The snippet goes before the first command after the last extrusion that may lose the position: turning motors off or
 * down, homing Z, setting a position, or a macro that is not known to do none of these. It is preceded by a lift to 5
 * mm above the print. If the rest of the end code moves, the head returns to where it was, and the snippet's own `M84`
 * moves to the very end. If the rest may extrude, the nozzle is heated again for it.
 */
import {
  effectsOf,
  type GcodeCommand,
  isMove,
  parseCommand,
  Toolhead,
} from '#shared/domain/ejection/gcode.ts';
import { type Addition, CLEARANCE_MM, type Effect } from '#shared/domain/ejection/schema.ts';

/** `at` is a byte offset in the original program: its end, or the start of a line. */
export type Insertion = Readonly<{ at: number; text: string }>;

const BLOCK_END = /^; EXECUTABLE_BLOCK_END/m;
const COMMAND_LINE = /^[ \t]*[^;\s][^\n]*\n/gm;
/** The rest of a longer line is ignored. */
const MAX_LINE = 256;
/** A move that lays down filament. Binary G-code is decoded without spaces. */
const EXTRUSION = /^\s*(?:N\d+ ?)?G0?[1-3](?!\d)(?=[^;]*[XY])[^;]*E[.\d]/i;
/** A nozzle's target, also as a parameter of a start macro. */
const NOZZLE_TARGET = /^(?:M10[49] .*?S|\w+ .*?(?:EXTRUDER|HOTEND|NOZZLE)\w*=)(\d+)/;
/** Marlin and Klipper refuse to extrude below this. */
const MIN_NOZZLE_C = 170;
/** A temperature at which the end code can retract, for a file that never states its own. */
const RETRACT_C = 200;
const LOSE_POSITION: readonly Effect[] = ['motorsOff', 'homeZ', 'setPosition', 'unknown'];

/** Bambu Lab's end code lowers the motors' current with `M17`, after which a push could skip steps. */
const weakensMotors = ({ name, parameters }: GcodeCommand) => name === 'M17' && /X\d/.test(parameters);

/** Finds the first command after the last extrusion that can lose the position, and the state before it. */
class EndCode {
  readonly #macros: Addition['macros'];
  readonly #head = new Toolhead();
  /** The offset after the last command so far. */
  end = 0;
  /** The height of the highest extrusion, or NaN. */
  topMm = NaN;
  #nozzleC = RETRACT_C;
  #extrusionMode = '';
  #hasExtruded = false;
  #hasMoved = false;
  /** Nearly every line extrudes, so only the last of a series is parsed. */
  #unreadExtrusion: string | null = null;
  #split: ReturnType<EndCode['state']> | null = null;

  constructor(macros: Addition['macros']) {
    this.#macros = macros;
  }

  /** The state where the end code is split, so far. `rest` is what the commands after that do. */
  get split() {
    this.#readExtrusion();
    return this.#split ?? this.state();
  }

  state() {
    const { position, isRelative } = this.#head;
    const mode = isRelative ? 'G91' : this.#extrusionMode;
    return { at: this.end, ...position, mode, nozzleC: this.#nozzleC, rest: new Set<Effect>() };
  }

  read(line: string, end: number): void {
    if (EXTRUSION.test(line)) {
      this.#unreadExtrusion = line;
      this.#hasExtruded = true;
      this.#split = null;
    } else {
      this.#readExtrusion();
      const command = parseCommand(line);
      if (command !== null) this.#readCommand(command);
    }
    this.end = end;
  }

  #readExtrusion(): void {
    const command = parseCommand(this.#unreadExtrusion ?? '');
    if (command === null) return;
    this.#unreadExtrusion = null;
    this.#head.run(command);
    if (!(this.topMm > this.#head.position.Z)) this.topMm = this.#head.position.Z;
  }

  #readCommand(command: GcodeCommand): void {
    const effects = effectsOf(command, this.#macros);
    const isLate = weakensMotors(command) || effects.some((effect) => LOSE_POSITION.includes(effect));
    // Start code homes too. In a program that never extrudes, the end code begins after the last move.
    if (!this.#hasExtruded && isMove(command)) this.#split = null;
    this.#hasMoved ||= isMove(command);
    if (isLate && (this.#hasExtruded || this.#hasMoved)) this.#split ??= this.state();
    for (const effect of effects) this.#split?.rest.add(effect);
    this.#head.run(command);
    if (command.name === 'M82' || command.name === 'M83') this.#extrusionMode = command.name;
    const nozzleC = Number(NOZZLE_TARGET.exec(`${command.name} ${command.parameters}`)?.[1]);
    if (nozzleC >= MIN_NOZZLE_C) this.#nozzleC = nozzleC;
  }
}

/** @param isPackaged a Bambu Lab printer runs nothing after `; EXECUTABLE_BLOCK_END` */
async function readProgram(chunks: AsyncIterable<Buffer>, isPackaged: boolean, endCode: EndCode) {
  let offset = 0;
  let unfinished = '';
  for await (const chunk of chunks) {
    const text = unfinished + chunk.toString('latin1');
    const stop = isPackaged ? text.search(BLOCK_END) : -1;
    const complete = stop >= 0 ? stop : text.lastIndexOf('\n') + 1;
    for (const { 0: line, index } of text.slice(0, complete).matchAll(COMMAND_LINE))
      endCode.read(line.slice(0, MAX_LINE), offset - unfinished.length + index + line.length);
    if (stop >= 0) return;
    offset += chunk.length;
    unfinished = text.slice(complete, complete + MAX_LINE);
  }
  if (parseCommand(unfinished) !== null) endCode.read(unfinished, offset);
}

/** A move to the coordinates that are known, or nothing if none is. */
function moveTo(target: Readonly<Record<string, number>>, feed = ''): string {
  const known = Object.entries(target).filter(([, mm]) => Number.isFinite(mm));
  const words = known.map(([axis, mm]) => `${axis}${Number(mm.toFixed(3))}`);
  return words.length === 0 ? '' : `G1 ${words.join(' ')}${feed}`;
}

/** Joins lines into an insertion, which begins with a line break in case the file's last line has none. */
const block = (...lines: (string | false)[]) => `\n${lines.filter(Boolean).join('\n')}\n`;

function turnsMotorsOff(line: string): boolean {
  const command = parseCommand(line);
  return command !== null && !/S\d/.test(command.parameters) && effectsOf(command).includes('motorsOff');
}

/**
 * Returns what to insert into a program so that it ejects its part, in ascending order. The first insertion holds
 * `addedText`. The second, after the last command, turns off what the rest of the end code needed. A comment pads them
 * to `addedBytes`.
 */
export async function placeEjection(
  chunks: AsyncIterable<Buffer>,
  isPackaged: boolean,
  { addedText, addedBytes = 0, maxHeightMm = Infinity, macros }: Addition,
): Promise<Insertion[]> {
  const endCode = new EndCode(macros);
  await readProgram(chunks, isPackaged, endCode);
  const { at, X, Y, Z, mode, nozzleC, rest } = endCode.split;
  const clearMm = Math.min(endCode.topMm + CLEARANCE_MM, Math.max(endCode.topMm, maxHeightMm));
  const lift = ['G90', moveTo({ Z: Z > clearMm ? Z : clearMm })];
  const needsHeat = rest.has('extrude') || rest.has('unknown');
  const needsPosition = needsHeat || rest.has('moveXY') || rest.has('moveZ');
  const lines = addedText.split('\n');
  const putOff = lines.filter((line) => needsPosition && turnsMotorsOff(line));
  const ejection = block(
    '; Ejection, added by PrintRaft',
    ...lift,
    ...lines.filter((line) => !putOff.includes(line)),
    ...(needsPosition ? [...lift, needsHeat && `M109 S${nozzleC}`, moveTo({ X, Y }, ' F3000'), mode] : []),
    '; End of ejection',
  );
  const closing = needsHeat || putOff.length > 0 ? block(needsHeat && 'M104 S0', ...putOff) : '';
  const padding = '\n'.padStart(addedBytes - Buffer.byteLength(ejection + closing), ';');
  return [
    { at, text: ejection + padding },
    { at: endCode.end, text: closing },
  ];
}
