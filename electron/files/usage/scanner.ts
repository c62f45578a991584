/** Follows the moves of G-code, chunk by chunk. Nearly every line is a move, so those never become strings. */
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';
import { crossSection } from '#shared/domain/files/weight.ts';
import { addTo } from '#shared/lib/maps.ts';
import { MAX_M6211_MM } from '../slicer/flush.ts';
import { LabelLines } from '../slicer/objects.ts';
import { checksumOf, extendChecksum } from './checksum.ts';
import { Deposits, type Shape } from './deposits.ts';
import type { Drawing } from './drawing.ts';
import { Head } from './head.ts';
import { PAUSE_CODES, Pauses } from './pauses.ts';
import { type Draft, MAX_LAYERS, Recording, renumber } from './recording.ts';
import { parameters, processedName, secondsOf, sectionOf } from './text.ts';
import type { Place } from './footprints.ts';

/** The rest of a longer line is ignored. */
const MAX_LINE_BYTES = 512;
/** About 30 kg. A file that takes more from one tool is damaged. */
const MAX_MM = 1e7;
/** Less than this is a rounding error. */
const ROUNDING_MM = 1e-7;
/** Stands for the tool until the file selects one. */
const UNSELECTED = MAX_TOOLS;

const NEWLINE = 10;
const SPACE = 32;
const PLUS = 43;
const MINUS = 45;
const POINT = 46;
const ZERO = 48;
const NINE = 57;
const SEMICOLON = 59;

// Letters are compared after setting the bit that makes them lower case.
const LOWER_CASE = 32;
const E = 101;
const G = 103;
const I = 105;
const J = 106;
const M = 109;
const N = 110;
const T = 116;
const X = 120;
const Y = 121;
const Z = 122;

const isDigit = (byte: number) => byte >= ZERO && byte <= NINE;

/** A file may label its objects in several ways at once. A printer goes by the highest one. */
const LABELS = { comment: 0, number: 1, klipper: 2 };
const LAYER_COMMENTS = [';LAYER_CHANGE', ';LAYER:', '; CHANGE_LAYER', '; layer '];
const ORCA_PROGRAM = '; EXECUTABLE_BLOCK_START';
/** The comments that name what follows, or end a layer in Cura's files, after the last of which comes the end code. */
const SECTION_COMMENTS = [';TYPE:', '; FEATURE:', '; feature ', ';TIME_ELAPSED:'];
/** The comments with which slicers state a plate's printing time. */
const TIME_COMMENTS = [';TIME:', '; estimated printing time (normal', '; model printing time'];
const VOLUMES_COMMENT = '; use_volumetric_e = 1';
/** OrcaSlicer writes this instead of `T` if the filament is changed by hand. */
const MANUAL_CHANGE = '; MANUAL_TOOL_CHANGE T';
/** The other lines that matter, besides G, M and T codes. */
const PREFIXES = [
  ...LAYER_COMMENTS,
  ...SECTION_COMMENTS,
  ...TIME_COMMENTS,
  VOLUMES_COMMENT,
  ORCA_PROGRAM,
  MANUAL_CHANGE,
  'PAUSE',
  '@pause',
  ';VG1 ',
  ';MESH:',
  ';PRINTING:',
  ';FLAVOR:UltiGCode',
  '; printing object ',
  '; stop printing object',
  '; start printing object',
  'EXCLUDE_OBJECT_',
  'SET_PRINT_STATS_INFO',
];
const M_CODES = new Set([73, 82, 83, 200, 221, 400, 486, 620, 621, 6211, ...PAUSE_CODES]);

const decoder = new TextDecoder();

function hasPrefix(bytes: Uint8Array, start: number): boolean {
  for (const prefix of PREFIXES) {
    let length = 0;
    while (length < prefix.length && bytes[start + length] === prefix.charCodeAt(length)) length++;
    if (length === prefix.length) return true;
  }
  return false;
}

/** NaN if there is no number. G-code has no exponents. */
function readNumber(bytes: Uint8Array, start: number): number {
  let at = start;
  let byte = bytes[at] ?? 0;
  const sign = byte === MINUS ? -1 : 1;
  if (byte === MINUS || byte === PLUS) byte = bytes[++at] ?? 0;
  if (!isDigit(byte) && byte !== POINT) return NaN;
  let digits = 0;
  let divisor = 1;
  for (; isDigit(byte); byte = bytes[++at] ?? 0) digits = digits * 10 + byte - ZERO;
  if (byte === POINT) {
    for (byte = bytes[++at] ?? 0; isDigit(byte); byte = bytes[++at] ?? 0) {
      digits = digits * 10 + byte - ZERO;
      divisor *= 10;
    }
  }
  return (sign * digits) / divisor;
}

export type Scan = Readonly<{
  draft: Draft;
  /**
   * The commanded mm by tool, without the file's own `M221`, which slicers leave out of the lengths that they state.
   */
  commandedMm: ReadonlyMap<number, number>;
  longestMoveMm: number;
  /** Every printing time that the comments state. Plates that were joined may each have kept their own. */
  statedSeconds: readonly number[];
  /** Whether the slicer's settings say that `E` is in mm³. */
  declaresVolumes: boolean;
  objectNames: readonly string[];
  /** By the number that a printer skips them by. */
  numberedNames: ReadonlyMap<string, string>;
  /** Where each label of the draft's `objects` lies. */
  places: ReadonlyMap<string, Place>;
  checksum: number;
  pauses: Pauses;
}> &
  Shape;

/** Is told of each comment that names a feature, and of each move that lays down filament. */
export type Observer = Pick<Drawing, 'setFeature' | 'add'>;

export class Scanner {
  readonly #recording = new Recording();
  readonly #head = new Head();
  readonly #deposits = new Deposits();
  readonly #pauses = new Pauses();
  readonly #observer: Observer | undefined;
  readonly #labelLines = new LabelLines();
  #checksum = 0;
  /** Bambu Lab's printers purge into a chute, above the part, between `M620 S` and `M621 S`. */
  #isChangingFilament = false;
  #size = 0;
  #isDamaged = false;
  /** The start of a line that the last chunk did not finish. */
  readonly #line = new Uint8Array(MAX_LINE_BYTES + 1);
  #lineBytes = 0;
  #lineOffset = 0;
  #firstCommand = -1;
  #lastCommand = 0;

  #tool = UNSELECTED;
  /** The tool that the start code selects. It may prime the nozzle before it does. */
  #firstTool: number | null = null;
  /** As in Klipper and in the firmware of Prusa and Bambu Lab, `G90` does not undo `M83`. */
  #isRelativeE = false;
  #e = 0;
  #longestMoveMm = 0;
  #declaresVolumes = false;
  readonly #statedSeconds: number[] = [];
  /** The next four arrays are indexed by tool. */
  readonly #retractedMm = new Float64Array(UNSELECTED + 1);
  readonly #commandedMm = new Float64Array(UNSELECTED + 1);
  readonly #flow = new Float64Array(UNSELECTED + 1).fill(1);
  readonly #mmPerUnit = new Float64Array(UNSELECTED + 1).fill(1);

  #labels = LABELS.comment;
  /**
   * The first style of layer comment seen, which alone counts. Custom G-code may repeat each in another slicer's style.
   */
  #layerComment: string | undefined;
  /** In files of OrcaSlicer's family, only custom G-code writes Cura's comments. Elegoo's start code adds a layer. */
  #ignoresCuraLayers = false;
  readonly #commentedLayers: number[] = [];
  /** The offsets of the layer changes that the file announces to the printer with commands. */
  readonly #announcedLayers: number[] = [];
  readonly #percentages = { places: new Array<number>(), values: new Array<number>() };

  constructor(observer?: Observer) {
    this.#observer = observer;
    this.#recording.selectTool(UNSELECTED, 0);
  }

  write(chunk: Uint8Array): void {
    this.#isDamaged ||= chunk.includes(0);
    if (this.#isDamaged) return;
    // The loop is faster if it sees only one class of array.
    const bytes = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    const first = bytes.indexOf(NEWLINE);
    const last = bytes.lastIndexOf(NEWLINE);
    if (first >= 0) {
      this.#keep(bytes.subarray(0, first));
      this.#endLine();
      this.#scan(bytes, first + 1, last + 1, this.#size);
      this.#lineOffset = this.#size + last + 1;
    }
    this.#keep(bytes.subarray(last + 1));
    this.#size += bytes.length;
  }

  /** Null if the G-code is damaged or extrudes nothing. */
  finish(): Scan | null {
    this.#endLine();
    const recorded = this.#recording.finish();
    const isEmpty = this.#firstCommand < 0 || recorded.curves.length === 0;
    if (this.#isDamaged || isEmpty || this.#commandedMm.some((mm) => mm > MAX_MM)) return null;
    const starts = this.#announcedLayers.length > 1 ? this.#announcedLayers : this.#commentedLayers;
    const end = Math.max(this.#lastCommand, starts.at(-1) ?? 0);
    const { places, values } = this.#percentages;
    const { lastLayerEnd, ...shape } = this.#deposits.finish(this.#size);
    const draft = {
      ...recorded,
      lastLayerEnd,
      size: this.#size,
      layers: starts.length === 0 || starts.length > MAX_LAYERS ? [] : [...starts, end],
      percentages: {
        places: [this.#firstCommand, ...places, this.#lastCommand],
        values: [0, ...values, 100],
      },
    };
    // Without layers, nothing tells start code from a print that begins with tool 0.
    const firstTool = starts.length === 0 ? 0 : (this.#firstTool ?? 0);
    const commandedMm = new Map(this.#commandedMm.subarray(0, UNSELECTED).entries());
    addTo(commandedMm, firstTool, this.#commandedMm[UNSELECTED] ?? 0);
    return {
      draft: renumber(draft, (tool) => (tool === UNSELECTED ? firstTool : tool)),
      pauses: this.#pauses,
      commandedMm,
      longestMoveMm: this.#longestMoveMm,
      statedSeconds: this.#statedSeconds,
      declaresVolumes: this.#declaresVolumes,
      objectNames: this.#labelLines.names(),
      numberedNames: this.#labelLines.numbered(),
      places: this.#deposits.footprints.places,
      checksum: this.#checksum,
      ...shape,
    };
  }

  #keep(bytes: Uint8Array): void {
    const kept = bytes.subarray(0, MAX_LINE_BYTES - this.#lineBytes);
    this.#line.set(kept, this.#lineBytes);
    this.#lineBytes += kept.length;
  }

  #endLine(): void {
    this.#line[this.#lineBytes] = NEWLINE;
    this.#scan(this.#line, 0, this.#lineBytes + 1, this.#lineOffset);
    this.#lineBytes = 0;
  }

  /** Reads whole lines. `bytes[0]` is at `offset` in the file. */
  #scan(bytes: Uint8Array, from: number, to: number, offset: number): void {
    for (let at = from; at < to; at++) {
      let byte = bytes[at] ?? NEWLINE;
      if ((byte | LOWER_CASE) === N)
        do byte = bytes[++at] ?? NEWLINE;
        while (isDigit(byte));
      while (byte <= SPACE && byte !== NEWLINE) byte = bytes[++at] ?? NEWLINE;
      if (byte === NEWLINE) continue;

      const start = at;
      const letter = byte | LOWER_CASE;
      let code = 0;
      for (byte = bytes[++at] ?? NEWLINE; isDigit(byte); byte = bytes[++at] ?? NEWLINE)
        code = code * 10 + byte - ZERO;
      // `M73.2` is not `M73`.
      const hasCode = at > start + 1 && byte !== POINT;
      const rest = at;
      const isMove = hasCode && letter === G && code <= 3;
      const setsPosition = hasCode && letter === G && code === 92;
      let x = NaN;
      let y = NaN;
      let z = NaN;
      let e = NaN;
      let i = 0;
      let j = 0;
      let checksum = code;
      if (isMove || setsPosition) {
        for (; byte !== NEWLINE && byte !== SEMICOLON; byte = bytes[++at] ?? NEWLINE) {
          if (byte <= NINE) continue;
          const axis = byte | LOWER_CASE;
          const value = readNumber(bytes, at + 1);
          // A checksum takes whole numbers, and slicers write at most five decimals.
          checksum = extendChecksum(extendChecksum(checksum, axis), value * 1e6);
          if (axis === X) x = value;
          else if (axis === Y) y = value;
          else if (axis === Z) z = value;
          else if (axis === E) e = value;
          else if (axis === I) i = value;
          else if (axis === J) j = value;
        }
      }
      const namesAxis = !Number.isNaN(x) || !Number.isNaN(y) || !Number.isNaN(z);
      while (byte !== NEWLINE) byte = bytes[++at] ?? NEWLINE;

      if (letter !== SEMICOLON) {
        if (this.#firstCommand < 0) this.#firstCommand = offset + start;
        this.#lastCommand = offset + at;
        if (!isMove) checksum = checksumOf(bytes, start, at);
        // The ids in object labels can differ between two exports.
        const isLabel = letter === M ? code === 486 || code === 624 : letter === E && hasPrefix(bytes, start);
        if (!isLabel) this.#checksum = extendChecksum(this.#checksum, checksum);
      }
      if (isMove) {
        this.#head.move(code, x, y, z, i, j);
        // An arc without an end point is a full circle.
        if (!Number.isNaN(e)) this.#move(e, namesAxis || code >= 2, offset + start, offset + at);
      } else if (setsPosition) {
        // Without parameters, `G92` resets every axis.
        if (namesAxis || !Number.isNaN(e)) this.#setPosition(x, y, z, e);
        else this.#setPosition(0, 0, 0, 0);
      } else if (!hasCode) {
        if (hasPrefix(bytes, start)) this.#readText(textOf(bytes, start, at), offset + start, offset + at);
      } else if (letter === T) this.#selectTool(code, offset + start);
      else if (letter === M && M_CODES.has(code)) this.#readM(code, textOf(bytes, rest, at), offset + start);
      else if (letter === G && (code === 90 || code === 91)) this.#head.isRelative = code === 91;
      else if (letter === G && code === 28) this.#head.home(textOf(bytes, rest, at));
    }
  }

  #move(e: number, travels: boolean, start: number, end: number): void {
    const units = this.#head.isRelative || this.#isRelativeE ? e : e - this.#e;
    this.#e += units;
    const mm = this.#extrude(units * (this.#mmPerUnit[this.#tool] ?? 1), start, end);
    if (!(units > 0) || !travels || this.#isChangingFilament) return;
    this.#deposits.add(this.#head, mm > ROUNDING_MM ? mm : 0, end + 1);
    // Start and change code may prime the nozzle. Until the first `T` in a layer, tool 0 prints.
    if (this.#layerComment !== undefined && this.#deposits.section !== 'custom')
      this.#pauses.print(this.#tool === UNSELECTED ? 0 : this.#tool);
    if (mm > ROUNDING_MM) this.#observer?.add(this.#head, this.#deposits.section, this.#tool);
  }

  /** Returns the new filament in mm. Undoing a retraction takes none. */
  #extrude(mm: number, start: number, end: number): number {
    const tool = this.#tool;
    const newMm = mm - (this.#retractedMm[tool] ?? 0);
    this.#retractedMm[tool] = newMm < 0 ? -newMm : 0;
    if (!(Math.abs(newMm) < MAX_MM)) this.#isDamaged = true;
    else if (newMm > ROUNDING_MM) {
      this.#commandedMm[tool] = (this.#commandedMm[tool] ?? 0) + newMm;
      if (newMm > this.#longestMoveMm) this.#longestMoveMm = newMm;
      this.#recording.extrude(newMm * (this.#flow[tool] ?? 1), start, end);
    }
    return newMm;
  }

  #setPosition(x: number, y: number, z: number, e: number): void {
    this.#head.setPosition(x, y, z);
    if (!Number.isNaN(e)) this.#e = e;
  }

  #selectTool(tool: number, offset: number): void {
    // Bambu Lab uses higher numbers for other things, such as `T255` to unload.
    if (tool >= MAX_TOOLS) return;
    if (this.#tool === UNSELECTED) {
      this.#firstTool = this.#commentedLayers.length + this.#announcedLayers.length === 0 ? tool : 0;
      this.#retractedMm[this.#firstTool] = this.#retractedMm[UNSELECTED] ?? 0;
    }
    this.#tool = tool;
    this.#recording.selectTool(tool, offset);
    this.#recordFlow(offset);
  }

  #readM(code: number, text: string, offset: number): void {
    if (code === 486) this.#labelLines.add(`M486${text}`);
    // What follows `A` in `M486` is the object's name.
    const { D, L, P, S, T: tool, U } = parameters(code === 486 ? text.replace(/A.*/i, '') : text);
    // Without `T`, a setting applies to every tool, as it does where a changer feeds one extruder.
    const set = (byTool: Float64Array, value: number) =>
      byTool.fill(value, tool, tool === undefined ? undefined : tool + 1);
    if (code === 82 || code === 83) this.#isRelativeE = code === 83;
    // Bambu Lab pauses with `M400 U1`.
    else if (PAUSE_CODES.has(code) || (code === 400 && U === 1)) this.#pauses.pause();
    else if ((code === 620 || code === 621) && S !== undefined) this.#isChangingFilament = code === 620;
    else if (code === 6211 && tool !== undefined) this.#changeAndFlush(tool, L ?? 0, offset);
    else if (code === 486 && S !== undefined) this.#label(LABELS.number, S >= 0 ? String(S) : null);
    else if (code === 200 && (S === 0 || D === 0)) set(this.#mmPerUnit, 1);
    else if (code === 200 && D !== undefined && D >= 1 && D < 10) set(this.#mmPerUnit, 1 / crossSection(D));
    else if (code === 221 && S !== undefined && S >= 1 && S < 1000) {
      set(this.#flow, S / 100);
      this.#recordFlow(offset);
    } else if (code === 73) {
      if (L !== undefined) this.#announceLayer(L, offset);
      const { places, values } = this.#percentages;
      if (P === undefined || !(Math.floor(P) > (values.at(-1) ?? 0) && P < 100)) return;
      places.push(offset);
      values.push(Math.floor(P));
    }
  }

  /** Elegoo's `M6211`. */
  #changeAndFlush(tool: number, mm: number, offset: number): void {
    if (!Number.isInteger(tool) || tool < 0 || tool >= MAX_TOOLS) return;
    this.#selectTool(tool, offset);
    if (mm > 0) this.#extrude(Math.min(mm, MAX_M6211_MM), offset, offset + 1);
  }

  #recordFlow(offset: number): void {
    this.#recording.flowChanges.set(offset, this.#flow[this.#tool] ?? 1);
  }

  /** A line that has one of the `PREFIXES`. */
  #readText(line: string, start: number, end: number): void {
    const layerComment = LAYER_COMMENTS.find((prefix) => line.startsWith(prefix));
    if (layerComment !== undefined) this.#readLayer(line, layerComment, start);
    else if (SECTION_COMMENTS.some((prefix) => line.startsWith(prefix))) {
      this.#deposits.section = sectionOf(line);
      this.#deposits.footprints.setFeature(line);
      this.#observer?.setFeature(line);
    } else if (TIME_COMMENTS.some((prefix) => line.startsWith(prefix)))
      this.#statedSeconds.push(secondsOf(line));
    else if (line.startsWith(VOLUMES_COMMENT)) this.#declaresVolumes = true;
    else if (line.startsWith(ORCA_PROGRAM)) this.#ignoresCuraLayers = true;
    else if (line.startsWith(MANUAL_CHANGE)) this.#changeByHand(line, start);
    else if (/^(?:PAUSE|@pause)\b/.test(line)) this.#pauses.pause();
    else if (line.startsWith('SET_'))
      this.#announceLayer(Number(/CURRENT_LAYER=(\d+)/i.exec(line)?.[1]), start);
    // Bambu Studio's note of a purge that the firmware performs by itself.
    else if (line.startsWith(';VG1')) this.#extrude(parameters(line.slice(4)).E ?? 0, start, end);
    // The Ultimaker 2 always takes volumes.
    else if (line.startsWith(';FLAVOR')) this.#mmPerUnit.fill(1 / crossSection(2.85));
    else this.#readLabel(line);
  }

  #changeByHand(line: string, offset: number): void {
    const tool = Number.parseInt(line.slice(MANUAL_CHANGE.length));
    this.#pauses.pause();
    if (tool >= 0) this.#selectTool(tool, offset);
  }

  #readLayer(line: string, comment: string, offset: number): void {
    if (line.startsWith('; layer end')) this.#deposits.section = 'custom';
    // Simplify3D also writes `; layer end`, and others `; layer num/total_layer_count`.
    if (/^; layer (?!\d+,)/.test(line) || (this.#ignoresCuraLayers && comment === ';LAYER:')) return;
    this.#deposits.section = 'part';
    this.#isChangingFilament = false;
    if (comment !== (this.#layerComment ??= comment)) return;
    if (this.#commentedLayers.length <= MAX_LAYERS) this.#commentedLayers.push(offset);
  }

  #readLabel(line: string): void {
    this.#labelLines.add(line);
    const klipper = /^EXCLUDE_OBJECT_(?:END|START\s.*?NAME=(?:'([^']*)'|"([^"]*)"|([^\s;]+)))/i.exec(line);
    const bambu = /^; (?:stop|(start)) printing object, unique label id: *(\d+)/.exec(line);
    const comment = /^;(?: stop printing object|(?: printing object|MESH:|PRINTING:) *(.*))/.exec(line);
    if (klipper) this.#label(LABELS.klipper, klipper[1] ?? klipper[2] ?? klipper[3]);
    else if (bambu) this.#label(LABELS.number, bambu[1] && bambu[2]);
    else if (comment) {
      const [, name = ''] = comment;
      this.#label(LABELS.comment, name === 'NONMESH' || name === 'NON-OBJECT' ? null : processedName(name));
    }
  }

  #label(labels: number, name: string | null | undefined): void {
    if (labels < this.#labels) return;
    this.#labels = labels;
    const object = name ? name.toUpperCase() : null;
    this.#recording.selectObject(object);
    this.#deposits.footprints.setLabel(object);
  }

  #announceLayer(layer: number, offset: number): void {
    while (this.#announcedLayers.length < Math.min(layer, MAX_LAYERS + 1)) this.#announcedLayers.push(offset);
  }
}

function textOf(bytes: Uint8Array, start: number, end: number): string {
  return decoder.decode(bytes.subarray(start, Math.min(end, start + MAX_LINE_BYTES))).trimEnd();
}
