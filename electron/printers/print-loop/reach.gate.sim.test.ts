/** The verdict on a plate, from its scan, against what the simulated printer's head leaves standing. */
import { readFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { clearedArea } from '#shared/domain/ejection/reach.ts';
import { planEjection } from '#shared/domain/ejection/rules.ts';
import type { Printer } from '#shared/domain/model.ts';
import { automaticShop } from '#shared/domain/testing/dispatch.ts';
import { fileRecord, plate } from '#shared/domain/testing/files.ts';
import { withInsertions } from '../../files/slicer/add-text.ts';
import { placeEjection } from '../../files/slicer/end-code.ts';
import { withScan } from '../../files/usage/correct.ts';
import { Scanner } from '../../files/usage/scanner.ts';
import { SimulatedPrinter } from '../simulator/printer.ts';

const guide = await readFile(new URL('../../../docs/guide/unattended.md', import.meta.url), 'utf8');
const EXAMPLE = /```gcode\r?\n([^`]+)/.exec(guide)?.[1]?.replace(/^TEMPERATURE_WAIT.*/, '') ?? '';
const ONE_PUSH = 'G1 X110 Y220\nG1 Z{max(max_layer_z - 20, 1)}\nG1 Y0';
const BASE = { ...automaticShop('P1').printer('P1'), selfClearing: true, widthMm: 220, depthMm: 220 };
const printerWith = (ejectSnippet: string): Printer => ({ ...BASE, ejectSnippet });

type Place = readonly [x: number, y: number];

/** Squares of 20 mm, each with its front left corner at a place. */
function sliced(places: readonly Place[]): Buffer {
  const square = ([x, y]: Place, n: number) =>
    `; printing object part${n}\nG1 X${x} Y${y}\nG1 X${x + 20} Y${y} E1\nG1 X${x + 20} Y${y + 20} E1\nG1 X${x} Y${y + 20} E1`;
  const layers = [0.2, 48].map((z) => `;LAYER_CHANGE\nG1 Z${z}\n${places.map(square).join('\n')}`);
  return Buffer.from(`M83\n${layers.join('\n')}\nM104 S0\nM84\n`);
}

function obstacleFor(snippet: string, content: Buffer) {
  const scanner = new Scanner();
  scanner.write(content);
  const { scan: _scan, ...summary } = plate({ objectCount: null });
  const subject = { file: fileRecord('a'), plate: withScan(summary, scanner.finish()) };
  return planEjection(printerWith(snippet), subject)?.obstacle;
}

/** Runs the snippet whatever the verdict, and counts the objects that it leaves. */
async function leftStanding(ejectSnippet: string, content: Buffer): Promise<number> {
  const subject = { file: fileRecord('a'), plate: plate({ scan: { heightMm: 48, repeats: 1 } }) };
  const changer = { ...printerWith(ejectSnippet), clears: 'plate', stackSize: 1, platesLeft: 1 } as const;
  const insertions = await placeEjection(Readable.from([content]), false, planEjection(changer, subject)!);
  const printer = new SimulatedPrinter();
  printer.store('a', { content: await buffer(withInsertions(Readable.from([content]), insertions)) });
  printer.start('a');
  printer.finish();
  expect(printer.run?.state).toBe('done');
  return printer.machine.plate.standing.size;
}

it('waits if one push would leave two of three columns standing, which the guide’s example clears', async () => {
  const content = sliced([30, 100, 170].flatMap((x) => [20, 70, 120, 170].map((y): Place => [x, y])));
  expect([obstacleFor(ONE_PUSH, content), await leftStanding(ONE_PUSH, content)]).toEqual(['outOfReach', 8]);
  expect([obstacleFor(EXAMPLE, content), await leftStanding(EXAMPLE, content)]).toEqual([null, 0]);
  expect(clearedArea(printerWith(EXAMPLE))).toEqual({ minX: 0, maxX: 220, minY: 0, maxY: 200 });
});

it('waits if the push ends 25 mm from the edge, where the part stays', async () => {
  const content = sliced([[100, 120]]);
  const short = ONE_PUSH.replace('G1 Y0', 'G1 Y25');
  expect([obstacleFor(short, content), await leftStanding(short, content)]).toEqual(['outOfReach', 1]);
});

it('never counts a plate as clear on which something stays', async () => {
  const cell = fc.tuple(fc.integer({ min: 0, max: 7 }), fc.integer({ min: 0, max: 7 }));
  const cells = fc.uniqueArray(cell, { minLength: 1, maxLength: 4, selector: String });
  const lanes = fc.array(fc.integer({ min: 0, max: 220 }), { minLength: 1, maxLength: 8 });
  const verdicts = new Set<unknown>();
  await fc.assert(
    fc.property(cells, lanes, fc.constantFrom(0, 0, 2, 15, 30), async (taken, xs, end) => {
      const content = sliced(taken.map(([column, row]) => [25 * column, 25 * row]));
      const snippet = `G1 Y220\nG1 Z1\n${xs.map((x) => `G1 X${x}\nG1 Y${end}\nG1 Y220`).join('\n')}`;
      const obstacle = obstacleFor(snippet, content);
      verdicts.add(obstacle);
      if (obstacle === null) expect(await leftStanding(snippet, content)).toBe(0);
    }),
  );
  expect(verdicts).toEqual(new Set([null, 'outOfReach']));
});
