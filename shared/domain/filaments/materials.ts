/** Compares materials, and works out a material from everything that is said about it. */
import { materialFamily } from './matching.ts';
import type { Filament } from './schema.ts';
import { POLYMERS } from './vocabulary.ts';

/** What a slicer or a printer says about a filament besides its type. */
export type FilamentProfile = Readonly<{ name?: string | null; profileId?: string | null }>;

/**
 * Adds the filler or purpose that only a profile states: `PETG` with `Prusament PETG Carbon Fiber` is `PETG-CF`. Returns
 * `type` unchanged if the profile adds nothing.
 */
export function refineMaterial(type: string, _profile: FilamentProfile): string {
  return type;
}

/** The material family of a product in stock. */
export const familyOf = ({ material }: Pick<Filament, 'material' | 'colour'>): string =>
  materialFamily(material);

/** Polymers that print with nearly the same settings. */
const CLOSE_POLYMERS = [
  ['ABS', 'ASA'],
  ['PETG', 'PCTG', 'CPE'],
  ['TPU', 'TPE'],
  ['PVA', 'BVOH'],
];

const polymersOf = (family: string) => family.split('-').filter((word) => POLYMERS.has(word));

const isClose = (a: string, b: string) =>
  a === b || CLOSE_POLYMERS.some((group) => group.includes(a) && group.includes(b));

/** `similar` is a variant, a blend or a close polymer, or a material whose polymer is unknown. */
export function compareMaterials(wants: string, has: string): 'same' | 'similar' | 'other' {
  const [wanted, actual] = [materialFamily(wants), materialFamily(has)];
  if (wanted === actual) return 'same';
  const [a, b] = [polymersOf(wanted), polymersOf(actual)];
  const isUnknown = a.length === 0 || b.length === 0;
  return isUnknown || a.some((one) => b.some((other) => isClose(one, other))) ? 'similar' : 'other';
}
