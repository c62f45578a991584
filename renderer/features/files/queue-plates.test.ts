import { expect, it } from 'vitest';
import { plate } from '#shared/domain/testing/files.ts';
import { jobsFor, missingDetails } from './queue-plates.ts';

it('asks for each missing detail and puts the answers on the right plate and tool', () => {
  const lengthOnly = { tool: 3, material: null, colourHex: null, weightMg: null, lengthMm: 1_000 };
  const plates = [
    plate(),
    plate({ index: 2, filaments: [...plate().filaments, lengthOnly] }),
    plate({ index: 5, filaments: [] }),
  ];
  const missing = missingDetails(plates);
  expect(missing.map(({ plate, tool, detail }) => [plate.index, tool, detail])).toEqual([
    [2, 3, 'material'],
    [5, 0, 'material'],
    [5, 0, 'weightMg'],
  ]);
  const answers = Object.fromEntries(['PETG', 'ASA', 7_000].map((answer, n) => [missing[n]!.name, answer]));
  expect(jobsFor('id', plates, answers)).toMatchObject([
    { plateIndex: 1 },
    {
      plateIndex: 2,
      materials: [
        { tool: 0, material: 'PLA', weightMg: 100_000 },
        { tool: 3, material: 'PETG', weightMg: expect.closeTo(3_050, -2) as number },
      ],
    },
    { plateIndex: 5, materials: [{ material: 'ASA', weightMg: 7_000 }] },
  ]);
});
