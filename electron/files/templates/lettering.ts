/**
 * Finds what OpenSCAD would draw wrongly without a word: a font that it lacks, a character that the font lacks, and text
 * that runs both ways. OpenSCAD draws a test sheet itself, since only it knows its fonts on every system.
 */
import type { SliceProblem } from '#shared/domain/slicing/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { oneLine } from '../slicing/program.ts';
import { type Lettering, pointsIn } from './output.ts';

/** The side of a test's square on the sheet, in mm. A letter is 10 mm high. */
const CELL = 200;
/** No font has this noncharacter, so it gives the box of a missing glyph. */
const MISSING = '\u{10FFFE}';
/** These draw nothing themselves. */
const INVISIBLE = /^[ \u00a0\p{Default_Ignorable_Code_Point}]$/u;
const RIGHT_TO_LEFT = /[\p{sc=Hebrew}\p{sc=Arabic}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}\p{sc=Adlam}]/gu;

/** A shape that is empty, or is not, if all is well. */
type Test = Readonly<{ shape: string; isEmpty: boolean; problem: SliceProblem }>;

/** Only numbers get into the sheet's source. */
const encode = (text: string) => `chr([${Array.from(text, (character) => character.codePointAt(0)).join()}])`;
const draw = (text: string, font: string) => `text(${encode(text)}, font = ${encode(font)}, $fn = 4);`;
const differing = (a: string, b: string) => `difference() { ${a} ${b} } difference() { ${b} ${a} }`;

function testsOf(font: string, texts: readonly string[]): Test[] {
  const characters = distinct(Array.from(texts.join(''))).filter((character) => !INVISIBLE.test(character));
  const [family = '', ...style] = font.split(':');
  // A font that is installed comes before whichever other is named after it.
  const before = (others: string) => draw('iM', [`${family},${others}`, ...style].join(':'));
  const installed: Test = {
    shape: differing(before('Liberation Mono,monospace'), before('Liberation Serif,serif')),
    isEmpty: true,
    problem: { code: 'font', detail: oneLine(family) },
  };
  const glyphs = characters.flatMap((character): Test[] =>
    [draw(character, font), differing(draw(character, font), draw(MISSING, font))].map((shape) => ({
      shape,
      isEmpty: false,
      problem: { code: 'glyph', detail: oneLine(character) },
    })),
  );
  return family === '' ? glyphs : [installed, ...glyphs];
}

/** OpenSCAD lays out a whole text in one direction. Numbers run from left to right in every script. */
function runsBothWays(text: string): boolean {
  const others = text.replace(RIGHT_TO_LEFT, '');
  return (
    /\p{L}/u.test(text) && others !== text && (/[\p{Lu}\p{Ll}\p{Lo}]/u.test(others) || /\p{N}{2}/u.test(text))
  );
}

/** @param drawSheet has OpenSCAD turn a source into an SVG file, and resolves with that */
export async function checkLettering(
  lettering: readonly Lettering[],
  drawSheet: (source: string) => Promise<string>,
): Promise<SliceProblem | null> {
  const byFont = Map.groupBy(lettering, ({ font }) => font);
  const tests = [...byFont].flatMap(([font, all]) =>
    testsOf(
      font,
      all.map(({ text }) => text),
    ),
  );
  if (tests.length === 0) return null;
  const cells = tests.map(({ shape }, n) => `translate([${(n + 1) * CELL}, 0]) { ${shape} }`);
  // An empty drawing is an error.
  const svg = await drawSheet(['square(1);', ...cells].join('\n'));
  const drawn = new Set(pointsIn(svg).map(([x]) => Math.round(x / CELL) - 1));
  const failed = tests.filter(({ isEmpty }, n) => drawn.has(n) === isEmpty).map(({ problem }) => problem);
  const lacking = distinct(failed.map(({ detail }) => detail)).join(' ');
  if (failed.length > 0)
    return failed.find(({ code }) => code === 'font') ?? { code: 'glyph', detail: oneLine(lacking) };
  return lettering.some(({ text }) => runsBothWays(text)) ? { code: 'direction', detail: '' } : null;
}
