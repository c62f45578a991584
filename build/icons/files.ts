/** Generates every icon file that the app and its packages need. */
import { distinct } from '#shared/lib/arrays.ts';
import {
  colourIcon,
  TEMPLATE_SIZES,
  templateIcon,
  TRAY_SIZES,
  TRAY_STATES,
} from '#electron/desktop/tray/icon-files.ts';
import { BLACK, COLOURS, withColour } from './colours.ts';
import { draw, loadRenderer } from './draw.ts';
import { encodeIco } from './ico.ts';
import { appSource, traySource } from './sources.ts';

export type IconFile = Readonly<{
  /** Relative to the icon directory, separated by `/`. */
  path: string;
  bytes: Uint8Array;
}>;

/** Linux icon theme sizes, plus the largest size any package needs. */
export const APP_SIZES = [16, 24, 32, 48, 64, 128, 256, 512, 1024] as const;
const ICO_SIZES = [16, 20, 24, 32, 40, 48, 64, 128, 256] as const;
const LARGEST = 1024;
/** Apple's grid: the tile is 824 of 1,024 pixels wide. */
const MAC_TILE = 824 / 1024;

/** Renders all icons. The output is deterministic. */
export async function renderIcons(): Promise<readonly IconFile[]> {
  await loadRenderer();
  return [...(await trayIcons()), ...(await appIcons())];
}

async function trayIcons(): Promise<readonly IconFile[]> {
  const files = await Promise.all(
    TRAY_STATES.map(async (state) => {
      const svg = await traySource(state);
      const coloured = withColour(svg, COLOURS[state]);
      const black = withColour(svg, BLACK);
      return [
        ...TRAY_SIZES.map((size) => ({ path: colourIcon(state, size), bytes: draw(coloured, size).png })),
        ...TEMPLATE_SIZES.map((size) => ({ path: templateIcon(state, size), bytes: draw(black, size).png })),
      ];
    }),
  );
  return files.flat();
}

async function appIcons(): Promise<readonly IconFile[]> {
  const svg = await appSource();
  const drawn = new Map(
    distinct([...APP_SIZES, ...ICO_SIZES]).map((size) => [size, draw(svg, size)] as const),
  );
  const pictures = (sizes: readonly (typeof APP_SIZES | typeof ICO_SIZES)[number][]) =>
    sizes.flatMap((size) => drawn.get(size) ?? []);
  return [
    ...pictures(APP_SIZES).map(({ size, png }) => ({ path: `app/${size}x${size}.png`, bytes: png })),
    ...pictures([LARGEST]).map(({ png }) => ({ path: 'icon.png', bytes: png })),
    { path: 'icon-mac.png', bytes: draw(withMargin(svg, MAC_TILE), LARGEST).png },
    { path: 'icon.ico', bytes: encodeIco(pictures(ICO_SIZES)) },
  ];
}

/** Centres the image, scaled to `fraction` of the width. */
function withMargin(svg: string, fraction: number): string {
  const edge = (100 * (1 - fraction)) / 2;
  const inner = svg.replace(
    '<svg ',
    `<svg x="${edge}" y="${edge}" width="${100 * fraction}" height="${100 * fraction}" `,
  );
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 100 100">${inner}</svg>`;
}
