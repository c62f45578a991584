import { expect, it } from 'vitest';
import { matchModel } from './models.ts';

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
  [null, 'Prusa', 'MK4', 'accepted'],
])('a file for %s on a %s %s: %s', (slicedFor, maker, model, expected) => {
  expect(matchModel(slicedFor, { maker, model, slicerModels: [] })).toBe(expected);
});

it('accepts the other models that a printer lists', () => {
  const printer = { maker: 'Bambu Lab', model: 'P1S', slicerModels: ['X1C'] };
  expect(matchModel('Bambu Lab X1 Carbon', printer)).toBe('accepted');
  expect(matchModel('Bambu Lab A1', printer)).toBe('other');
});
