/**
 * The words that `matching.ts` and `materials.ts` understand. `apply` depends on them, so changing them needs
 * a new data format (`FORMAT`).
 */

/** Maps each key, and each of its space-separated other spellings, to the key. */
const spellings = (table: Record<string, string>): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(table).flatMap(([word, others]) =>
      [word, ...others.split(' ').filter(Boolean)].map((spelling) => [spelling, word] as const),
    ),
  );

export const POLYMERS = spellings({
  PLA: 'EPLA RPLA HTPLA',
  PETG: 'EPETG RPETG XPETG',
  PET: 'RPET',
  ABS: 'EABS RABS ABST',
  ASA: 'EASA',
  TPU: 'ETPU',
  PA: 'NYLON POLYAMIDE POLYAMID COPA EPA PAHT ULTRAPA',
  PC: 'POLYCARBONATE POLYCARBONAT EPC',
  PP: 'POLYPROPYLENE POLYPROPYLEN',
  BVOH: '',
  CPE: '',
  HIPS: '',
  PBT: '',
  PCTG: '',
  PEBA: '',
  PEEK: '',
  PEI: '',
  PEKK: '',
  PHA: '',
  PMMA: '',
  POM: '',
  PPA: '',
  PPS: '',
  PTFE: '',
  PVA: '',
  PVB: '',
  TPE: '',
  EVA: '',
  PE: '',
  PVDF: '',
});

/** Names that slicers and SpoolmanDB use in place of a polymer. PrusaSlicer calls TPU "FLEX". */
export const IMPLIED_POLYMERS = spellings({
  PLA: 'WOOD SILK GREENTEC BIOFUSION FLAX PEARL',
  TPU: 'FLEX',
});

/** Fillers and variants that need another nozzle or profile, or give the part other properties. */
export const VARIANTS = spellings({
  CF: 'CARBON CARBONFIBER CARBONFIBRE KOHLEFASER RCF',
  GF: 'GLASS GLASSFIBER GLASSFIBRE FIBERGLASS FIBREGLASS GLASFASER',
  AF: 'ARAMID KEVLAR',
  WOOD: 'WOODFILL HOLZ BAMBOO CORK',
  // METAL is not listed, because the "PLA Metal" of Bambu Lab, QIDI and Snapmaker only looks like metal.
  METALFILL: 'MAGNETITE BRASSFILL STEEL IRON TUNGSTEN MAGNETIC BRONZEFILL COPPERFILL STEELFILL',
  STONE: 'STONEFILL CERAMIC',
  GLOW: 'GITD LUMINOUS',
  LW: 'AERO FOAM FOAMING LIGHTWEIGHT',
  ESD: '',
  CONDUCTIVE: '',
  FR: 'FLAME',
  FLEX: 'FLEXIBLE SOFT',
  SUPPORT: 'S SUP BREAKAWAY POLYSUPPORT STÜTZMATERIAL',
});

/**
 * The materials that Bambu Studio's `filament_id` values (a tray's `tray_info_idx`) stand for. Only ids whose
 * reported type may omit a filler or a purpose are listed.
 */
export const PROFILE_IDS = spellings({
  'PLA-CF': 'GFA50 GFL98',
  'PLA-GLOW': 'GFA12',
  'PLA-LW': 'GFA11',
  'PLA-SUPPORT': 'GFS00 GFS02 GFS05',
  'PLA-WOOD': 'GFA16',
  'PETG-CF': 'GFG50 GFG98 GFL55',
  'PETG-ESD': 'GFL06',
  'ABS-GF': 'GFB50',
  'ABS-SUPPORT': 'GFS06',
  'ASA-CF': 'GFB51',
  'ASA-LW': 'GFB02',
  'PA-CF': 'GFL50 GFL52 GFL53 GFN03 GFN04 GFN05 GFN98',
  'PA-GF': 'GFL51 GFN08',
  'PA-SUPPORT': 'GFS01 GFS03',
  'PC-FR': 'GFC01',
});

/** Grades that are often written without a space, as in `PLAPLUS`. They do not change the family. */
export const GRADES: ReadonlySet<string> = new Set(
  'PLUS PRO HF HS SILK MATTE MATT HYPER EASY ECO TOUGH RAPID BASIC PREMIUM'.split(' '),
);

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

/**
 * The pairs of basic colours that name one shade between them, such as blue-green. Each pair is in
 * alphabetical order. Any pair with grey is a blend too.
 */
export const BLENDS: ReadonlySet<string> = new Set(
  'blue green,blue purple,brown gold,brown orange,brown red,brown yellow,gold pink,gold yellow,green yellow,orange red,orange yellow,pink red,purple red'.split(
    ',',
  ),
);

/**
 * The names that describe a hex value, each with its typical values. The first value is the one shown as a
 * swatch.
 */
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

/**
 * The hue of each of `OTHER_COLOURS` that is a shade of a palette colour. The rest are hues in their own
 * right.
 */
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
 * Hex values that Bambu Lab and Prusament publish for these names, although they are far from the typical
 * ones. Slicers and trays repeat them exactly. They come from SpoolmanDB, plus those values of
 * `OTHER_COLOURS` that belong to no other colour.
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
