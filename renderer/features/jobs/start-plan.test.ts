import { describe, expect, it } from 'vitest';
import { job, printer, ShopFixture, spool } from '../../../shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '../../../shared/i18n/translator.ts';
import { bestStart, queueNotes, startCommand } from './queue-selectors.ts';
import { planStart } from './start-plan.ts';

const load = (id: string, slot: number) => ({ type: 'spool.move', id, printer: 'P', slot }) as const;
const materials = [
  { material: 'PLA', weightMg: 80_000 },
  { material: 'PETG', weightMg: 20_000 },
];
/** PLA is loaded and PETG is on the shelf. */
const shopWith = (overrides: object = {}) =>
  new ShopFixture().do(
    printer('P', { slots: 4, nozzlesUm: [400] }),
    spool('PLA'),
    spool('PETG', {}, { material: 'PETG' }),
    load('PLA', 3),
    job('J', { materials, ...overrides }),
  );

describe('planStart', () => {
  const plan = (shop: ShopFixture, values = {}) =>
    planStart(shop, shop.job('J'), { printer: 'P', ...values });

  it('proposes loaded spools, then spools from the shelf', () => {
    expect(plan(shopWith())).toMatchObject({
      spools: [
        { spool: 'PLA', slot: 3 },
        { spool: 'PETG', slot: null },
      ],
      warnings: [],
      blockers: [],
    });
  });

  it('warns about another nozzle or material', () => {
    expect(plan(shopWith({ nozzleUm: 600 }), { tool1_spool: 'PLA' })).toMatchObject({
      warnings: [{ code: 'nozzle' }, { code: 'material' }],
      blockers: [],
    });
  });

  it('blocks a spool with too little filament', () => {
    const shop = shopWith().do({ type: 'spool.weigh', id: 'PETG', remainingMg: 1_000 });
    expect(plan(shop, { spool: 'PLA', tool1_spool: 'PETG' })).toMatchObject({
      warnings: [],
      blockers: [{ code: 'grams' }],
    });
  });

  it('lists the materials before a printer is chosen', () => {
    expect(plan(shopWith(), { printer: '' })).toMatchObject({ materials, spools: [] });
  });
});

describe('the queue', () => {
  it('starts several materials at once only if all are loaded', () => {
    expect(bestStart(ENGLISH, shopWith(), 'J')?.needsReview).toBe(true);
    const shop = shopWith().do(load('PETG', 1));
    const start = bestStart(ENGLISH, shop, 'J')!;
    expect([start.needsReview, shop.refusal(startCommand(start))]).toEqual([false, 'accepted']);
  });

  it('asks before printing two colours from one spool', () => {
    const colours = ['#000000', '#ffffff'].map((colour) => ({
      material: 'PLA',
      colour,
      colourRequired: false,
      weightMg: 50_000,
    }));
    expect(bestStart(ENGLISH, shopWith({ materials: colours }), 'J')?.needsReview).toBe(true);
  });

  it('shows a shortfall once', () => {
    const shop = shopWith().do(job('ASA', { material: 'ASA', copies: 2 }));
    expect(queueNotes(ENGLISH, shop, shop.job('ASA'))).toMatchObject({
      shortfall: '200 g short of ASA',
      waitReason: '',
    });
  });

  it('announces a run-out', () => {
    const shop = new ShopFixture().do(
      printer('P', { slots: 2 }),
      spool('A', { remainingMg: 60_000 }),
      spool('B', { remainingMg: 60_000 }),
      load('A', 1),
      load('B', 2),
      job('J'),
    );
    expect(queueNotes(ENGLISH, shop, shop.job('J')).runOut).toBe(
      'A runs out after 60 g; the print continues on B.',
    );
  });
});
