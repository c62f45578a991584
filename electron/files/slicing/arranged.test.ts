import { expect, it } from 'vitest';
import type { Plate } from '#shared/domain/files/schema.ts';
import { sliceArranged } from './arranged.ts';
import { rectangle, roomIn } from './layout.ts';
import type { PlateSettings, Session } from './slicer.ts';

const SETTINGS: PlateSettings = {
  bed: rectangle(0, 0, 256, 256),
  otherBeds: [],
  nozzleOffset: [0, 0],
  maxHeightMm: 250,
  maxCopies: 64,
  distanceMm: 6,
  leastDistanceMm: 6,
  rimMm: 0,
  hasSupports: false,
  maxHeightOfSeveralMm: Infinity,
  standsAlone: false,
  hasTower: false,
  towerWidthMm: 60,
};

/** Slices with a program that prints each object's box, and a tower of this depth. */
function sliceCopies(changes: Partial<PlateSettings>, sizeMm: number[], copies: number, towerDepthMm = 0) {
  const settings = { ...SETTINGS, ...changes };
  const [offsetX, offsetY] = settings.nozzleOffset;
  const slice: Session['slice'] = ({ objects, tower }) => {
    const whole = [
      ...objects.flatMap(({ x, y }) => rectangle(x[0], y[0], x[1], y[1])),
      ...(tower ? rectangle(tower.x, tower.y, tower.x + settings.towerWidthMm, tower.y + towerDepthMm) : []),
    ].map(([x, y]) => [x - offsetX, y - offsetY] as const);
    const plate = { objectCount: objects.length, filaments: [{ tool: 0 }] } as unknown as Plate;
    const outlines = { whole, bodies: whole };
    return Promise.resolve({ path: '', version: '', plate, outlines, warnings: [], hasConflict: false });
  };
  const names = Array.from({ length: copies }, (_, copy) => `copy${copy + 1}`);
  return sliceArranged(
    { settings, slice },
    { room: roomIn(settings.bed), colours: 1, wanted: [{ sizeMm, names }], write: () => Promise.resolve() },
  );
}

it.each([
  [30, 32],
  [50, 18],
  [65, 12],
  [95, 4],
])('takes rows off a full plate until a tower that is %i mm deep has room', async (depthMm, quantity) => {
  expect(await sliceCopies({ hasTower: true }, [55, 20, 3], 64, depthMm)).toMatchObject({ quantity });
});

it("gives up only the edge towards which the nozzle's offset shifts the G-code", async () => {
  const settings = { nozzleOffset: [0, 2] } as const;
  expect(await sliceCopies(settings, [253.5, 251.5, 3], 1)).toMatchObject({ quantity: 1 });
  await expect(sliceCopies(settings, [253.5, 252.5, 3], 1)).rejects.toThrow('tooLarge');
});
