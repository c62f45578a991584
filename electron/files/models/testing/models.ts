/** Builds model files. */
import { zip } from '../../slicer/testing/files.ts';

export type Solid = Readonly<{ vertices: number[][]; faces: number[][] }>;

/** A box from the origin, with its faces outwards. */
export function box(width: number, depth: number, height: number): Solid {
  const vertices = [0, 1, 2, 3, 4, 5, 6, 7].map((n) => [
    (n & 1) * width,
    ((n >> 1) & 1) * depth,
    (n >> 2) * height,
  ]);
  const faces = '023 031 457 476 015 054 267 273 046 062 137 175'.split(' ');
  return { vertices, faces: faces.map((face) => Array.from(face, Number)) };
}

/** A base and a roof, joined by a wall on the left, so that the roof needs supports. */
export function shelf(width: number, depth: number, height: number): Solid {
  const boxes = [box(width, depth, 1), box(2, depth, height), box(width, depth, 1)];
  return {
    vertices: boxes.flatMap(({ vertices }, n) =>
      vertices.map(([x = 0, y = 0, z = 0]) => [x, y, n === 2 ? z + height : z]),
    ),
    faces: boxes.flatMap(({ faces }, n) => faces.map((face) => face.map((corner) => corner + 8 * n))),
  };
}

const cornersOf = ({ vertices, faces }: Solid) => faces.map((face) => face.map((n) => vertices[n] ?? []));

export function binaryStlOf(solid: Solid, header = ''): Buffer {
  const bytes = Buffer.alloc(84 + 50 * solid.faces.length);
  bytes.write(header, 0, 80);
  bytes.writeUInt32LE(solid.faces.length, 80);
  for (const [facet, corners] of cornersOf(solid).entries())
    for (const [n, value] of corners.flat().entries()) bytes.writeFloatLE(value, 96 + 50 * facet + 4 * n);
  return bytes;
}

export function textStlOf(solid: Solid, name = 'part'): string {
  const facets = cornersOf(solid).map((corners) => {
    const lines = corners.map((corner) => `  vertex ${corner.join(' ')}\n`).join('');
    return `facet normal 0 0 0\n outer loop\n${lines} endloop\nendfacet\n`;
  });
  return `solid ${name}\n${facets.join('')}endsolid ${name}\n`;
}

export const objOf = ({ vertices, faces }: Solid): string =>
  [
    ...vertices.map((vertex) => `v ${vertex.join(' ')}\n`),
    ...faces.map((face) => `f ${face.map((n) => n + 1).join(' ')}\n`),
  ].join('');

export function meshXml({ vertices, faces }: Solid): string {
  const points = vertices.map(([x, y, z]) => `<vertex x="${x}" y="${y}" z="${z}"/>`);
  const triangles = faces.map(([a, b, c]) => `<triangle v1="${a}" v2="${b}" v3="${c}"/>`);
  return `<mesh><vertices>${points.join('')}</vertices><triangles>${triangles.join('')}</triangles></mesh>`;
}

export const modelXml = (objects: string, items = '<item objectid="1"/>', unit = 'millimeter'): string =>
  `<?xml version="1.0"?>\n<model unit="${unit}"><resources>${objects}</resources><build>${items}</build></model>`;

export const threeMfOf = (model: string | Buffer, others: Record<string, string> = {}): Buffer =>
  zip({ '3D/3dmodel.model': model, ...others });

export const stepOf = (data: string): string =>
  `ISO-10303-21;\nHEADER;\nFILE_NAME('secret; name','',(''),(''),'','','');\nENDSEC;\nDATA;\n${data}\nENDSEC;\nEND-ISO-10303-21;\n`;

/** A ring of 100 mm with two triangles for each step around it and across it. */
export function torus(around: number, across: number): Solid {
  const steps = Array.from(
    { length: around * across },
    (_, n) => [Math.floor(n / across), n % across] as const,
  );
  const at = (u: number, v: number) => (u % around) * across + (v % across);
  return {
    vertices: steps.map(([u, v]) => {
      const turn = (2 * Math.PI * u) / around;
      const twist = (2 * Math.PI * v) / across;
      const radius = 35 + 15 * Math.cos(twist);
      return [radius * Math.cos(turn), radius * Math.sin(turn), 15 * Math.sin(twist)];
    }),
    faces: steps.flatMap(([u, v]) => [
      [at(u, v), at(u + 1, v), at(u + 1, v + 1)],
      [at(u, v), at(u + 1, v + 1), at(u, v + 1)],
    ]),
  };
}
