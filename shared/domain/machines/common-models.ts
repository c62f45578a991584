/** The makers and models that forms suggest. */
import { sameText } from '../text.ts';
import { isSameModel } from './models.ts';

export const COMMON_MODELS = {
  Anycubic: ['Kobra 2', 'Kobra 3', 'Kobra S1'],
  'Bambu Lab': ['A1', 'A1 mini', 'H2D', 'P1P', 'P1S', 'P2S', 'X1 Carbon', 'X1E'],
  Creality: [
    'Ender-3',
    'Ender-3 V2',
    'Ender-3 V3 KE',
    'Ender-3 V3 SE',
    'Hi',
    'K1',
    'K1 Max',
    'K1 SE',
    'K1C',
    'K2',
    'K2 Plus',
    'K2 Pro',
  ],
  Elegoo: ['Centauri', 'Centauri Carbon', 'Centauri Carbon 2', 'Neptune 4', 'Neptune 4 Pro'],
  FlashForge: ['AD5X', 'Adventurer 5M', 'Adventurer 5M Pro'],
  Prusa: ['CORE One', 'MINI+', 'MK3S+', 'MK4', 'MK4S', 'XL'],
  Sovol: ['SV06', 'SV07', 'SV08'],
  UltiMaker: ['S3', 'S5', 'S7'],
  Voron: ['0.2', '2.4', 'Trident'],
};

/** A printer must have a model, so this is the placeholder until a person says which it is. */
export const UNKNOWN_MODEL = 'Unknown';

/** Splits a name such as `Voron 2.4 350` or `MK4S`. The maker is empty if the name does not tell it. */
export function splitModel(name: string): Readonly<{ maker: string; model: string }> {
  for (const [maker, models] of Object.entries(COMMON_MODELS)) {
    if (sameText(name.slice(0, maker.length + 1), `${maker} `))
      return { maker, model: name.slice(maker.length + 1) };
    const model = models.find((candidate) => isSameModel(`${maker} ${candidate}`, name));
    if (model !== undefined) return { maker, model };
  }
  return { maker: '', model: name };
}
