/** The names of colours, as format 13 knew them. */
import { spellings } from './words.ts';

/** Colour words that take precedence over a product's hex value. */
export const BASIC_COLOURS = spellings({
  black: 'schwarz noir negro nero zwart',
  white: 'weiss blanc blanco bianco wit',
  grey: 'gray grau gris grigio grijs',
  red: 'rot rouge rojo rosso rood',
  orange: 'naranja arancione oranje',
  yellow: 'gelb jaune amarillo giallo geel',
  green: 'gruen grun vert verde groen',
  blue: 'blau bleu azul blu blauw',
  purple: 'violet violett lila',
  pink: 'rosa',
  brown: 'braun marron bruin',
  silver: 'silber',
  gold: 'golden',
  natural: 'natur nature',
  clear: 'transparent translucent klar',
});

/** Words that make a basic colour a different one: Blue is neither Light Blue nor Navy Blue. */
export const SHADES = spellings({
  light: 'hell licht',
  dark: 'dunkel',
  pastel: 'pastell',
  sky: 'himmel',
  navy: 'marine',
  olive: 'oliv',
  turquoise: 'tuerkis',
  anthracite: 'anthrazit',
  ivory: 'elfenbein',
  copper: 'kupfer',
  magenta: 'fuchsia',
  burgundy: 'bordeaux burgund',
  cream: 'creme crème',
  lavender: 'lavendel',
  rose: 'rosé',
  teal: 'petrol',
  wine: 'wein',
  baby: '',
  beige: '',
  bronze: '',
  charcoal: '',
  cyan: '',
  ice: '',
  lime: '',
  maroon: '',
  mint: '',
  neon: '',
  pale: '',
});

/** The pairs of basic colours, in alphabetical order, that name a shade between them. So does any with grey. */
export const BLENDS: ReadonlySet<string> = new Set(
  'blue green,blue purple,brown gold,brown orange,brown red,brown yellow,gold pink,gold yellow,green yellow,orange red,orange yellow,pink red,purple red'.split(
    ',',
  ),
);

/** Typical values of the names that describe a hex value. The first one is the swatch. */
export const PALETTE = {
  Black: '#1a1a1a #000000 #2b2b2b',
  White: '#ffffff #f2f0eb #f5f1e6 #e6e6e6',
  Grey: '#808080 #a0a3a5 #6b6f72',
  'Light Grey': '#cccccc',
  'Dark Grey': '#4a4a4a',
  Red: '#d32f2f #ff0000 #b71c1c',
  'Dark Red': '#7b1113',
  Orange: '#ff8000 #ffa500 #f4621f',
  Yellow: '#fdd835 #ffff00 #fff59d',
  Green: '#2e9e44 #008000 #00ff00 #00c853 #1b8a5a',
  'Light Green': '#90ee90 #a4d65e #d8f5e0',
  'Dark Green': '#14452f #004d00',
  Olive: '#6b7033 #808000',
  Teal: '#008080 #26a69a',
  Cyan: '#00bcd4 #00ffff',
  Blue: '#1e63d6 #0000ff #0080ff #1a3fa8 #2a7ab8',
  'Light Blue': '#87ceeb #add8e6 #64b5f6 #dcedfc',
  'Dark Blue': '#14285a #000080',
  Purple: '#7b3fb5 #800080 #8000ff #b08ad8 #e3dff8',
  Magenta: '#ec008c #ff00ff',
  Pink: '#f48fb1 #ffc0cb #ff69b4 #f55a74 #ffdde1',
  Brown: '#7b4a26 #a0642d #4e342e',
  Beige: '#e3d3b0 #d2b48c #f5f5dc #f3e4d6 #f8f0d0',
};

/** Names that map to a hex value but not back, because a hex value cannot express a metallic finish. */
export const OTHER_COLOURS: Readonly<Record<string, string>> = {
  Silver: '#c0c0c0 #a6a9aa',
  Gold: '#d4af37 #ffd700',
  'Rose Gold': '#b76e79',
  Bronze: '#a9743a',
  Copper: '#b87333',
  Natural: '#f1ead8',
  Ivory: '#fffff0',
  Cream: '#f8f0d0 #fffdd0',
  Anthracite: '#383e42',
  Charcoal: '#333333',
  Burgundy: '#800020',
  Maroon: '#800000',
  Wine: '#722f37',
  Lime: '#a4e02c #00ff00',
  Mint: '#98e4c0',
  Turquoise: '#30d5c8',
  Sky: '#87ceeb',
  Navy: '#14285a #000080',
  Lavender: '#b9a5e2 #e6e6fa',
};

/** The other colours that are shades of one in the palette. The rest are colours in their own right. */
export const HUES: Readonly<Record<string, string>> = {
  Anthracite: 'Grey',
  Charcoal: 'Black',
  Burgundy: 'Red',
  Maroon: 'Red',
  Wine: 'Red',
  'Rose Gold': 'Pink',
  Lime: 'Green',
  Mint: 'Green',
  Sky: 'Blue',
  Navy: 'Blue',
  Lavender: 'Purple',
};

/**
 * Values that Bambu Lab and Prusament publish for these names, although they are far from the typical ones. Slicers and
 * trays repeat them exactly. From SpoolmanDB, with the values of `OTHER_COLOURS` that no other colour goes by.
 */
export const PRODUCT_COLOURS = {
  Beige: '#f7e6de',
  Black: '#3d3e3d',
  Blue: '#0a2989 #001489',
  Bronze: '#847d48',
  Brown: '#9d432c',
  Charcoal: '#000000',
  Cream: '#f9dfb9 #fffdd0',
  Cyan: '#0086d6',
  'Dark Green': '#68724d',
  'Dark Red': '#bb3d43',
  Gold: '#f4a925 #b28b33 #e4bd68 #d4af37 #ffd700',
  Green: '#becf00',
  Grey: '#c6c6c6',
  Ivory: '#fffff0',
  Lime: '#6ee53c',
  Navy: '#0c2340',
  Olive: '#789d4a',
  Silver: '#87909a #a6a9aa #c0c0c0',
  Sky: '#56b7e6',
  Turquoise: '#00b1b7',
};

/** The colours that a printer's screen offers for a spool without a tag. These are Bambu Lab's. */
export const SCREEN_COLOURS = (
  '#ffffff #fff144 #dcf478 #0acc38 #057748 #0d6284 #0ee2a0 #76d9f4 #46a8f9 #2850e0 #443089 #a03cf7 ' +
  '#f330f9 #d4b1dd #f95d73 #f72323 #7c4b00 #f98c36 #fcecd6 #d3c5a3 #af7933 #898989 #bcbcbc #161616'
).split(' ');
