/** Simple models made of boxes, as meshes for the slicers and as pictures for the thumbnails. */

/** In millimetres. `tool` counts from 0. */
type Box = readonly [
  x: number,
  y: number,
  z: number,
  width: number,
  depth: number,
  height: number,
  tool?: number,
];
type Point = readonly [number, number, number];
/** Boxes are drawn in order, so list them from back to front: from low to high x, y and z. */
export type Model = readonly Box[];

export const BRACKET: Model = [
  [0, 0, 0, 4, 60, 14],
  [4, 0, 0, 56, 4, 14],
];
export const CLIP: Model = [
  [0, 0, 0, 24, 2, 5],
  [0, 2, 0, 2, 10, 5],
  [0, 12, 0, 24, 2, 5],
];
export const SIGN: Model = [
  [0, 0, 0, 60, 60, 1.8],
  [24, 10, 1.8, 12, 14, 1.2, 1],
  [10, 24, 1.8, 40, 12, 1.2, 1],
  [24, 36, 1.8, 12, 14, 1.2, 1],
];
export const SPACER: Model = [[0, 0, 0, 20, 20, 4]];
export const LID: Model = [
  [0, 0, 0, 70, 50, 1.2],
  [25, 23, 1.2, 20, 4, 6],
];

export const tray = (width: number, depth: number, height: number): Model => [
  [0, 0, 0, width, depth, 1.2],
  [0, 0, 1.2, width, 2, height],
  [0, 2, 1.2, 2, depth - 4, height],
  [width - 2, 2, 1.2, 2, depth - 4, height],
  [0, depth - 2, 1.2, width, 2, height],
];

/** Copies of a model in two columns, `pitch` millimetres apart. */
export const copies = (model: Model, count: number, pitch: number): Model[] =>
  Array.from({ length: count }, (_, n) =>
    model.map(([x, y, ...rest]): Box => [x + (n % 2) * pitch, y + Math.floor(n / 2) * pitch, ...rest]),
  );

/** Bits 0, 1 and 2 of a corner's number select the far side in x, y and z. */
const corner = ([x, y, z, width, depth, height]: Box, n: number): Point => [
  n & 1 ? x + width : x,
  n & 2 ? y + depth : y,
  n & 4 ? z + height : z,
];
const corners = (box: Box) => Array.from({ length: 8 }, (_, n) => corner(box, n));

/** Anticlockwise from outside. The first three face the camera. */
const FACES = [
  [4, 5, 7, 6],
  [2, 6, 7, 3],
  [1, 3, 7, 5],
  [0, 2, 3, 1],
  [0, 1, 5, 4],
  [0, 4, 6, 2],
] as const;
const TRIANGLES = FACES.flatMap(([a, b, c, d]) => [
  [a, b, c],
  [a, c, d],
]);

export function toStl(model: Model): string {
  const facets = model.flatMap((box) =>
    TRIANGLES.map((triangle) => {
      const vertices = triangle.map((n) => `vertex ${corner(box, n).join(' ')}\n`).join('');
      return `facet normal 0 0 0\nouter loop\n${vertices}endloop\nendfacet\n`;
    }),
  );
  return `solid model\n${facets.join('')}endsolid model\n`;
}

/** Unlike STL, AMF can hold several objects and assign their parts to tools. */
export function toAmf(models: readonly Model[]): string {
  const objects = models.map((model, id) => {
    const vertices = model
      .flatMap(corners)
      .map(([x, y, z]) => `<vertex><coordinates><x>${x}</x><y>${y}</y><z>${z}</z></coordinates></vertex>`);
    const volumes = model.map((box, index) => {
      const triangles = TRIANGLES.map(
        (triangle) =>
          `<triangle>${triangle.map((n, v) => `<v${v + 1}>${index * 8 + n}</v${v + 1}>`).join('')}</triangle>`,
      );
      return `<volume><metadata type="slic3r.extruder">${(box[6] ?? 0) + 1}</metadata>${triangles.join('')}</volume>`;
    });
    const mesh = `<mesh><vertices>${vertices.join('')}</vertices>${volumes.join('')}</mesh>`;
    return `<object id="${id}"><metadata type="name">part</metadata>${mesh}</object>`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n<amf unit="millimeter">${objects.join('\n')}</amf>`;
}

/** A square isometric view. `colours` has one entry per tool. */
export function toSvg(models: readonly Model[], colours: readonly string[]): string {
  const project = ([x, y, z]: Point) => [(x - y) * 0.866, (x + y) / 2 - z] as const;
  const points = models.flat().flatMap(corners).map(project);
  const extent = (axis: 0 | 1) => {
    const values = points.map((point) => point[axis]);
    const min = Math.min(...values);
    const max = Math.max(...values);
    return { centre: (min + max) / 2, length: max - min };
  };
  const across = extent(0);
  const down = extent(1);
  const size = Math.max(across.length, down.length) * 1.1;
  const polygons = models.flat().flatMap((box) =>
    FACES.slice(0, 3).map((face, side) => {
      const channels = Buffer.from(colours[box[6] ?? 0]?.slice(1) ?? '', 'hex');
      const colour = `rgb(${channels.map((value) => (40 + value * 0.8) * (1 - side * 0.2)).join()})`;
      const outline = face.map((n) => project(corner(box, n)).join()).join(' ');
      return `<polygon points="${outline}" fill="${colour}" stroke="${colour}" stroke-width="${size / 300}"/>`;
    }),
  );
  const viewBox = [across.centre - size / 2, down.centre - size / 2, size, size].join(' ');
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="${viewBox}">${polygons.join('')}</svg>`;
}
