/** Compares materials, and works out a material from everything that is said about it. */
import { distinct } from '../../lib/arrays.ts';
import { upperCase } from '../letter-case.ts';
import { memoize } from '../memoize.ts';
import { materialFamily, materialWords } from './matching.ts';
import { MaterialName, NO_MATERIAL, type Filament } from './schema.ts';
import { BASIC_COLOURS, POLYMERS, PROFILE_IDS, SHADES } from './vocabulary.ts';

/** What a slicer or a printer says about a filament besides its type. */
export type FilamentProfile = Readonly<{ name?: string | null; profileId?: string | null }>;

const anyOf = (words: Iterable<string>) => `(?:${[...words].map(upperCase).join('|')})`;
const POLYMER = `${anyOf(POLYMERS.keys())}(?: \\d+)?`;
const COLOUR = anyOf([...BASIC_COLOURS.keys(), ...SHADES.keys(), 'grün', 'colou?r(?:ed)?', 'look', 'effect']);
const FILLED = '(?:FIB(?:ER|RE)S?|FASER|FILL?(?:ED)?|COMPOSITE|REINFORCED)';

/** Matches whole words of a phrase. */
const phrase = (source: string, flags = '') => new RegExp(`(?<![^ ])(?:${source})(?![^ ])`, flags);
type Patterns = readonly (readonly [variant: string, pattern: RegExp])[];
const patterns = (table: Record<string, string>): Patterns =>
  Object.entries(table).map(([variant, source]) => [variant, phrase(source)]);

/**
 * Phrases that state a variant wherever they appear. Steel or Flame alone is not enough, since a name also
 * includes the colour.
 */
const CERTAIN = patterns({
  CF: `[RL]?CF|CFJET|CARBON ?${FILLED}|CARBONX|NYLONX|FILACARBON|KOHLEFASER|(?:RIGID|ADURA) X`,
  GF: `GF|NYLONG|GLASS? ?${FILLED}|FIB(?:ER|RE) ?GLASS`,
  AF: `ARAMID|KEVLAR|NYLONK|${POLYMER} AF`,
  WOOD: `(?:WOOD|HOLZ|TIMBER|BAMBOO|CORK) ?${FILLED}|(?:FIBER|EASY)WOOD`,
  METALFILL: `(?:METAL|STEEL|IRON|BRONZE|COPPER|BRASS) ?${FILLED}|(?:COMPOSITE|MAGNETIC) (?:IRON|STEEL)|MAGNETITE|TUNGSTEN \\d+`,
  STONE: `STONE ?${FILLED}`,
  GLOW: 'GLOW IN(?: THE)? DARK|GITD|GLOWFILL|GLOWEX|ULTRAGLOW|NACHTLEUCHTEND',
  LW: 'LW|FOAMING',
  ESD: 'ESD|STATIC DISSIPATIVE',
  CONDUCTIVE: 'CONDUCTIVE',
  FR: 'FLAME RETARDANT|FRJET|PRUSAMENT PETG V 0',
});

/** Words that state a variant in a product's name, but could mean anything in a printer's. */
const LIKELY = patterns({
  CF: `${POLYMER} CARBON(?! (?:ROD )?${COLOUR})|CARBON ${POLYMER}`,
  // After another grade, as in Matte PLA Wood, Wood is a colour.
  WOOD: `(?:(?<!(?:MATTE|SILK|LW) )${POLYMER} |^(?=WOOD ))(?:WOOD|HOLZ)(?! (?:BROWN|BRAUN|COLO|LOOK|EFFECT))|(?:WOOD|HOLZ) ${POLYMER}`,
  // Luminous Bright Orange is a RAL colour.
  GLOW: 'GLOW|LUMINOUS(?! BRIGHT)',
  LW: 'AERO(?! BLUE)',
  FR: 'FR',
  FLEX: `(?:SOFT|FLEX|FLEXIBLE) PLA|PLA FLEX(?:IBLE)?(?! PLATE)`,
});

/** Words that state a variant only in a profile's name. As the whole name of a spool, they are usually its colour. */
const IN_PROFILES = patterns({ CF: `CARBON(?! (?:ROD )?${COLOUR})`, WOOD: `WOOD(?! ${COLOUR})` });

/**
 * Phrases that say nothing about the filament: printers such as "X1 Carbon", nozzles, and denials such as "no
 * carbon fibre".
 */
const IRRELEVANT = phrase(
  '(?:X 1|CENTAURI(?: 2)?) CARBON|CARBON (?:X 1|STEEL)|X CF PRO|(?:NO|NON|NOT|WITHOUT|OHNE|KEINE?)(?: FOR)? [^ ]+(?: FIB[^ ]+)?',
  'g',
);

/** A support material's name, with the polymers that it is for, if any. Not a remark such as "tree supports". */
const SUPPORT = phrase(
  `(?:(?:POLY)?SUPPORT|STÜTZMATERIAL)(?: MATERIAL| FILAMENT)? (?:FOR|FÜR)((?: ${POLYMER})+)|` +
    `SUPPORT (?:MATERIAL|FILAMENT)|POLYSUPPORT|BREAKAWAY|STÜTZMATERIAL|` +
    `^SUPPORT (?:${POLYMER}|${COLOUR})|${POLYMER} SUPPORT(?=$| ${COLOUR})`,
);

/** For each slicer type, the materials that slicers file under it because they have no type of their own. */
const FILED_UNDER = new Map(
  Object.entries({
    ABS: ['ASA', 'PC ABS'],
    PC: ['PC ABS', 'PC PBT'],
    PET: ['PETG'],
    PETG: ['PCTG'],
    PVA: ['BVOH'],
    TPU: ['TPE', 'PEBA'],
  }),
);

const polymersOf = memoize((family) => family.split('-').filter((word) => POLYMERS.has(word)));

/** Splits a name at punctuation that ends a phrase, so that `PLA Wood - Brown` is not the colour Wood Brown. */
const phrasesOf = (name: string): string[] =>
  name.split(/ [-–] |[(),|]/).map((part) => materialWords(part).join(' ').replace(IRRELEVANT, '').trim());

const variantsIn = (phrases: readonly string[], ...tables: Patterns[]): string[] =>
  tables.flat().flatMap(([variant, pattern]) => (phrases.some((text) => pattern.test(text)) ? variant : []));

/** Whether a family has one of these polymers. A family without a known polymer, such as `Support`, passes for any. */
const allows = (family: string, polymers: readonly string[]) =>
  polymersOf(family).length === 0 || polymersOf(family).some((polymer) => polymers.includes(polymer));

/**
 * The support material that the phrases name, if any. Plain PETG that is described as "support for PLA" is still PETG.
 */
function supportIn(phrases: readonly string[], family: string): string | undefined {
  const match = phrases.map((text) => SUPPORT.exec(text)).find((found) => found !== null);
  if (match === undefined) return undefined;
  const targets = match[1];
  if (targets === undefined)
    return polymersOf(family).length === 0 ? undefined : materialFamily(`${family} SUPPORT`);
  return allows(family, polymersOf(materialFamily(targets)))
    ? materialFamily(`SUPPORT${targets}`)
    : undefined;
}

/** Returns `type` with what the `phrases` of its name say about the polymer, and with the `variants` it lacks. */
function refine(type: string, phrases: readonly string[], variants: readonly string[]): string {
  const family = materialFamily(type);
  const support = supportIn(phrases, family);
  if (support !== undefined) return support === family ? type : support;
  const polymers = polymersOf(family).join('-');
  const named = distinct(
    phrases.flatMap((text) => text.split(' ').flatMap((word) => POLYMERS.get(word) ?? [])),
  );
  const actual = FILED_UNDER.get(polymers)?.find((other) => other === named.join(' '));
  const base = actual === undefined ? type : actual.replace(' ', '-') + family.slice(polymers.length);
  const result = variants.reduce((material, variant) => {
    const refined = `${material}-${variant}`;
    const before = materialFamily(material);
    const after = materialFamily(refined);
    return before === after || before.split('-').includes(variant) ? material : refined;
  }, base);
  return MaterialName.safeParse(result).success ? result : type;
}

/**
 * Adds the filler or purpose that only a profile states: `PETG` with `Prusament PETG Carbon Fiber` is `PETG-CF`. Returns
 * `type` unchanged if the profile adds nothing.
 */
export const refineMaterial = (type: string, { name, profileId }: FilamentProfile): string =>
  refinedTypes(type)(profileId ?? '')(name ?? '');

const refinedTypes = memoize((type) =>
  memoize((profileId) => memoize((name) => refineByProfile(type, profileId, name))),
);

function refineByProfile(type: string, profileId: string, name: string): string {
  if (type.trim() === '') return type;
  // In a profile's name, the part after the @ is the printer. Bambu Studio also appends the name of the
  // project that the profile came from.
  const [product = '', ...rest] = name.replace(/\([^@]*\.3mf\)/gi, '').split('@');
  const phrases = phrasesOf(product);
  const variants = [
    ...variantsIn(phrases, CERTAIN, LIKELY, IN_PROFILES),
    ...variantsIn(rest.flatMap(phrasesOf), CERTAIN),
  ];
  return refine(withProfileId(type, profileId), phrases, variants);
}

/**
 * Refines a type by its Bambu Lab profile id. Other makers' profiles reuse those ids, so an id counts only if
 * its polymer matches the type.
 */
function withProfileId(type: string, profileId: string): string {
  const family = materialFamily(type);
  const known = PROFILE_IDS.get(profileId);
  if (known === undefined) return type;
  return family === polymersOf(known).join('-') || family === 'SUPPORT' ? known : type;
}

/** A maker's generic profiles are numbered from 90. */
const isGenericProfile = (id: string) => /^GF[A-Z]9\d$/.test(id);

/**
 * Whether a tray's Bambu Lab profile rules out this family, because the family has a profile of its own. A generic
 * profile rules out only the families that have a generic one.
 */
export const hasOtherProfile = (family: string, profileId: string): boolean =>
  /^GF[A-Z]\d\d$/.test(profileId) &&
  [...PROFILE_IDS].some(
    ([id, known]) =>
      known === family && id !== family && (isGenericProfile(id) || !isGenericProfile(profileId)),
  );

const fullMaterials = memoize((material) =>
  memoize((name) => {
    const phrases = phrasesOf(name);
    return refine(material, phrases, variantsIn(phrases, CERTAIN, LIKELY));
  }),
);

type Named = Pick<Filament, 'material' | 'colour'>;

/**
 * A filament's material, including what only its `colour` field states. After an import from Spoolman or a
 * spreadsheet, that field may hold the product's whole name: `PLA` with the colour `Support for PLA White` is
 * `PLA-SUPPORT`.
 */
export const fullMaterial = ({ material, colour }: Named): string =>
  material === NO_MATERIAL ? material : fullMaterials(material)(colour);

/** The material family of a product in stock. */
export const familyOf = (filament: Named): string => materialFamily(fullMaterial(filament));

/** Polymers that print with nearly the same settings. */
const CLOSE_POLYMERS = [
  ['ABS', 'ASA'],
  ['PETG', 'PCTG', 'CPE', 'PET'],
  ['PA', 'PPA'],
  ['TPU', 'TPE', 'PEBA'],
  ['PVA', 'BVOH'],
];

const isClose = (a: string, b: string) =>
  a === b || CLOSE_POLYMERS.some((group) => group.includes(a) && group.includes(b));

/**
 * Compares two materials. `similar` means a variant, a blend or a close polymer, or a material whose polymer
 * is unknown.
 */
export function compareMaterials(wants: string, has: string): 'same' | 'similar' | 'other' {
  const wanted = materialFamily(wants);
  const actual = materialFamily(has);
  if (wanted === actual) return 'same';
  const a = polymersOf(wanted);
  const b = polymersOf(actual);
  const isUnknown = a.length === 0 || b.length === 0;
  return isUnknown || a.some((first) => b.some((second) => isClose(first, second))) ? 'similar' : 'other';
}
