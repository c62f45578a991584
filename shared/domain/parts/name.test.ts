import { describe, expect, it } from 'vitest';
import { plate } from '../testing/files.ts';
import { nameKey, partName } from './name.ts';

const slicedFor = (printerModel: string) => ({
  printerModel,
  plates: [
    plate({ filaments: [{ tool: 0, material: 'PETG', colourHex: null, weightMg: null, lengthMm: null }] }),
  ],
});

describe('partName', () => {
  const EXPORTS = [
    '*_0.4n_0.2mm_PLA_MK4S_2h51m.bgcode',
    '*_x4_0.4n_0.2mm_PLA,PETG_XL5IS_1d2h51m (1).gcode',
    '*_0.6nozzle_0.40mm_PETG_MK3S_51m.gcode',
    '*_0.15mm_FLEX_MINI_51m.gcode',
    '*_0.2mm_PLA_Bambu Lab P1S_2h51m.gcode',
    '*_0.2mm_PLA_SV06.gcode',
    '*_0.2mm_PLA_2h51m.gcode',
    '*_0.2mm_2h51m.gcode',
    '*_0.2mm_PLA.gcode',
    '*_0.4n_PLA_2h51m.gco',
    '*_2h51m_0.20mm_205C_PLA_ENDER3V2.gcode',
    '*_PETG-CF_2h51m7s.gcode',
    '*_plate_2_PLA_51m7s.gcode.3mf',
    '*.stl_PLA_29m0s.gcode',
    '*_Hyper PLA_16m42s .gcode',
    '*-Ender-3 V3 KE_0.4_CR-PLA 215_1h5m.gcode',
    '*-K1 Max_0.4_Hyper PLA_43m.gcode',
    'ECC_0.4_*_PLA0.2_2h42m.gcode',
    'ECC2_0.4_*_Elegoo PLA-CF _0.08_1d18h8m.gcode',
    '1026-1206-*_plate(01)_PLA_0.12_6h32m3s.gcode.3mf',
    '*_plate_1.gcode.3mf',
    '*_x12_plate_1(2).gcode.3mf',
    'CE3PRO_*.gcode',
    'UMS5_*.ufp',
    '*.STL.gx',
    '*.step',
  ];

  it.each([
    'clip',
    'relay_cover_8_channel_vented_rev12',
    'M3_spacer_10mm',
    'shim_0.5mm',
    '18650_4S',
    'cable_2m',
    'brick_2x4',
    'mini_PC_mount',
    'ESP32_case_left',
    'hook v1.2',
    'Würfel-支架',
  ])('finds %s in the export of every slicer', (model) => {
    const names = EXPORTS.map((template) => [template, partName(template.replace('*', model))]);
    expect(names).toEqual(EXPORTS.map((template) => [template, model.replaceAll('_', ' ')]));
  });

  it.each([
    ['wall_plate_2_0.4n_0.2mm_PLA_MK4S_1h2m.gcode', 'wall plate 2'],
    ['UM2_feeder_PLA_1h2m.gcode', 'UM2 feeder'],
    ['PI3_case.gcode', 'PI3 case'],
    ['coil_0.2mm_2m_long.gcode', 'coil 0.2mm 2m long'],
    ['spring_1.5n_soft.gcode', 'spring 1.5n soft'],
    ['washer_1.5mm_PLA_red.gcode', 'washer 1.5mm PLA red'],
    ['x4.gcode', 'x4'],
    ['_.gcode', '_.gcode'],
    ['.gcode', '.gcode'],
  ])('keeps what no slicer added to %s', (fileName, name) => {
    expect(partName(fileName)).toBe(name);
  });

  it.each([
    ['AKMAX_clip.gcode', 'Anycubic Kobra Max', 'clip'],
    ['clip_P1S_x4_PETG_plate_1.gcode.3mf', 'Bambu Lab P1S', 'clip'],
    ['clip_COREONE.bgcode', 'COREONE', 'clip'],
    ['riser_P1S.bgcode', 'COREONE', 'riser P1S'],
    ['tile_A1.gcode.3mf', 'Bambu Lab A1', 'tile A1'],
    ['stand_PC.gcode', 'MK4S', 'stand PC'],
  ])('reads %s by the printer and material that it was sliced for', (fileName, model, name) => {
    expect(partName(fileName, slicedFor(model))).toBe(name);
  });

  it.each(['_', '1', '1m', '_PLA', '_0.2mm', 'PLA ', '(1', '.stl', '-K1'])(
    'copes with endless %j',
    (filler) => {
      expect(partName(`ECC_0.4_${filler.repeat(1_000_000)}`).length).toBeLessThanOrEqual(300);
    },
  );
});

describe('nameKey', () => {
  it.each([
    'Cable-Clip',
    'cable_clip (1)',
    'cable clip(2)',
    'CableClipV2',
    'cable+clip',
    'cable.clip.v2',
    'cable clip v1.2 FINAL',
    'cable rev12 clip fixed',
    'cable clip Rev B',
  ])('takes %s for a cable clip', (name) => {
    expect(nameKey(name)).toBe(nameKey('cable clip'));
  });

  it.each([
    ['bracket left', 'bracket right'],
    ['spacer 5mm', 'spacer 6mm'],
    ['spacer 1.5mm', 'spacer 15mm'],
    ['tile 1-12', 'tile 11-2'],
    ['fixed jaw', 'jaw'],
    ['v2', 'v3'],
    ['case S24+', 'case S24'],
    ['支架 左', '支架 右'],
  ])('tells %s from %s', (first, second) => {
    expect(nameKey(first)).not.toBe(nameKey(second));
  });
});
