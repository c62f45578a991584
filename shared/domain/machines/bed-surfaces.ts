/** Compares the names of bed surfaces, as slicers write them and as people type them in English or German. */
import { lowerCase } from '../letter-case.ts';
import { memoize } from '../memoize.ts';

/** The surfaces that forms suggest, as Bambu Studio and OrcaSlicer name them. Any other name is valid too. */
export const BED_SURFACES = [
  'Textured PEI Plate',
  'Smooth PEI Plate',
  'Cool Plate',
  'Cool Plate (SuperTack)',
  'Textured Cool Plate',
  'Engineering Plate',
] as const;

/** The surface that a printer has, or that a job asks for. The API and CSV files call it `plate`. */
export const bedSurfaceOf = ({ plate }: Readonly<{ plate: string | null }>): string | null => plate || null;

const TEXTURED = /textur|struktur|\brauh?(?:e[rs]?)?\b|rough|powder|pulver/;
const COOL = /cool|cold|kalt|k(?:ü|ue)hl|low ?temp|niedrigtemp/;

/** The first match names the surface, so the specific ones come first. */
const SURFACES: readonly (readonly [surface: string, ...patterns: RegExp[]])[] = [
  ['supertack', /super ?tack/],
  ['textured cool', TEXTURED, COOL],
  ['cool', COOL],
  ['engineering', /\beng\b|engineering|techni/],
  ['satin', /satin/],
  ['glass', /\bglas/],
  ['epoxy', /epox/],
  ['textured', TEXTURED],
  // Slicers have one setting for the Smooth PEI Plate and the High Temp Plate.
  ['smooth', /smooth|glatt|\bhot\b|high ?temp|hochtemp/],
];

/** Words that do not help to tell surfaces apart. */
const FILLERS =
  /\b(?:(?:build|druck|bau)?(?:plate|platte|bed|bett)|build|sheet|(?:spring )?steel|federstahl(?:blech|platte)?|flex(?:ible)?|magneti(?:c|sch)|default|customi[sz]ed|standard|stock|original|any|unknown|bambu(?: ?lab)?|prusa)\b/g;

/** The surfaces that a name can mean, or none if it says nothing. An unknown surface is its own name. */
const surfacesOf = memoize((name): readonly string[] =>
  // A sheet may have two different sides.
  lowerCase(name)
    .split(/[/&+]| (?:and|or|und|oder) /)
    .flatMap((side) => {
      const text = side.replace(/[ !-/:-@[-`{-~]+/g, ' ');
      if (/dual textur/.test(text)) return ['textured', 'smooth'];
      const known = SURFACES.find(([, ...patterns]) => patterns.every((pattern) => pattern.test(text)));
      if (known !== undefined) return known[0];
      if (/\bpei/.test(text)) return ['textured', 'smooth', 'satin'];
      return text.replace(FILLERS, '').replaceAll(' ', '') || [];
    }),
);

/** Whether a file sliced for the surface `wants` suits the one that a printer `has`. A vague name contradicts nothing. */
export function isSameSurface(wants: string, has: string): boolean {
  const wanted = surfacesOf(wants);
  const actual = surfacesOf(has);
  return wanted.length === 0 || actual.length === 0 || wanted.some((surface) => actual.includes(surface));
}
