import { PNG } from 'pngjs';
import { describe, expect, it, vi } from 'vitest';
import type { PlateFilament } from '#shared/domain/files/schema.ts';
import { Drawing } from './drawing.ts';
import { HeightMap } from './height-map.ts';
import { Scanner } from './scanner.ts';

async function draw(gcode: string, ...colours: Partial<PlateFilament>[]) {
  const drawing = new Drawing();
  const scanner = new Scanner(drawing);
  scanner.write(Buffer.from(`G28\nM83\n${gcode}`));
  scanner.finish();
  const unknown = { material: null, colourHex: null, weightMg: null, lengthMm: null };
  const picture = await drawing.finish(colours.map((colour, tool) => ({ ...unknown, tool, ...colour })));
  return picture && PNG.sync.read(Buffer.from(picture.bytes)).data;
}

/** The opaque pixels. */
const pixelsOf = (rgba: Buffer = Buffer.of()) =>
  Array.from({ length: rgba.length / 4 }, (_, n) => {
    const [r = 0, g = 0, b = 0, alpha] = rgba.subarray(4 * n, 4 * n + 4);
    return alpha === 255 ? [{ x: n % 256, y: n >> 8, r, g, b }] : [];
  }).flat();

function span(values: number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted.at(-1) ?? 0) - (sorted[0] ?? 0);
}

/** The share of the first picture's opaque pixels that are transparent in the second, or the other way round. */
function difference(a: Buffer = Buffer.of(), b: Buffer = Buffer.of()): number {
  const differing = a.filter((alpha, n) => n % 4 === 3 && Math.abs(alpha - (b[n] ?? 0)) > 200);
  return differing.length / pixelsOf(a).length;
}

const layers = (count: number, moves: string, comments = ';LAYER_CHANGE\n;TYPE:Perimeter\n') =>
  Array.from({ length: count }, (_, n) => `${comments}G1 Z${((n + 1) / 5).toFixed(1)}\n${moves}`).join('');
const square = (mm: number) => `G1 X0 Y0\nG1 X${mm} E1\nG1 Y${mm} E1\nG1 X0 E1\nG1 Y0 E1\n`;
const BOX = layers(25, square(10));
const LINE = 'G1 X-50 Y-50\nG1 X150 E9\n';

describe('a drawing', () => {
  it.each([5, 10, 37, 250, 1000])('frames a part of %d mm', async (mm) => {
    const pixels = pixelsOf(await draw(layers(mm, square(mm))));
    const width = span(pixels.map(({ x }) => x));
    expect(width).toBeGreaterThan(220);
    expect(width).toBeLessThan(240);
    expect(pixels.length).toBeLessThan(256 ** 2 / 2);
  });

  it.each([
    ['a purge line', `G1 Z2\n${LINE}${BOX}`],
    ['end code', `${BOX};TYPE:Custom\n${LINE}`],
    ['a skirt of two layers', `;TYPE:Skirt/Brim\n${layers(2, LINE, ';LAYER_CHANGE\n')}${BOX}`],
    ["Simplify3D's skirt", `${BOX}; feature skirt\n${LINE}`],
    ['a tower', `${BOX}; FEATURE: Prime tower\n${LINE}`],
    ['supports', `${BOX};TYPE:SUPPORT\n${LINE}`],
    ['a wipe that undoes a retraction', `${BOX}G1 E-9\n${LINE}`],
    ['impossible coordinates', `${BOX}G1 X${'9'.repeat(400)} E1\nG1 X99999 E1\nG1 X0 Z-5\nG1 X50 E1\n`],
  ])('leaves out %s', async (_, gcode) => {
    expect(difference(await draw(BOX), await draw(gcode))).toBe(0);
  });

  it('leaves out a skirt that no comment names', async () => {
    const box = layers(25, square(10), '');
    expect(difference(await draw(box), await draw(`G1 Z0.3\n${LINE}${box}`))).toBe(0);
  });

  it.each([
    ['a full circle', 'G2 I-10 E1', 360],
    ['an anticlockwise arc', 'G3 X0 Y10 I-10 E1', 90],
    ['a clockwise arc', 'G2 X0 Y10 I-10 J0 E1', -270],
    ['a relative arc', 'G91\nG3 X-20 I-10 E1\nG90', 180],
  ])('follows %s', async (_, arc, degrees) => {
    const lines = Array.from({ length: 90 }, (_, n) => {
      const angle = ((n + 1) / 90) * (degrees / 180) * Math.PI;
      return `G1 X${(10 * Math.cos(angle)).toFixed(3)} Y${(10 * Math.sin(angle)).toFixed(3)} E1\n`;
    });
    const wall = (moves: string) => draw(layers(25, `G1 X10 Y0\n${moves}\n`));
    expect(difference(await wall(lines.join('')), await wall(arc))).toBeLessThan(0.02);
  });

  it.each(['G2 I10', 'G3 I10', 'G2 J10', 'G3 J-10'])('draws the whole circle of %s', async (arc) => {
    const wall = (move: string) => draw(layers(25, `G1 X0 Y0\n${move} E1\n`));
    expect(difference(await wall('G2 I-10'), await wall(arc))).toBeLessThan(0.02);
  });

  it('shows the colour of each tool, but not one that nobody chose', async () => {
    const gcode = `T0\n${BOX}T1\nG1 Z6\n${square(10)}`;
    const pixels = pixelsOf(await draw(gcode, { colourHex: '#ff0000' }, { colourHex: '#00ff00' }));
    expect(new Set(pixels.map(({ r, g }) => Math.sign(r - g)))).toEqual(new Set([1, -1]));
    expect(pixelsOf(await draw(BOX, { colourHex: '#ff8000', defaultColour: true }))[0]).toEqual(
      pixelsOf(await draw(BOX))[0],
    );
  });

  it.each(['#000000', '#ffffff'])('shows %s on both light and dark screens', async (colourHex) => {
    const pixels = pixelsOf(await draw(BOX, { colourHex }));
    expect(pixels.filter(({ g }) => g < 105 || g > 220)).toEqual([]);
    expect(span(pixels.map(({ g }) => g))).toBeGreaterThan(40);
  });

  it('is missing if no move has a known place', async () => {
    expect(await draw('G1 X10 E1\nG1 X20 E1\n')).toBeUndefined();
  });

  it('skips moves that would take too long', async () => {
    const line = vi.spyOn(HeightMap.prototype, 'line').mockReturnValue(1e8);
    await draw(BOX);
    expect(line.mock.calls.length).toBeLessThan(10);
    line.mockRestore();
  });
});
