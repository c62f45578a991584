import { expect, it } from 'vitest';
import { isSameSurface, BED_SURFACES } from './bed-surfaces.ts';

/** Each row names one plate. */
const NAMES = [
  'Textured PEI Plate; textured_plate; textured; Textured PEI; PEI texturiert; PEI, rau; Strukturierte PEI-Platte; powder-coated sheet',
  'High Temp Plate; hot_plate; Smooth PEI Plate; Smooth PEI Plate / High Temp Plate; smooth; PEI glatt; Hochtemperatur-Druckplatte',
  'Cool Plate; cool_plate; Smooth Cool Plate; cool; Kalte Druckplatte',
  'Cool Plate (SuperTack); Supertack Plate; supertack_plate; Super Tack',
  'Textured Cool Plate; textured_cool_plate',
  'Engineering Plate; eng_plate; Technische Druckplatte',
  'Glass; Glasplatte',
  'Garolite; garolite sheet',
  'PP sheet',
].map((row) => row.split('; '));

it('matches the names of one plate, and no others', () => {
  for (const names of NAMES)
    for (const wants of names) expect(NAMES.flat().filter((has) => isSameSurface(wants, has))).toEqual(names);
});

it.each([
  ['PEI', ['Textured PEI Plate', 'Smooth PEI Plate']],
  ['Smooth/textured PEI', ['Textured PEI Plate', 'Smooth PEI Plate']],
  ['Dual-Texture PEI Plate', ['Textured PEI Plate', 'Smooth PEI Plate']],
  ['Cool Plate / Engineering Plate', ['Cool Plate', 'Engineering Plate']],
  ['Spring steel sheet', BED_SURFACES],
  ['Default Plate', BED_SURFACES],
  ['', BED_SURFACES],
])('takes "%s" for any plate that it could be', (vague, plates) => {
  expect(BED_SURFACES.filter((plate) => isSameSurface(plate, vague))).toEqual(plates);
  expect(BED_SURFACES.filter((plate) => isSameSurface(vague, plate))).toEqual(plates);
});
