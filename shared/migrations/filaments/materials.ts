/** The families of materials, as format 13 knew them. */
import { distinct } from '../../lib/arrays.ts';
import { memoize, spellings, splitCompound, wordsOf } from './words.ts';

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
const IMPLIED_POLYMERS = spellings({
  PLA: 'WOOD SILK GREENTEC BIOFUSION FLAX PEARL',
  TPU: 'FLEX',
});

/** Fillers and variants that need another nozzle or profile, or give the part other properties. */
const VARIANTS = spellings({
  CF: 'CARBON CARBONFIBER CARBONFIBRE KOHLEFASER RCF',
  GF: 'GLASS GLASSFIBER GLASSFIBRE FIBERGLASS FIBREGLASS GLASFASER',
  AF: 'ARAMID KEVLAR',
  WOOD: 'WOODFILL HOLZ BAMBOO CORK',
  // Not METAL: in Bambu Lab's, QIDI's and Snapmaker's "PLA Metal", that is only a look.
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

/** Grades that are often written without a space, as in `PLAPLUS`. They do not change the family. */
const GRADES: ReadonlySet<string> = new Set(
  'PLUS PRO HF HS SILK MATTE MATT HYPER EASY ECO TOUGH RAPID BASIC PREMIUM'.split(' '),
);

const isMaterialWord = (word: string) => POLYMERS.has(word) || VARIANTS.has(word) || GRADES.has(word);

/** The upper-case words and numbers of a material's name: `PA`, `6` and `CF` for `pa6cf`. */
const materialWords = (name: string): string[] =>
  wordsOf(name.toUpperCase().replace(/['’]S\b/g, ''))
    .join(' ')
    .replace(/PET G\b/g, 'PETG')
    .replace(/LIGHT WEIGHT|\bL W\b/, 'LW')
    .replace(/\b(METAL|STEEL|BRONZE|COPPER|BRASS)L? FILL(?:ED)?\b/, '$1FILL')
    // Bambu Lab's earlier names.
    .replace(/\bSUPPORT W\b/, 'SUPPORT FOR PLA')
    .replace(/\bSUPPORT G\b/, 'SUPPORT FOR PA')
    .split(' ')
    .flatMap((word) =>
      isMaterialWord(word) ? word : splitCompound(word, (a, b) => isMaterialWord(a) && isMaterialWord(b)),
    );

/** Slicers file a support material under one polymer, even if it serves two. Soluble ones are just that polymer. */
function supportFamily(polymers: readonly string[]): string {
  const soluble = ['PVA', 'BVOH', 'HIPS'].find((polymer) => polymers.includes(polymer));
  return soluble ?? `${['PLA', 'PA'].find((polymer) => polymers.includes(polymer)) ?? polymers[0]}-SUPPORT`;
}

/**
 * Returns the name shared by materials that can replace each other: the polymers, then any fillers. Brands,
 * grades and finishes are dropped, so `Silk PLA+` is `PLA` and `Carbon Fiber PLA` is `PLA-CF`. An unknown
 * material is its own family, ignoring case and punctuation. A family is its own family.
 */
export const materialFamily = memoize((name): string => {
  const words = materialWords(name);
  // Carbon black is a colour, not a fibre.
  const fillers = words.filter(
    (word, i) => !(word === 'CARBON' && /^(BLACK|SCHWARZ)$/.test(words[i + 1] ?? '')),
  );
  const variants = distinct(fillers.flatMap((word) => VARIANTS.get(word) ?? [])).sort();
  const named = words.flatMap((word) => POLYMERS.get(word) ?? []);
  const implied = [...variants, ...words].flatMap((word) => IMPLIED_POLYMERS.get(word) ?? []).slice(0, 1);
  // Descending, which gives the usual PC-ABS. PLA/PHA is sold and sliced as PLA.
  const polymers = distinct(named.length > 0 ? named : implied)
    .filter((polymer) => !(polymer === 'PHA' && named.includes('PLA')))
    .sort()
    .reverse();
  if (polymers.length === 0) return words.join('-') || name.toUpperCase();
  if (variants.includes('SUPPORT')) return supportFamily(polymers);
  const isElastomer = polymers.includes('TPU') || polymers.includes('TPE');
  return [...polymers, ...variants.filter((variant) => !(isElastomer && variant === 'FLEX'))].join('-');
});
