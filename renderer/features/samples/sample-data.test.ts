import { describe, expect, it } from 'vitest';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { LANGUAGES } from '#shared/i18n/language.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { addSamplesCommand, getSampleState, removeSamplesCommand } from './sample-data.ts';

const NOW = Date.UTC(2026, 10, 28, 12);
const shopWithSamples = () => new ShopFixture().do(addSamplesCommand(ENGLISH, NOW));
const realPrinter = { type: 'printer.create', id: 'Mine', maker: 'Prusa', model: 'MINI' } as const;

describe('sample records', () => {
  it.each(LANGUAGES)('are accepted as one command in %s', (language) => {
    const shop = new ShopFixture().do(
      addSamplesCommand(createTranslator({ language, locale: language }), NOW),
    );
    expect([shop.printers.size, shop.filaments.size, shop.spools.size, shop.jobs.size]).toEqual([
      6, 8, 14, 10,
    ]);
    expect(new Set([...shop.printers.values()].map(({ group }) => group)).size).toBe(2);
    expect([...shop.jobs.values()].filter(({ status }) => status === 'Running')).toHaveLength(3);
  });

  it('are deterministic, with notes in the language of the user', () => {
    expect(addSamplesCommand(ENGLISH, NOW)).toEqual(addSamplesCommand(ENGLISH, NOW));
    const german = new ShopFixture().do(
      addSamplesCommand(createTranslator({ language: 'de', locale: 'de' }), NOW),
    );
    expect(german.printer('Demo-MK4S-1').note).toBe('Am Fenster');
  });

  it('are offered only to an empty shop', () => {
    expect(getSampleState(new ShopFixture())).toBe('offer');
    expect(getSampleState(new ShopFixture().do(realPrinter))).toBe('none');
    expect(getSampleState(shopWithSamples())).toBe('there');
  });

  it('are removed by one command, even after being modified', () => {
    const shop = shopWithSamples().do(
      { type: 'job.finish', id: 'Demo-J01' },
      { type: 'printer.clear', id: 'Demo-MK4S-1' },
      { type: 'spool.retire', id: 'Demo-S14' },
      realPrinter,
    );
    shop.do(removeSamplesCommand(shop));
    expect(getSampleState(shop)).toBe('none');
    expect([...shop.printers.values()].filter(({ retired }) => !retired).map(({ id }) => id)).toEqual([
      'Mine',
    ]);
    expect([...shop.spools.values(), ...shop.filaments.values()].every(({ retired }) => retired)).toBe(true);
    expect([...shop.jobs.values()].filter(({ completedAt }) => completedAt === null)).toEqual([]);
    // They are not offered again, because their ids are taken.
    expect(getSampleState(shop)).not.toBe('offer');
  });

  it.each([
    ['a real job refers to a sample printer', { type: 'job.create', printer: 'Demo-A1-1', material: 'PLA' }],
    ['a real job refers to a sample spool', { type: 'job.create', spool: 'Demo-S09' }],
  ] as const)('are in use if %s', (_, job) => {
    const shop = shopWithSamples().do({ file: 'mine.gcode', weightMg: 1_000, ...job });
    expect(getSampleState(shop)).toBe('inUse');
  });

  it('are in use if a real spool uses a sample filament or printer', () => {
    const spool = { type: 'spool.create', id: 'Mine', totalMg: 1_000, remainingMg: 1_000 } as const;
    expect(getSampleState(shopWithSamples().do({ ...spool, filament: { id: 'Demo-F01' } }))).toBe('inUse');
    const product = { maker: '', material: 'PC', colour: 'Clear' };
    const shop = shopWithSamples().do({ ...spool, filament: { product } });
    expect(getSampleState(shop)).toBe('there');
    shop.do({ type: 'spool.move', id: 'Mine', printer: 'Demo-A1-1', slot: 4 });
    expect(getSampleState(shop)).toBe('inUse');
  });

  it('are in use while a real job prints on a sample printer', () => {
    const shop = shopWithSamples().do(
      { type: 'job.create', id: 'Mine', file: 'mine.gcode', weightMg: 1_000, material: 'PLA' },
      { type: 'job.start', id: 'Mine', printer: 'Demo-A1-1' },
    );
    expect(getSampleState(shop)).toBe('inUse');
  });
});
