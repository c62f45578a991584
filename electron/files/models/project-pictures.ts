/** Draws the pictures of a project for Bambu Studio or OrcaSlicer. */
import { sumBy } from '#shared/lib/arrays.ts';
import { encodePng } from '../slicer/thumbnails.ts';
import { drawModel } from './picture.ts';
import { move, type ProjectModel } from './triangles.ts';

/** A plate's pictures, by their keys. Without them, the command lines of Bambu Studio and OrcaSlicer need OpenGL. */
export const PICTURES = {
  thumbnail_file: 'Metadata/plate_1.png',
  thumbnail_no_light_file: 'Metadata/plate_no_light_1.png',
  top_file: 'Metadata/top_1.png',
  pick_file: 'Metadata/pick_1.png',
};
/** They scale a picture down to 128 pixels, and cannot scale one up. */
const BLANK_PIXELS = 128;
/** Copies beyond this many triangles are left out of the picture. */
const MAX_DRAWN_TRIANGLES = 1_000_000;

/** The views from above are blank, so that a printer's screen never takes one object for another. */
export async function picturesOf(models: readonly ProjectModel[]): Promise<Record<string, Buffer>> {
  let count = 0;
  const drawn = models.flatMap(({ bodies, copies }) =>
    copies.flatMap((copy) => {
      if (count > MAX_DRAWN_TRIANGLES) return [];
      count += sumBy(bodies, ({ triangles }) => triangles.length / 9);
      return bodies.map(({ triangles }, body) => {
        const moved = triangles.slice();
        move(moved, ([x, y, z]) =>
          copy.isTurned ? [copy.x - y, copy.y + x, z] : [copy.x + x, copy.y + y, z],
        );
        return { body, moved };
      });
    }),
  );
  const all = new Float32Array(9 * count);
  let end = 0;
  for (const { moved } of drawn.toSorted((a, b) => a.body - b.body)) {
    all.set(moved, end);
    end += moved.length;
  }
  const firstBodies = sumBy(drawn, ({ body, moved }) => (body === 0 ? moved.length / 9 : 0));
  const picture = Buffer.from((await drawModel(all, [firstBodies])).bytes);
  const blank = await encodePng(BLANK_PIXELS, BLANK_PIXELS, []);
  return {
    [PICTURES.thumbnail_file]: picture,
    [PICTURES.thumbnail_no_light_file]: picture,
    [PICTURES.top_file]: blank,
    [PICTURES.pick_file]: blank,
  };
}
