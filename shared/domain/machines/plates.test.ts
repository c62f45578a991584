import { expect, it } from 'vitest';
import { isSamePlate, PLATES } from './plates.ts';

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
    for (const wants of names) expect(NAMES.flat().filter((has) => isSamePlate(wants, has))).toEqual(names);
});

it.each([
  ['PEI', ['Textured PEI Plate', 'Smooth PEI Plate']],
  ['Smooth/textured PEI', ['Textured PEI Plate', 'Smooth PEI Plate']],
  ['Dual-Texture PEI Plate', ['Textured PEI Plate', 'Smooth PEI Plate']],
  ['Cool Plate / Engineering Plate', ['Cool Plate', 'Engineering Plate']],
  ['Spring steel sheet', PLATES],
  ['Default Plate', PLATES],
  ['', PLATES],
])('takes "%s" for any plate that it could be', (vague, plates) => {
  expect(PLATES.filter((plate) => isSamePlate(plate, vague))).toEqual(plates);
  expect(PLATES.filter((plate) => isSamePlate(vague, plate))).toEqual(plates);
});
