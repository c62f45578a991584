/** Finds a filament that does not match a colour, but that a person would call by the same name. */
import { inIdOrder } from '../text.ts';
import { colourDistance, colourMatches, colourName, isHex, materialFamily } from './matching.ts';
import { familyOf } from './materials.ts';
import type { Filament } from './schema.ts';

/** A colour's hue: `Blue` for a hex value that is shown as Dark Blue. */
const hueOf = (hex: string): string => colourName(hex).split(' ').at(-1) ?? '';

/**
 * The nearest filament in stock with the hue of a `#rrggbb`, such as Army Blue for `#0000ff`. Undefined if
 * the shop has a filament that matches the colour itself, even one that has run out.
 */
export function otherShade(
  filaments: Iterable<Filament>,
  { material, colour }: Readonly<{ material: string | null; colour: string | null }>,
): Filament | undefined {
  if (material === null || colour === null || !isHex(colour)) return undefined;
  const ofMaterial = [...filaments].filter(
    (filament) => !filament.retired && familyOf(filament) === materialFamily(material),
  );
  if (ofMaterial.some((filament) => colourMatches(colour, filament))) return undefined;
  const hue = hueOf(colour);
  return ofMaterial
    .filter(
      (filament) =>
        filament.spools > 0 &&
        (colourMatches(hue, filament) || (filament.hex !== null && hueOf(filament.hex) === hue)),
    )
    .sort((a, b) => colourDistance(colour, a) - colourDistance(colour, b) || inIdOrder(a, b))[0];
}
