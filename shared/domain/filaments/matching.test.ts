import { describe, expect, it } from 'vitest';
import { toOklab } from './colour-space.ts';
import {
  colourDistance,
  colourHex,
  colourMatches,
  colourName,
  materialFamily,
  sharedColour,
} from './matching.ts';

describe('materialFamily', () => {
  it.each([
    ['PLA', 'pla, PLA+, PLA Plus, PLAplus, PLA Pro, PLA Basic, Matte PLA, PLA-Silk, Hyper PLA, PLA+ 2.0'],
    ['PLA', "PolyTerra™ PLA, ePLA, Tough PLA, Bob's PLA, EasyPLA, ecoPLA, ToughPLA"],
    ['PETG', 'PET-G, pet g, PETG HF, PETG+, rPETG'],
    ['ABS', 'ABS+, ABS Pro'],
    ['TPU', 'TPU 95A, TPU95A, TPU-95A HF, FLEX, Flexible TPU, TPU for AMS'],
    ['PA', 'Nylon, PA6, PA12, Nylon (PA), CoPA'],
    ['PC', 'Polycarbonate, PC Blend'],
    ['PLA-CF', 'PLA CF, PLACF, CF-PLA, Carbon Fiber PLA, PLA+ CF10'],
    ['PLA', 'PLA Carbon Black, Carbon-Black PLA, PLA Carbon Schwarz'],
    ['PLA-CF', 'PLA Carbon, PLA-CF Carbon Black, PLA Carbon Fiber Black'],
    ['PETG-CF', 'PET-G CF, PETGCF'],
    ['PET-GF', 'PET GF15'],
    ['PA-CF', 'PA6-CF, PAHT-CF, Nylon Carbon Fibre'],
    ['ABS-GF', 'Glass Fiber ABS'],
    ['PLA-WOOD', 'Wood PLA, PLA Holz, PLA+WOOD, WOOD'],
    ['PLA-LW', 'LW-PLA, PLA Aero, Light-Weight PLA'],
    ['PLA-FLEX', 'Soft PLA'],
    ['PLA-SUPPORT', 'Support for PLA, PLA-S, Sup.PLA, Support W, Support for PLA/PETG'],
    ['PA-SUPPORT', 'PA-S, Support G, Support for PA/PET, Support For PET/PA'],
    ['PVA', 'PVA Support, PVA support for PLA'],
    ['PLA', 'PLA Metal, PLA/PHA, GREENTEC, SILK'],
    ['PLA-METALFILL', 'Metal-filled PLA, PLA steelFill, Iron PLA'],
    ['PC-ABS', 'PC/ABS, ABS+PC, PCABS'],
    ['PCTG', 'pctg'],
    ['PPS', 'pps'],
    ['RESIN-2', 'Resin 2, resin2'],
    ['???', '???'],
  ])('is %s for %s', (family, names) => {
    for (const name of [family, ...names.split(', ')]) expect(materialFamily(name), name).toBe(family);
  });
});

/** Reads `Name` or `Name=#rrggbb`. */
function filament(text: string) {
  const [colour = '', hex = null] = text.split('=');
  return { colour, hex };
}

describe('colourMatches', () => {
  it.each([
    ['Grey', 'Gray, GRAU, Ash Gray, Concrete=#8e9089', 'Green, Green=#808080, Dark Grey, Silver, Concrete'],
    ['Light Blue', 'light-blue, LightBlue, Hellblau, Blue (light)', 'Dark Blue, Blue, Light Green'],
    ['Blue', 'Blau, Cobalt Blue', 'Light Blue, Navy Blue, Blue Grey, Transparent Blue'],
    ['Navy', 'Navy Blue, Marineblau', 'Blue'],
    ['Weiß', 'WEISS, White, Jade White', 'Natural=#ffffff, Clear=#ffffff, Black/White'],
    ['Black', 'Galaxy Black, Tiefschwarz, Charcoal=#000000', 'White, Blackberry'],
    ['Galaxy Black', 'galaxyblack', 'Black, Jet Black=#1a1a1a'],
    ['Red', 'Rot, Feuerrot, Lava=#c12e1f, #ff0000', 'Carrot, Multicoloured, Lava=#ff8000'],
    ['RAL 7016', 'ral7016', 'RAL 7035'],
    ['红色', '红色', '蓝色'],
    ['#FF0000', 'Red, A=#f50505, A=#c12e1f, A=#e53935', 'Orange, Pink, A=#ff8000, A=#800000, Lava'],
    ['#000000', 'Jet Black, A=#1c1c1c', 'Grey, A=#555555, A=#000080'],
    ['#ffffff', 'White, A=#f4f4f0', 'Yellow, Silver, A=#c0c0c0, A=#ffc0cb'],
    ['#000000', 'Galaxy Black=#3d3e3d, Jet Black=#24292a, Charcoal=#000000, Charcoal', 'Black=#ababab'],
    ['#161616', 'Black=#000000, Black', 'Dark Grey=#282a2e, Navy Blue=#1d1e33, Anthracite=#293133, Navy'],
    ['#FFFFFF', 'Jade White=#ffffff, Jade White, Cotton White=#f5f1e6', 'Clear=#ffffff, Transparent'],
    ['#ffffff', 'Snow=#ffffff', 'Light Grey=#d7d7d7, Beige=#f7e6de, Pink=#ffe0e1, Bone White=#cbc6b8'],
    ['#0a2989', 'Blue, Blue=#0a2989', 'Blue=#2578d8, Light Blue, Black'],
    ['#0000ff', 'Blue=#0a2989, Blue=#005eb8', 'Blue=#7ac0e9, Navy Blue=#0c2340, Army Blue=#3f5b7b'],
    ['#0acc38', 'Green=#009639', 'Dark Green=#68724d, Bright Green=#becf00'],
    ['#0000ff', 'Blue, A=#1030e0', 'Purple, A=#8000ff, A=#87ceeb'],
    ['#ff0000', 'Red=#c12e1f', 'Orange=#ff6a13, Prusa Orange=#fe6e32, Pink=#f55a74'],
    ['#c12e1f', 'Red=#ff0000, Maroon Red=#9d2235', 'Brown=#9d432c'],
    ['#9d432c', 'Brown=#9d432c, Brown=#8b4a2b', 'Red=#c12e1f'],
    ['#f4ee2a', 'Yellow=#ffff00', 'Bright Green=#becf00'],
    ['#f7e6de', 'Beige, Beige=#f7e6de, Beige=#e8dbb7', 'White, Natural, Jade White=#ffffff, White=#f5f1e6'],
    ['#f5f5dc', 'Beige, Beige=#f7e6de', 'White, White=#ffffff, White=#f4f4f0'],
    ['#eee3d6', 'Beige', 'White, Snow=#ffffff, Light Grey=#d1d3d5'],
    ['#ffffff', 'White', 'Ivory, Natural, Cream, Beige'],
    ['#f4f4f0', 'White, Jade White=#ffffff', 'Beige, Beige=#f7e6de, Desert Tan=#e8dbb7'],
    ['#fffdd0', 'Cream', 'White, Yellow'],
    ['#fffdd0', 'Creme, Cremeweiß', 'Beige, Ivory'],
    ['#fffff0', 'Ivory, Elfenbein', 'White, Cream'],
    ['#d4af37', 'Gold', 'Orange, Yellow, Rose Gold, Roségold'],
    ['#ffd700', 'Gold', 'Yellow, Orange'],
    ['#c0c0c0', 'Silver, Silber', 'Light Grey'],
    ['#a6a9aa', 'Silver', 'Grey'],
    ['#800000', 'Maroon, Dark Red, Bordeaux', 'Red, Brown'],
    ['#008080', 'Teal, Petrol', 'Green, Blue'],
    ['#ffffff', 'Black/White=#ffffff', 'Cremeweiß, Black/White, Schwarz-Weiß, Red and White'],
    ['#0000ff', 'Blue', 'Petrolblau, Red & Blue, Rot/Blau, Rot-Blau'],
    ['Red', 'Cherry Red', 'Maroon Red, Wine Red, Weinrot, Bordeauxrot'],
    ['White', 'Reinweiß', 'Cremeweiß, Cream White'],
    ['Cream', 'Creme, Crème, Cremeweiß', 'Beige'],
    ['Teal', 'Petrol, Petrolblau', 'Blue'],
    ['Weinrot', 'Wine Red', 'Rot'],
    ['Lavender', 'Lavendel', 'Lila'],
    ['#ffe0e1', 'Pink', 'White, Jade White=#ffffff, Beige=#f7e6de'],
    ['#e3f2fd', 'Light Blue', 'White, Jade White=#ffffff'],
    ['#e6e6fa', 'Lavender', 'White, Jade White=#ffffff'],
    ['#d1d3d5', 'Light Grey', 'Silver, Beige=#f7e6de, White'],
    ['#9b9ea0', 'Grey', 'Silver'],
    ['#9d432c', 'Brown', 'Red'],
    ['#847d48', 'Bronze', 'Olive'],
    ['#f4a925', 'Gold', 'Orange, Orange=#ff9016'],
    ['#e4bd68', 'Gold', 'Beige, Yellow'],
    ['#0086d6', 'Cyan', 'Blue'],
    ['#00b1b7', 'Turquoise', 'Cyan, Teal'],
    ['#0c2340', 'Navy, Dark Blue', 'Black'],
    ['White', 'Snow=#ffffff', 'Beige=#f7e6de, Beige=#f5f5dc, Ivory=#fffff0, Lavender=#e6e6fa, Sand=#f0e0d0'],
    ['Blue', 'Ocean=#1e63d6', 'Cyan=#0086d6'],
    ['#00ae42', 'Grün, A=#2e9e44', 'Gray, A=#808080, A=#ffff00'],
  ])('%s accepts %s but not %s', (wanted, accepted, refused) => {
    const all = `${accepted}, ${refused}`.split(', ');
    expect(all.filter((text) => colourMatches(wanted, filament(text)))).toEqual(accepted.split(', '));
  });
});

it.each([
  ['Galaxy Black=#3d3e3d', 'Black'],
  ['Jade White=#ffffff', 'White'],
  ['Bone White=#cbc6b8', '#cbc6b8'],
  ['Clear=#ffffff', 'Clear'],
  ['Bright Green=#becf00', '#becf00'],
  ['Lipstick Red', 'Red'],
  ['Plum', 'Plum'],
])('asks for more of %s as %s', (text, colour) => {
  expect(sharedColour(filament(text))).toBe(colour);
});

it('ranks the same name first, then other matches, near colours and unknown ones', () => {
  const ranked = ['Rot=#aa0000', 'Lipstick Red', 'Orange', 'Blue', 'Mystery'];
  const distance = (text: string) => colourDistance('Red', filament(text));
  expect(ranked.toReversed().sort((a, b) => distance(a) - distance(b))).toEqual(ranked);
});

it.each([
  ['#161616', 'Black'],
  ['#F72323', 'Red'],
  ['#ff6a13', 'Orange'],
  ['#f4ee2a', 'Yellow'],
  ['#0c2340', 'Dark Blue'],
  ['#8e9089', 'Grey'],
  ['#F7E6DE', 'Beige'],
  ['#9d432c', 'Brown'],
  ['#f4a925', 'Gold'],
])('calls %s %s', (hex, name) => {
  expect(colourName(hex)).toBe(name);
});

it('finds a swatch for names that contain a colour', () => {
  expect(['Red', 'Transparent Rot', 'Mystery'].map(colourHex)).toEqual(['#d32f2f', '#d32f2f', null]);
});

it('converts to the Oklab values of CSS Color 4', () => {
  const { a, b } = toOklab('#008000');
  expect(a).toBeCloseTo(-0.1403, 4);
  expect(b).toBeCloseTo(0.10768, 4);
});
