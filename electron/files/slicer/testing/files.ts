/** Builds sliced files and their parts. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { zipSync } from 'fflate';

/** The path of a file made by `npm run samples`. */
export const samplePath = (name: string) =>
  fileURLToPath(new URL(`../../../cli/demo/samples/${name}`, import.meta.url));

/** The path of one of the files that README.md describes. */
export const fixturePath = (name: string) => fileURLToPath(new URL(`fixtures/${name}`, import.meta.url));

/** Without the folder of re-encoded binary G-code. */
export const listFixtures = () =>
  readdirSync(fixturePath(''))
    .filter((name) => name.includes('.'))
    .sort();

/** Names are stored as given, even unsafe ones. */
export function zip(entries: Record<string, string | Uint8Array>): Buffer {
  const files = Object.entries(entries).map(([name, content]) => [name, Buffer.from(content)] as const);
  return Buffer.from(zipSync(Object.fromEntries(files), { mtime: new Date(2020, 0) }));
}

/** A square image, embedded as PrusaSlicer does it. */
export function thumbnailComment(image: Uint8Array, pixels: number, tag = 'thumbnail'): string {
  const base64 = Buffer.from(image).toString('base64');
  return `; ${tag} begin ${pixels}x${pixels} ${base64.length}\n${base64.replace(/.{1,78}/g, '; $&\n')}; ${tag} end\n`;
}

type Material = Readonly<{
  guid: string;
  material: string;
  colour: string;
  diameter: number;
  density: number;
}>;

/** A minimal Cura material profile. */
export const materialProfile = ({ guid, material, colour, diameter, density }: Material) =>
  `<fdmmaterial>
  <metadata><name><material>${material}</material></name><GUID>${guid}</GUID><color_code>${colour}</color_code></metadata>
  <properties><diameter>${diameter}</diameter><density>${density}</density></properties>
</fdmmaterial>`;
