/**
 * Whether a program reaches its end. Scripts move and drop comments, so a missing footer proves nothing by
 * itself, and nor does one that has been moved to the top: what counts is what follows the last layer.
 */
import { EXTRUSION, LAYER_CHANGE } from './commands.ts';

const anyOf = (...patterns: RegExp[]) => new RegExp(patterns.map(({ source }) => source).join('|'), 'gm');

const UNDER_WAY = anyOf(LAYER_CHANGE, /^; EXECUTABLE_BLOCK_START|^;LAYER_COUNT:/);
const PROGRESS = /^M73 P\d{1,2}\b/gm;
const PART_WAY = /^M73 P[1-9]\d?\b/m;
const FINISHED = /^M73 P100\b/m;
/** Each slicer writes one of these after its last command. */
export const FOOTER =
  /^;(?: EXECUTABLE_BLOCK_END| (?:total )?filament used|End of Gcode|Print Time:| {1,8}Build [Tt]ime:)/m;
const WORK = anyOf(EXTRUSION, /^[ \t]{0,16}M10[49] (?:T\d{1,2} )?S[1-9]/);
/** Turns the nozzle or the motors off, or calls a macro such as `PRINT_END`. */
const END_CODE =
  /^[ \t]{0,16}(?:M104 (?:T\d{1,2} )?S0(?![.\d]{0,8}[1-9])|(?:M84|M18|M2|M30|TURN_OFF_HEATERS)\b|\w{0,20}(?:PRINT_?END|END_?PRINT|END_G?CODE))/im;
const SETTINGS_START = /^; (?:CONFIG_BLOCK_START|\w{1,20}_config = begin)/gm;
const SETTINGS_END = /^; (?:CONFIG_BLOCK_END|\w{1,20}_config = end|z_offset = )/m;

/** The text from the last match on, or all of it. */
function fromLast(pattern: RegExp, text: string): string {
  let start = 0;
  for (const { index } of text.matchAll(pattern)) start = index;
  return text.slice(start);
}

const afterLastLayer = (gcode: string) => fromLast(UNDER_WAY, gcode);

/** Whether the slicer's own footer follows the last layer and the last report of progress. */
export const endsWithFooter = (gcode: string) => FOOTER.test(fromLast(PROGRESS, afterLastLayer(gcode)));

/** Settings are in alphabetical order, so without its closing comment a block is judged by how far it gets. */
function endsInSettings(ending: string): boolean {
  const block = fromLast(SETTINGS_START, ending);
  if (block.search(SETTINGS_START) !== 0 || SETTINGS_END.test(block) || /^[GM]\d/m.test(block)) return false;
  return !block.endsWith('\n') || !/^; printer_model =/m.test(block);
}

/** @param lacksFooter whether a comment that this slicer always writes is missing; null if the slicer is unknown */
export function isTruncated(gcode: string, lacksFooter: boolean | null): boolean {
  const ending = afterLastLayer(gcode);
  if (FINISHED.test(ending) || endsWithFooter(ending)) return endsInSettings(ending);
  const hasEndCode = END_CODE.test(fromLast(WORK, ending));
  const isPartWay = PART_WAY.test(fromLast(PROGRESS, gcode));
  if (lacksFooter === null) return isPartWay && !hasEndCode && !FINISHED.test(gcode);
  const lastLine = gcode.slice(gcode.lastIndexOf('\n') + 1);
  if (isPartWay || (lacksFooter && lastLine.startsWith(';') && !FOOTER.test(gcode))) return true;
  const reportsProgress = ending.search(PROGRESS) >= 0;
  // Start code also turns things off.
  const isPastStart =
    LAYER_CHANGE.test(ending) || FOOTER.test(gcode) || (EXTRUSION.test(ending) && !reportsProgress);
  return !(isPastStart && hasEndCode) && (lacksFooter || reportsProgress || ending.search(UNDER_WAY) === 0);
}

/** Whether something shows that the program is over. `isTruncated` also lets a program pass that shows nothing. */
export function reachesEnd(gcode: string): boolean {
  const ending = afterLastLayer(gcode);
  if (FINISHED.test(ending) || endsWithFooter(ending)) return true;
  // Start code also turns things off.
  return EXTRUSION.test(gcode) && END_CODE.test(fromLast(WORK, ending));
}
