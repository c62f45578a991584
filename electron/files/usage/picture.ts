/** The camera, light and colours of the pictures of plates and models. */
import { setImmediate } from 'node:timers/promises';
import { MAX_TOOLS, type PlateFilament } from '#shared/domain/files/schema.ts';
import { clamp } from '#shared/lib/numbers.ts';
import { encodePng, type Thumbnail } from '../slicer/thumbnails.ts';

const PIXELS = 256;
const NEUTRAL = '#8fa3b5';
/** The camera is 35° to the right of the front, and 30° above the plate. */
export const TURN = { sin: Math.sin(0.61), cos: Math.cos(0.61) };
export const TILT = { sin: 0.5, cos: Math.sqrt(0.75) };

/** What the camera sees, within a box of samples. Rows count upwards. */
export interface Surface extends Readonly<Record<'left' | 'right' | 'bottom' | 'top', number>> {
  /** Zero where there is nothing. */
  heightAt(column: number, row: number): number;
  toolAt(column: number, row: number): number;
  lightAt(column: number, row: number, reach: number): number;
}

/** The light, from 0 to 1, on a surface whose normal points to the right by `x`, up by `y` and at the camera by `z`. */
export const lightOn = (x: number, y: number, z: number): number =>
  Math.max(0, (-0.45 * x + 0.65 * y + 0.6 * z) / Math.sqrt(x * x + y * y + z * z));

/** A square PNG with a transparent background. */
export async function paint(map: Surface, filaments: readonly PlateFilament[]): Promise<Thumbnail> {
  const colours = Array.from({ length: MAX_TOOLS + 1 }, (_, tool) =>
    visibleColour(filaments.find((filament) => filament.tool === tool) ?? filaments[0]),
  );
  const step = (1.1 * Math.max(map.right - map.left, map.top - map.bottom)) / PIXELS;
  const left = (map.left + map.right - step * PIXELS) / 2;
  const top = (map.top + map.bottom + step * PIXELS) / 2;
  const rgba = new Uint8ClampedArray(PIXELS * PIXELS * 4);
  for (let y = 0; y < PIXELS; y++) {
    for (let x = 0; x < PIXELS; x++) {
      // Four samples smooth the edges.
      let light = 0;
      let hits = 0;
      let colour: readonly number[] = [];
      for (let sample = 0; sample < 4; sample++) {
        const column = Math.round(left + (x + (sample % 2) / 2) * step);
        const row = Math.round(top - (y + (sample >> 1) / 2) * step);
        if (map.heightAt(column, row) === 0) continue;
        colour = colours[map.toolAt(column, row)] ?? colour;
        light += map.lightAt(column, row, Math.ceil(step / 2));
        hits++;
      }
      if (hits === 0) continue;
      const brightness = 0.75 + (0.4 * light) / hits;
      rgba.set([...colour.map((value) => value * brightness), 64 * hits], (y * PIXELS + x) * 4);
    }
    await setImmediate();
  }
  return { type: 'image/png', bytes: await encodePng(PIXELS, PIXELS, rgba) };
}

/** Red, green and blue, made lighter or darker as far as it takes to show on both light and dark screens. */
function visibleColour(filament: PlateFilament | undefined): number[] {
  const hex = (filament?.defaultColour ? null : filament?.colourHex) ?? NEUTRAL;
  const rgb = [...Buffer.from(hex.slice(1), 'hex')];
  const lightness = (Math.min(...rgb) + Math.max(...rgb)) / 2;
  return rgb.map((value) => value + clamp(lightness, 145, 190) - lightness);
}
