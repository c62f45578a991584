/** Finds the filament that a person would call by the same colour as one that it does not match. */
import { inIdOrder } from '../text.ts';
import { colourDistance, colourMatches, colourName, isHex, materialFamily } from './matching.ts';
import { familyOf } from './materials.ts';
import type { Filament } from './schema.ts';

/** `Blue` for a value that is shown as Dark Blue. */
const hueOf = (hex: string): string => colourName(hex).split(' ').at(-1) ?? '';

/**
 * The nearest filament in stock with the hue of a `#rrggbb`, such as Army Blue for `#0000ff`. Undefined if the shop keeps
 * that very colour, even if it has run out.
 */
export function otherShade(
  filaments: Iterable<Filament>,
  { material, colour }: Readonly<{ material: string | null; colour: string | null }>,
): Filament | undefined {
  if (material === null || colour === null || !isHex(colour)) return undefined;
  const kept = [...filaments].filter(
    (filament) => !filament.retired && familyOf(filament) === materialFamily(material),
  );
  if (kept.some((filament) => colourMatches(colour, filament))) return undefined;
  const hue = hueOf(colour);
  return kept
    .filter(
      (filament) =>
        filament.spools > 0 &&
        (colourMatches(hue, filament) || (filament.hex !== null && hueOf(filament.hex) === hue)),
    )
    .sort((a, b) => colourDistance(colour, a) - colourDistance(colour, b) || inIdOrder(a, b))[0];
}
