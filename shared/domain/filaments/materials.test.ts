import { describe, expect, it } from 'vitest';
import { materialFamily } from './matching.ts';
import { compareMaterials, familyOf, refineMaterial } from './materials.ts';

describe('refineMaterial', () => {
  it.each([
    ['PETG', 'Prusament PETG Carbon Fiber @MK4S', 'PETG-CF'],
    ['PA', 'MatterHackers NylonX', 'PA-CF'],
    ['ASA', 'Fiberlogy ASA+AF', 'ASA-AF'],
    ['PETG', 'ColorFabb XT-CF20 @PG', 'PETG-CF'],
    ['PETG', 'Generic PETG @MK4S - carbon fibre', 'PETG-CF'],
    ['PLA', 'Extrudr GreenTEC Pro Carbon', 'PLA-CF'],
    ['PLA', 'My PLA-CF Carbon Black @BBL X1 Carbon', 'PLA-CF'],
    ['PA', 'Fiberlogy Nylon PA12+GF15', 'PA-GF'],
    ['ABS', 'Kimya ABS Kevlar', 'ABS-AF'],
    ['PLA', 'Bambu PLA Wood @BBL X1C', 'PLA-WOOD'],
    ['PLA', 'Bambu PLA Wood Black Walnut', 'PLA-WOOD'],
    ['PLA', 'Fillamentum Timberfill', 'PLA-WOOD'],
    ['PLA', 'ColorFabb bronzeFill', 'PLA-METALFILL'],
    ['PLA', 'Bambu PLA Glow @BBL A1', 'PLA-GLOW'],
    ['PLA', 'ColorFabb LW-PLA', 'PLA-LW'],
    ['PETG', 'Prusament PETG V0', 'PETG-FR'],
    ['PLA', 'Bambu Support For PLA/PETG @BBL X1C', 'PLA-SUPPORT'],
    ['PA', 'Bambu Support G', 'PA-SUPPORT'],
    ['PC', 'Ultrafuse PC-ABS-FR', 'PC-ABS-FR'],
    ['PVA', 'Verbatim BVOH', 'BVOH'],
    ['PET', 'Prusament PETG', 'PETG'],
  ])('reads %s with the profile %s as %s', (type, name, material) => {
    expect(refineMaterial(type, { name })).toBe(material);
  });

  it.each([
    ['PLA', 'Generic PLA @BBL X1 Carbon; PLA @Elegoo Centauri Carbon; PLA X1 Carbon; PLA for X1-Carbon'],
    ['PLA', 'PLA @MK4S; PLA @Ender-3 S1; PLA @Qidi X-CF Pro; PLA @Taz6 Aero; Kimya PLA-S'],
    ['PLA', 'PLA Carbon Black; PLA Steel Blue; PLA Iron Grey; PLA Glass Blue; PLA Bamboo Green'],
    ['PLA', 'PLA Wood Brown; PLA Soft Pink; PLA Flame Red; PLA Sea Foam; PLA Stone Grey; Bambu PLA Metal'],
    ['PLA', 'PLA hardened steel nozzle; PLA tungsten carbide; PLA glass bed; PLA flex plate; PLA (non-CF)'],
    ['PLA', 'PLA no supports; PLA no support; PLA tree support; PLA with supports; PLA support test'],
    ['PLA', 'Bambu PLA Basic @BBL X1C(CF bracket (2).3mf); Bambu PLA Basic(glow dragon.3mf)'],
    ['PETG', 'PETG as support for PLA; FormFutura HDglass; ReForm rPET; PETG @Voron V0'],
    ['PLA-S', 'Bambu Support For PLA'],
    ['PA6-CF', 'Bambu PA6-CF'],
    ['PLA-AERO', 'Bambu PLA Aero'],
    ['PVA', 'PVA Support; Support for PLA'],
    ['FLEX', 'Flexible TPU; Extrudr Flex Medium'],
  ])('leaves %s alone for %s', (type, names) => {
    for (const name of names.split('; ')) expect(refineMaterial(type, { name }), name).toBe(type);
  });

  it.each([
    ['PLA', 'GFA16', 'PLA-WOOD'],
    ['PA', 'GFL53', 'PA-CF'],
    ['Support', 'GFS03', 'PA-SUPPORT'],
    ['PLA-S', 'GFS02', 'PLA-S'],
    ['PLA', 'GFA02', 'PLA'],
    ['PETG', 'GFA16', 'PETG'],
    ['', 'GFA16', ''],
  ])('reads a tray of %s with the profile id %s as %s', (type, profileId, material) => {
    expect(refineMaterial(type, { profileId })).toBe(material);
  });

  it('never returns a name that is too long to store', () => {
    const type = 'PLA'.padEnd(40, ' x');
    expect(refineMaterial(type, { name: 'PLA Wood' })).toBe(type);
  });
});

describe('familyOf', () => {
  it.each([
    ['PLA', 'Support for PLA White', 'PLA-S', 'Bambu Support For PLA'],
    ['PLA', 'Support W', 'PLA', 'Bambu Support W'],
    ['PETG', 'Support for PLA/PETG Black', 'PLA', 'Bambu Support For PLA/PETG'],
    ['SUPPORT FOR PLA/PETG', 'Nature', 'PLA-S', 'Bambu Support For PLA/PETG'],
    ['SUPPORT', 'Support for PA/PET', 'PA-S', 'Bambu Support For PA/PET'],
    ['ABS', 'Support for ABS', 'ABS', 'Bambu Support for ABS'],
    ['PLA', 'Stützmaterial für PLA', 'PLA-S', ''],
    ['PLA+WOOD', 'Rosewood', 'PLA', 'Bambu PLA Wood'],
    ['PLA+', 'Wood Natural', 'PLA', 'Numakers PLA Wood'],
    ['PLA', 'Glow Green', 'PLA', 'Bambu PLA Glow'],
    ['PLA METAL', 'Iron Gray', 'PLA', 'Bambu PLA Metal'],
    ['ASA', 'White Aero', 'ASA-AERO', 'Bambu ASA-Aero'],
    ['PC', 'FR Black', 'PC', 'Bambu PC FR'],
    ['PA', 'Fiberon™ PA6-GF25 Grey', 'PA-GF', 'Fiberon PA6-GF'],
    ['PETG', 'CarbonX™ Carbon Fiber Black', 'PETG-CF', ''],
    ['GREENTEC-CF', 'Pro Black', 'PLA', 'Extrudr GreenTEC Pro Carbon'],
  ])('pairs %s named %s with a file for %s, %s', (material, colour, type, name) => {
    expect(familyOf({ material, colour })).toBe(materialFamily(refineMaterial(type, { name })));
  });

  it('does not take a colour for a filler', () => {
    const colours =
      'Carbon, Carbon Black, Wood, Wood Brown, Wood Color, Matte PLA Wood, Bamboo, Steel Blue, Blue Steel, ' +
      'Metal Iron Gray, Glass, Stone, Flame Red, Soft Pink, Aero Blue, S. Green, PC Gray, Luminous Bright Orange';
    for (const colour of colours.split(', '))
      expect(familyOf({ material: 'PLA', colour }), colour).toBe('PLA');
  });
});

it.each([
  ['PLA', 'Silk PLA+', 'same'],
  ['FLEX', 'TPU 95A', 'same'],
  ['Resin', 'resin', 'same'],
  ['PETG-CF', 'PETG', 'similar'],
  ['PLA', 'PLA-S', 'similar'],
  ['ABS', 'ASA', 'similar'],
  ['PC-ABS', 'ABS', 'similar'],
  ['PLA', 'UNKNOWN', 'similar'],
  ['PLA', 'PETG', 'other'],
  ['PLA-CF', 'PETG-CF', 'other'],
  ['PLA', 'PE', 'other'],
  ['PETG', 'WOOD', 'other'],
  ['PETG', 'Support for PLA/PETG', 'other'],
  ['PLA', 'PVA support for PLA', 'other'],
])('compares %s and %s as %s, either way round', (a, b, expected) => {
  expect([compareMaterials(a, b), compareMaterials(b, a)]).toEqual([expected, expected]);
});
