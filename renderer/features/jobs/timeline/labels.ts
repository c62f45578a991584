/** Chooses what a bar says. A text is whole or absent. */
import { splitFileName } from '../../../lib/split-file-name.ts';

/** The width of a text, in rem. */
export type Measure = (text: string) => number;

/** In rem, with the gap beside it. */
const PICTURE_WIDTH = 2.3;
/** A picture without text may shrink to this. */
const MIN_PICTURE_WIDTH = 1.1;

/** `name` has no, one or two lines. `detail` may be empty. */
export type Label = Readonly<{ name: readonly string[]; detail: string; hasPicture: boolean }>;

/** Breaks a name into two lines, of which the first is as long as fits. */
function inTwoLines(name: string, fits: (text: string) => boolean): readonly string[] {
  const words = splitFileName(name);
  const line = (from: number, to?: number) => words.slice(from, to).join('').trimEnd();
  const end = words.findIndex((_, n) => !fits(line(0, n + 1)));
  return end > 0 && fits(line(end)) ? [line(0, end), line(end)] : [];
}

/**
 * The name matters most, then whom it is for, and then the picture, which also stands in for a name that does not fit.
 * @param details alternatives for the second line, the best first
 * @param room in rem
 */
export function labelFor(name: string, details: readonly string[], room: number, measure: Measure): Label {
  const fits = (text: string) => measure(text) <= room;
  const lines = fits(name) ? [name] : inTwoLines(name, fits);
  const detail = (lines.length === 1 && details.find((text) => text !== '' && fits(text))) || '';
  const needed =
    lines.length === 0 ? MIN_PICTURE_WIDTH : PICTURE_WIDTH + Math.max(...[...lines, detail].map(measure));
  return { name: lines, detail, hasPicture: needed <= room };
}
