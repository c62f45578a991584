/** What holds for a model's jobs and orders after every command, in any order. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '../../testing/depth.ts';
import type { CommandInput } from '../commands.ts';
import { findPart, mainMaterial, materialOf, platesOf } from '../parts/plates.ts';
import { isSamePlate } from '../parts/schema.ts';
import { fileId } from '../testing/files.ts';
import { order, product } from '../testing/orders.ts';
import { plateFile } from '../testing/parts.ts';
import { CLIP, CLIP_PART, ModelShop, ofTask } from '../testing/slicing.ts';
import { demandsOf, slicingState, tasksOf } from './tasks.ts';

const pick = (ids: Iterable<string>, n: number) => [...ids].at(-1 - (n % 3)) ?? 'none';
const jobIn = (shop: ModelShop, n: number) =>
  pick(
    shop.openJobs().map(({ id }) => id),
    n,
  );
const material = (n: number) => ['PLA', 'PETG', null][n % 3];
const lines = (n: number) => [{ fileId: CLIP, quantity: n + 1, material: material(n) }];

/** Each is given a small number to choose with. */
const STEPS: readonly ((shop: ModelShop, n: number) => CommandInput)[] = [
  (shop, n) => order(`O${shop.orders.size}`, lines(n)),
  (shop, n) => ({ type: 'order.edit', id: pick(shop.orders.keys(), n), lines: lines(n + 1) }),
  (shop, n) => ({ type: 'order.cancel', id: pick(shop.orders.keys(), n) }),
  (_, n) => product({ parts: lines(n), minimumStock: 2 }),
  (_, n) => ({ type: 'job.create', part: CLIP_PART, material: material(n) }),
  (_, n) => ({ type: 'part.slice', id: CLIP_PART, settings: { supports: n % 2 === 0 } }),
  () => ({ type: 'part.approve', id: CLIP_PART }),
  () => ({ type: 'part.setPlate', id: CLIP_PART, fileId: fileId('by hand') }),
  (_, n) => ({ type: 'part.create', name: 'Split', plates: [{ fileId: fileId(`slice-${1 + (n % 3)}`) }] }),
  (_, n) => ({ type: 'file.delete', id: fileId(`slice-${1 + (n % 3)}`) }),
  (shop, n) => ({ type: 'job.start', id: jobIn(shop, n), printer: 'P1', spool: 'S1', cleared: true }),
  (shop, n) => ({ type: 'job.finish', id: jobIn(shop, n) }),
  (shop, n) => ({ type: 'job.fail', id: jobIn(shop, n), usedMg: 500, retry: true }),
  (shop) => ({ type: 'activity.undo', id: shop.lastActivity() }),
];

function sliceOne(shop: ModelShop): void {
  const [task] = tasksOf(shop);
  if (task) shop.do({ type: 'slice.claim', ...ofTask(task), percent: 0, replaces: null }, shop.result(task));
}

function check(shop: ModelShop): void {
  for (const job of shop.openJobs().filter((open) => open.fileId !== null)) {
    expect(platesOf(shop, findPart(shop, job.part)).filter((plate) => isSamePlate(plate, job))).toHaveLength(
      1,
    );
    expect(materialOf(shop, job)).toBe(mainMaterial(job.materials));
  }
  for (const id of shop.orders.keys()) expect(shop.order(id).missing).toBe(0);
}

it('a job has an approved, current plate in its material, and all work gets one', async () => {
  const step = fc.tuple(fc.option(fc.constantFrom(...STEPS), { freq: 3 }), fc.nat(23));
  const property = fc.property(
    fc.array(step, { maxLength: 40, size: 'max' }),
    fc.context(),
    (log, context) => {
      const shop = new ModelShop().addProfile('automatic').addProfile('review', 'MK4S', 'PETG');
      shop.do(plateFile('by hand', { quantity: 2 }));
      const setUp = shop.lastActivity();
      for (const [build, n] of log) {
        const command = build?.(shop, n);
        if (command === undefined) sliceOne(shop);
        else if (command.type === 'activity.undo' && command.id === setUp) continue;
        else if (!shop.try(command).ok) continue;
        context.log(JSON.stringify(command ?? 'slice'));
        check(shop);
      }
      shop.sliceAll();
      shop.try({ type: 'part.approve', id: CLIP_PART });
      check(shop);
      expect(demandsOf(shop).flatMap((demand) => slicingState(shop, demand, () => true) ?? [])).toEqual([]);
      expect(shop.openJobs().filter((job) => job.fileId === null)).toEqual([]);
    },
  );
  await fc.assert(property, { numRuns: fuzzRuns(150) });
});
