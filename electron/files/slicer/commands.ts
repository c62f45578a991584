/** What the commands of a program say, whichever slicer wrote it. Every pattern must run in linear time. */
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { positive, unanimous } from './fields.ts';

export const MOVE = /^[ \t]{0,16}(?:N\d{1,9} ?)?G(?:0?[0-3][ \t]{0,8}[XYZEF][-+.\d]|28\b)/im;
export const LAYER_CHANGE = /^;(?:LAYER:|LAYER_CHANGE| CHANGE_LAYER| layer \d)/m;
/** A move that lays down filament. */
export const EXTRUSION = /^[ \t]{0,16}G0?[1-3] (?=[^;\r\n]{0,80}[XY])[^;\r\n]{0,80}E[.\d]/m;
const TOOL_CHANGE = /^[ \t]{0,16}T(\d{1,2})\b/gm;
/** The most tool changes to examine: far more than an excerpt of real G-code holds. */
const MAX_TOOL_CHANGES = 5000;

/** The tools that print, in ascending order. Empty if the program never selects one. */
export function selectedTools(gcode: string): number[] {
  const changes: { tool: number; index: number }[] = [];
  for (const { 1: tool, index } of gcode.matchAll(TOOL_CHANGE)) {
    if (Number(tool) < MAX_TOOLS) changes.push({ tool: Number(tool), index });
    if (changes.length === MAX_TOOL_CHANGES) break;
  }
  if (changes.length === 0) return [];
  // Start code may prime a tool that the print does not use.
  const firstLayer = gcode.search(LAYER_CHANGE);
  const starts = [{ tool: 0, index: 0 }, ...changes];
  const printing = starts.filter(({ index }, position) =>
    EXTRUSION.test(gcode.slice(Math.max(index, firstLayer), starts[position + 1]?.index)),
  );
  const tools = (printing.length > 0 ? printing : starts.slice(-1)).map(({ tool }) => tool);
  return distinct(tools).sort((a, b) => a - b);
}

/** What Prusa's firmware is asked to check with `M862`. It survives the removal of comments. */
export function firmwareChecks(gcode: string) {
  const nozzles = Array.from(gcode.matchAll(/^M862\.1 (?:T\d{1,2} )?P([\d.]{1,8})/gm), ([, mm]) => mm);
  return {
    printerModel: /^M862\.3 P ?"([^"\r\n]{1,80})"/m.exec(gcode)?.[1],
    nozzleMm: positive(unanimous(nozzles)),
  };
}

/** Prusa's MMU profiles load through the unit even for one filament. An AMS and its like can be bypassed. */
export function requiredChanger(printerModel: string | undefined, gcode: string): string | undefined {
  if (printerModel === 'MK2SMM') return 'MMU1';
  return (
    /MMU\dS?/.exec(printerModel ?? '')?.[0] ??
    /^M862\.6 P ?"(MMU\d)"/m.exec(gcode)?.[1] ??
    (/^T[x?][ \t]{0,16}(?:;|$)/m.test(gcode) ? 'MMU' : undefined)
  );
}
