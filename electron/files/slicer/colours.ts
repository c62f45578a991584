/** Colours that slicers and their system profiles fill in by themselves. Arguments may be in either case. */
import type { RawFilament } from './raw.ts';

type Colour = Pick<RawFilament, 'colour' | 'defaultColour'>;

const list = (colours: string) => colours.split(' ').map((hex) => `#${hex}`);
const isIn = (colours: readonly (string | undefined)[], colour: string | undefined) =>
  colour !== undefined && colours.includes(colour.slice(0, '#rrggbb'.length).toLowerCase());

/**
 * PrusaSlicer's own default, and the placeholders of its system filament profiles (PrusaSlicer-settings). Plain
 * white, red, grey and the like are left out, because people pick those too.
 */
const PRUSA_FILAMENTS = list(
  '29b2b2 ff8000 fff2ec bbbbbb 4d9398 dee0e6 ffffd7 804040 ec626f ff3232 fff4ca ecfaff dddddd ffff6f dfc287 ' +
    '0035ec fff8d9 9dc5ff d200d2 f0efb4 82603e 634d33 aa845d f9f3e5 3a80ca f2f200 ade79a 42bdd8 125467 f94d0c ' +
    '3c4547 c7f935 3598db ff4640 cffffb 428af5 42e9f5 6603fc',
);
const PRUSA_FLEX = list('008000');
/** The default extruder colours of PrusaSlicer's system printer profiles, each list in tool order. */
const PRUSA_EXTRUDERS = [
  'ff8000 db5182 3ec0ff ff4f4f fbeb7d',
  'f58231 1f77b4 2ca02c d62728 9467bd 8c564b 17becf bcbd22',
  'ffaa55 e37ba0 4ecdd3 fb7259',
  'fce94f 729fcf',
  'f9a800 00387b',
  'fd8309 e1e1e1',
  ...'9be198 1193ff 02f010 f5dc1e ceff00 ec626f ffe3ca'.split(' '),
].map(list);

/** An extruder's colour overrides its filament's, unless somebody chose only the latter. */
export function prusaColour(filament: RawFilament, extruderColour: string | undefined): Colour {
  const { tool, colour, material = '', profileName = '' } = filament;
  const palette = PRUSA_EXTRUDERS.map((colours) => colours[tool]);
  if (extruderColour && !isIn(palette, extruderColour)) return { colour: extruderColour };
  const isPlaceholder =
    (isIn(PRUSA_FILAMENTS, colour) && !(isIn(['#ff8000'], colour) && /orange/i.test(profileName))) ||
    (isIn(PRUSA_FLEX, colour) && /FLEX|TP[EU]/i.test(material));
  return colour && !isPlaceholder ? { colour } : { colour: extruderColour ?? colour, defaultColour: true };
}

/**
 * The default filament colours of OrcaSlicer (two), ElegooSlicer, Creality Print and QIDI Studio. Bambu Studio's
 * `#00AE42` is left out, because it is also sold as Bambu Green. Today asks about it in a shop that has none.
 */
const ORCA_FILAMENTS = list('26a69a f2754e 36a8e1 56df3d 4479fb');

export const orcaColour = ({ colour }: Colour): Colour => ({
  colour,
  defaultColour: isIn(ORCA_FILAMENTS, colour),
});

/** The colours of Cura's generic materials (fdm_materials). */
const CURA_MATERIALS = list(
  'ffc924 8cb219 ff5086 f3a112 ffe92a 3df266 f29030 159499 3633f2 b22744 a32bcc 12f3e0 85f9de ffc9f0 ffaaff ' +
    'f1ece1 212f3d d5d8dc',
);

/**
 * Whether a colour is a Cura default. Cura calls an unset colour `Generic`, but a person's copy of a generic material
 * keeps that name whatever colour they pick.
 */
export const isCuraDefault = (colour: string | undefined, name = 'Generic', brand = 'Generic') =>
  name === 'Generic' && (isIn(CURA_MATERIALS, colour) || !['Generic', 'Custom'].includes(brand));
