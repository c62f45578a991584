import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createTempDir } from '../test/support/fixtures.ts';
import { MIN_SIZE, initialBounds, readWindowState, createWindowStateWriter } from './window-state.ts';

const SCREEN = { x: 0, y: 0, width: 1920, height: 1040 };
const LEFT = { x: -1280, y: 200, width: 1280, height: 984 };
const at = (x: number, y: number, width = 900, height = 700) => ({
  bounds: { x, y, width, height },
  maximized: false,
});

describe('initialBounds', () => {
  it('leaves the position to the OS on first launch', () => {
    expect(initialBounds(null, [SCREEN])).toEqual({ width: 1280, height: 860 });
  });

  it('fits a small screen on first launch', () => {
    const laptop = { x: 0, y: 0, width: 1366, height: 728 };
    expect(initialBounds(null, [laptop])).toEqual({ width: 1280, height: 728 });
  });

  it('restores the saved bounds on any screen', () => {
    expect(initialBounds(at(60, 50), [SCREEN])).toEqual(at(60, 50).bounds);
    expect(initialBounds(at(-1200, 250), [SCREEN, LEFT])).toEqual(at(-1200, 250).bounds);
  });

  it('keeps only the size if the screen is gone', () => {
    expect(initialBounds(at(-1200, 250), [SCREEN])).toEqual({ width: 900, height: 700 });
  });

  it.each([
    ['left of the screen', at(-890, 50)],
    ['right of it', at(1900, 50)],
    ['below it', at(60, 1030)],
    ['with its upper edge above it', at(60, -30)],
  ])('discards an unreachable position: %s', (_label, saved) => {
    expect(initialBounds(saved, [SCREEN])).not.toHaveProperty('x');
  });

  it('is always on screen and at least the minimum size', async () => {
    const side = fc.integer({ min: 1, max: 32_767 });
    const coordinate = fc.integer({ min: -32_767, max: 32_767 });
    await fc.assert(
      fc.property(coordinate, coordinate, side, side, (x, y, width, height) => {
        const opened = initialBounds(at(x, y, width, height), [SCREEN, LEFT]);
        expect(opened.width).toBeGreaterThanOrEqual(MIN_SIZE.width);
        expect(opened.height).toBeGreaterThanOrEqual(MIN_SIZE.height);
        if (opened.x === undefined || opened.y === undefined) {
          expect(opened.width).toBeLessThanOrEqual(SCREEN.width);
          expect(opened.height).toBeLessThanOrEqual(SCREEN.height);
          return;
        }
        const { x: left, y: top } = opened;
        const isOnScreen = [SCREEN, LEFT].some(
          (area) =>
            left < area.x + area.width &&
            left + opened.width > area.x &&
            top >= area.y &&
            top < area.y + area.height,
        );
        expect(isOnScreen).toBe(true);
      }),
    );
  });
});

describe('window state file', () => {
  it('returns the last state written', async () => {
    const file = join(await createTempDir(), 'window.json');
    const state = { ...at(60, 50), maximized: true };
    const write = createWindowStateWriter(file);
    await Promise.all([at(1, 2), at(3, 4), state].map(write));
    expect(readWindowState(file)).toEqual(state);
  });

  it.each([
    '',
    '{',
    'null',
    '{"bounds":{"x":0,"y":0,"width":0,"height":700},"maximized":false}',
    '{"bounds":1}',
  ])('returns null for %s', async (text) => {
    const file = join(await createTempDir(), 'window.json');
    await writeFile(file, text);
    expect(readWindowState(file)).toBeNull();
  });

  it('tolerates a missing and unwritable file', async () => {
    const file = join(await createTempDir(), 'no', 'such', 'window.json');
    await createWindowStateWriter(file)(at(0, 0));
    expect(readWindowState(file)).toBeNull();
  });
});
