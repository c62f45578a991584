import { expect, it } from 'vitest';
import { isSameModel, matchModel, modelName } from './models.ts';

it.each([
  ['MK4IS', 'Prusa', 'MK4', 'same'],
  ['MK4ISMMU3', 'Prusa Research', 'MK4 + MMU3', 'same'],
  ['Prusa MK4S 0.4 nozzle', 'Prusa', 'mk4s', 'same'],
  ['MK3SMMU2S', 'Prusa', 'Original Prusa i3 MK3S+', 'same'],
  ['MINIIS', 'Prusa', 'MINI+', 'same'],
  ['XL5IS', 'Prusa', 'XL (5 tools)', 'same'],
  ['COREONE', 'Prusa', 'CORE One', 'same'],
  ['Bambu Lab X1 Carbon', 'BambuLab', 'X1C', 'same'],
  ['Bambu Lab P1S', 'Bambu', 'P1S Combo', 'same'],
  ['Bambu Lab A1 mini', 'Bambu Lab', 'A1 Mini with AMS lite', 'same'],
  ['Creality Ender-3 Pro', 'Creality', 'Ender 3 Pro', 'same'],
  ['ENDER3V2', 'Creality 3D', 'Ender-3 V2', 'same'],
  ['K1 SE', 'Creality', 'K1 SE', 'same'],
  ['Ultimaker 3', 'UltiMaker', '3', 'same'],
  ['Voron_v2_300_aferburner', 'Voron', '2.4', 'same'],
  ['LONGER LK5 Pro', 'Longer', 'LK5 Pro', 'same'],
  ['LK5 Pro', 'Longer', 'LK5 Pro', 'same'],
  ['Creality Ender-3 / Ender-3 v2', 'Creality', 'Ender 3', 'same'],
  ['Creality Ender-3 / Ender-3 v2', 'Creality', 'Ender 3 V2', 'same'],
  ['Prusa i3 Mk3/Mk3s', 'Prusa', 'MK3S+', 'same'],
  ['RAISE3D Pro2 Plus - Hyper Speed', 'Raise3D', 'Pro2 Plus', 'same'],
  ['ENDER3BLTOUCH', 'Creality', 'Ender-3', 'same'],
  ['I3MEGAS', 'Anycubic', 'i3 Mega S', 'same'],
  ['ULTIMAKER2', 'Ultimaker', '2', 'same'],
  ['Artillery Sidewinder X1', 'Artillery', 'X1', 'same'],
  ['Bambu Lab P1S', 'Bambu Lab', 'P1S w/ AMS', 'same'],
  ['Creality Ender-3 / Ender-3 v2', 'Creality', 'Ender 3 V3', 'other'],
  ['Bambu Lab A1', 'Bambu Lab', 'A1 mini', 'other'],
  ['Bambu Lab A1 mini', 'Bambu Lab', 'A1', 'other'],
  ['MINIIS', 'Bambu Lab', 'A1 mini', 'other'],
  ['MK4IS', 'Prusa', 'MK4S', 'other'],
  ['MK3.5', 'Prusa', 'MK3S', 'other'],
  ['Creality Ender-3', 'Creality', 'Ender-3 V3', 'other'],
  ['Ultimaker 2+', 'Ultimaker', '2', 'other'],
  ['Bambu Lab X1', 'Artillery', 'X1', 'other'],
  ['Voron 2.4 350', 'Voron', '2.4 250', 'other'],
  ['Generic Klipper Printer', 'Voron', '2.4', 'accepted'],
  ['Custom FFF printer', 'Prusa', 'MK4', 'accepted'],
  ['Prusa CORE One HF', 'Prusa', 'CORE One', 'same'],
  ['COREONEMMU3', 'Prusa', 'CORE One+', 'same'],
  ['Prusa CORE One L HF', 'Prusa', 'Core One L', 'same'],
  ['Prusa MK4S HF', 'Original Prusa', 'MK4S', 'same'],
  ['MK4S', 'Prusa', 'MK4S HF0.4', 'same'],
  ['MK4S', 'Prusa', 'MK4S 0,6 mm', 'same'],
  ['COREONE_INDX8T', 'Prusa', 'CORE One+ INDX', 'same'],
  ['MK3.5', 'Prusa', 'MK3.5S', 'same'],
  ['MK3.5MMU3', 'Prusa', 'Original Prusa MK3.5 & MK3.5S', 'same'],
  ['MK2SMM', 'Prusa', 'i3 MK2S', 'same'],
  ['Prusa MINI IS', 'Prusa', 'MINI+', 'same'],
  ['Prusa XL 5T', 'Prusa', 'XL', 'same'],
  ['Bambu Lab H2D', 'Bamboo Lab', 'H2D Laser Full Combo', 'same'],
  ['Bambu Lab P1S', 'Bambu Lab', 'P1S + AMS 2 Pro', 'same'],
  ['Creality K2 Plus', 'Creality', 'K2 Plus CFS', 'same'],
  ['Creality K1C_CFS-C', 'Creality', 'K1C', 'same'],
  ['Anycubic Kobra 3', 'Anycubic', 'Kobra 3 + ACE Pro', 'same'],
  ['X-Plus 4 + BOX', 'QIDI', 'Plus4', 'same'],
  ['Box', 'Test', 'Box', 'same'],
  ['Flashforge AD5X', 'Flashforge', 'Adventurer 5X', 'same'],
  ['Flashforge Adventurer 3 Series', 'Flashforge', 'Adventurer 3 Pro', 'same'],
  ['Snapmaker A350', 'Snapmaker', '2.0 A350T', 'same'],
  ['V2_350', 'Voron', '2.4 R2 350', 'same'],
  ['V0_120', 'Voron Design', '0.2', 'same'],
  ['VT_300', 'LDO', 'Voron Trident', 'same'],
  ['VC3_500', 'Rat Rig', 'V-Core 3.1 500mm', 'same'],
  ['VC4_300_HY', 'RatRig', 'V-Core 4 Hybrid 300', 'same'],
  ['TwoTrees SP-5 Klipper', 'Two Trees', 'SP-5', 'same'],
  ['Tronxy X5SA/X5ST/Pro 400', 'Tronxy', 'X5SA Pro 400', 'same'],
  ['Bambu Lab X1 Carbon', 'Bambu Lab', 'X1', 'accepted'],
  ['Bambu Lab X1 Carbon', 'Bambu Lab', 'P1S', 'accepted'],
  ['Bambu Lab H2D', 'Bambu Lab', 'H2D Pro', 'accepted'],
  ['MK4IS', 'Prusa', 'MK3.9', 'accepted'],
  ['Prusa MK4S HF', 'Prusa', 'MK3.9S', 'accepted'],
  ['Creality Ender-3', 'Creality', 'Ender-3 V2', 'accepted'],
  ['Creality Ender-3', 'Creality', 'Ender 3 Pro', 'accepted'],
  ['Creality Ender-3 / Ender-3 v2', 'Creality', 'Ender-3 Neo', 'accepted'],
  ['ENDER3V2', 'Creality', 'Ender-3 V2 Neo', 'accepted'],
  ['Creality Ender-3 S1', 'Creality', 'Ender-3 S1 Pro', 'accepted'],
  ['Creality Ender-5', 'Creality', 'Ender-5 Pro', 'accepted'],
  ['Creality CR-10', 'Creality', 'CR-10S', 'accepted'],
  ['MK3', 'Prusa', 'MK3S+', 'same'],
  ['Creality Ender-3', 'Creality', 'Ender-3 S1', 'other'],
  ['Creality Ender-3', 'Creality', 'Ender-3 Max Neo', 'other'],
  ['Creality Ender-3 V2', 'Creality', 'Ender-3 V3 SE', 'other'],
  ['Creality Ender-5', 'Creality', 'Ender-5 Plus', 'other'],
  ['Creality CR-10', 'Creality', 'CR-10 S5', 'other'],
  ['Bambu Lab P1S', 'Bambu Lab', 'P2S', 'other'],
  ['Bambu Lab H2D', 'Bambu Lab', 'H2S', 'other'],
  ['Bambu Lab A1', 'Bambu Lab', 'A1 (mini)', 'other'],
  ['X1', 'Bambu Lab', 'P1S', 'other'],
  ['MK3.9', 'Prusa', 'MK3.9S', 'other'],
  ['MK3S', 'Prusa', 'MK3.5S', 'other'],
  ['Prusa CORE One L HF', 'Prusa', 'CORE One', 'other'],
  ['COREONE_INDX4T', 'Prusa', 'CORE One', 'other'],
  ['MINIIS', 'LulzBot', 'Mini', 'other'],
  ['Lulzbot Mini 2', 'LulzBot', 'Mini', 'other'],
  ['Creality K2', 'Creality', 'K2 Plus CFS', 'other'],
  ['Sovol SV06', 'Sovol', 'SV06 ACE', 'other'],
  ['FLSun S1', 'Flying Bear', 'S1', 'other'],
  ['V2_350', 'Voron', '2.4 300', 'other'],
  ['VC4_300_IDEX', 'RatRig', 'V-Core 4 300', 'other'],
  ['Troodon 2.0 - RRF', 'Vivedino', 'Troodon 2.0 Klipper', 'other'],
  ['Tronxy X5SA/X5ST/Pro 400', 'Tronxy', 'X5SA', 'other'],
  ['Ultimaker Original', 'Prusa', 'MK4', 'other'],
  [null, 'Prusa', 'MK4', 'accepted'],
])('a file for %s on a %s %s: %s', (slicedFor, maker, model, expected) => {
  expect(matchModel(slicedFor, { maker, model, slicerModels: [] })).toBe(expected);
});

it('accepts the other models that a printer lists', () => {
  const printer = { maker: 'Bambu Lab', model: 'P1S', slicerModels: ['A1M'] };
  expect(matchModel('Bambu Lab A1 mini', printer)).toBe('accepted');
  expect(matchModel('Bambu Lab A1', printer)).toBe('other');
});

/** A maker, the name that a driver reports, the profiles in its slicer and in OrcaSlicer, and other names for it. */
const MODELS: readonly (readonly [maker: string, model: string, profiles: string[], names: string[]])[] = [
  ['Elegoo', 'Centauri', ['Elegoo Centauri'], []],
  ['Elegoo', 'Centauri 2', ['Elegoo Centauri 2'], ['Centauri 2 Combo']],
  ['ELEGOO', 'Centauri Carbon', ['Elegoo Centauri Carbon'], ['CC', 'ECC', 'Centauri Carbon + Canvas']],
  ['Elegoo', 'Centauri Carbon 2', ['Elegoo Centauri Carbon 2'], ['CC2', 'Centauri Carbon 2 Combo']],
  ['Creality', 'K1', ['Creality K1', 'Creality K1_CFS-C', 'K1'], ['CR-K1', 'K1 with CFS']],
  ['Creality', 'K1C', ['Creality K1C', 'Creality K1C_CFS-C', 'Creality K1C 2025_CFS-C'], ['K1C 2025']],
  ['Creality', 'K1 SE', ['Creality K1 SE', 'Creality K1 SE_CFS-C'], ['K1SE']],
  ['Creality', 'K1 Max', ['Creality K1 Max', 'Creality K1 Max 2025_CFS-C'], ['CR-K1 Max', 'K1 (Max)']],
  ['Creality', 'K2', ['Creality K2'], ['K2 Combo', 'K2 + CFS']],
  ['Creality', 'K2 SE', ['Creality K2 SE'], []],
  ['Creality', 'K2 Pro', ['Creality K2 Pro'], ['K2 Pro Combo']],
  ['Creality', 'K2 Plus', ['Creality K2 Plus'], ['K2+', 'K2 Plus + 2x CFS']],
  ['Creality', 'Hi', ['Creality Hi'], ['Creality Hi', 'Hi Combo']],
  ['Creality', 'SPARKX i7', ['SPARKX i7'], ['i7']],
  ['Creality', 'Ender-3 V3', ['Creality Ender-3 V3'], []],
  ['Creality', 'Ender-3 V3 KE', ['Creality Ender-3 V3 KE'], []],
  ['Creality', 'Ender-3 V3 Plus', ['Creality Ender-3 V3 Plus'], []],
  ['FlashForge', 'Adventurer 5M', ['Flashforge Adventurer 5M'], ['AD5M', '5M']],
  ['Flash Forge', 'Adventurer 5M Pro', ['Flashforge Adventurer 5M Pro'], ['AD5M Pro', '5MPro']],
  ['FlashForge', 'AD5X', ['Flashforge AD5X', 'Flashforge-AD5X'], ['Adventurer 5X', 'AD5X with IFS']],
  ['FlashForge', 'Adventurer A5', ['Flashforge Adventurer A5'], []],
  ['FlashForge', 'Creator 5', ['Flashforge Creator 5'], []],
  ['FlashForge', 'Creator 5 Pro', ['Flashforge Creator 5 Pro'], []],
];

it.each(MODELS)('gives a %s %s its own files and no others', (maker, own, ownProfiles, names) => {
  const profiles = MODELS.flatMap(([, , list]) => list);
  for (const suffix of ['', ' 0.4 nozzle', ' 0.25 Nozzle', ' (0.6 nozzle)'])
    for (const model of [own, ...names]) {
      const match = (profile: string) => matchModel(profile + suffix, { maker, model, slicerModels: [] });
      expect([model, profiles.filter((profile) => match(profile) !== 'other')]).toEqual([model, ownProfiles]);
      expect(ownProfiles.map(match)).not.toContain('accepted');
    }
});

it.each([
  ['MINIIS', 'MINI', 'MINI+'],
  ['Voron_v2_350', 'Voron 2.4 350', 'Voron 2.4'],
  ['XLIS', 'XL', 'XL'],
  ['XL5IS', 'XL', 'XL'],
  ['MK4IS', 'MK4', 'MK4'],
  ['MK4ISMMU3', 'MK4', 'MK4'],
  ['MK3SMMU2S', 'MK3S', 'MK3S'],
  ['COREONE', 'CORE One', 'CORE One'],
  ['Bambu Lab P1S', 'Bambu Lab P1S', 'P1S'],
  ['Bambu Lab X1 Carbon', 'Bambu Lab X1 Carbon', 'Bambu Lab X1 Carbon'],
])('calls %s %s, or %s in a shop', (slicedFor, alone, inShop) => {
  const printers = [
    { maker: 'Prusa', model: 'MINI+' },
    { maker: 'Voron', model: '2.4' },
    { maker: 'Bambu Lab', model: 'P1S' },
  ];
  expect(modelName(slicedFor, [])).toBe(alone);
  expect(modelName(slicedFor, printers)).toBe(inShop);
  // People copy the name into a printer's other models.
  expect(isSameModel(alone, slicedFor)).toBe(true);
});
