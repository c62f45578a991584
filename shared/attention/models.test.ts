import { describe, expect, it } from 'vitest';
import { formatBlockers } from '../contract/blocker-messages.ts';
import { fixesFor } from '../dispatch/waits.ts';
import { ShopFacts } from '../domain/preflight/facts.ts';
import { compatibilityAmong } from '../domain/preflight/suggest.ts';
import { drain } from '../domain/steps.ts';
import { connect, reportsOf } from '../domain/testing/connected.ts';
import { file, fileId } from '../domain/testing/files.ts';
import { printer, ShopFixture } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { attentionItems } from './items.ts';
import { formatHeadline } from './messages.ts';
import { modelItems } from './models.ts';
import { attentionPlan } from './testing/plan.ts';

const unknown = (id: string, maker: string, kind: 'moonraker' | 'prusalink' = 'moonraker') => [
  printer(id, { maker, model: 'Unknown' }),
  connect(id, { kind }),
];
const queued = (printerModel: string, id = 'J', format: 'gcode' | 'bgcode' = 'gcode') =>
  [file(id, { printerModel, format }), { type: 'job.create', id, fileId: fileId(id) }] as const;
const klipper = () => new ShopFixture().do(...unknown('K', 'Klipper'));

function today(shop: ShopFixture): string[] {
  const input = { shop, statuses: new Map(), now: shop.now };
  return attentionItems({ ...input, health: null, plan: drain(attentionPlan(input)) })
    .filter(({ kind }) => ['model', 'unfit', 'waiting'].includes(kind))
    .map((item) => formatHeadline(ENGLISH, item));
}

const fitOf = (shop: ShopFixture, job: string) =>
  compatibilityAmong(new ShopFacts(shop), shop.job(job), [...shop.printers.values()]);

describe('a Klipper printer and a Prusa, with a file for each', () => {
  const setUp = () =>
    klipper().do(
      ...unknown('P', 'Prusa', 'prusalink'),
      ...queued('Voron_v2_350', 'V'),
      ...queued('MK4S', 'M'),
    );

  it('are each asked about their own file, until one answer each makes it fit', () => {
    const shop = setUp();
    expect(today(shop)).toEqual(['K: Is this printer a Voron 2.4 350?', 'P: Is this printer an MK4S?']);
    for (const { subject, suggestions } of modelItems(shop))
      shop.do({ type: 'printer.edit', id: subject.id, ...suggestions[0] });
    expect(today(shop)).toEqual([]);
    expect(['V', 'M'].map((job) => fitOf(shop, job).compatible.map(({ id }) => id))).toEqual([['K'], ['P']]);
  });

  it('have the job lead to its own printer, and not to the slicer', () => {
    const { closest, nearest } = fitOf(setUp(), 'M');
    expect([closest?.id, nearest.flatMap(fixesFor)]).toEqual(['P', ['editPrinter']]);
    expect(formatBlockers(ENGLISH, nearest)).toContain('model is not known');
  });
});

it.each([
  ['MK4S', 'Prusa', 'MK4S', 'an MK4S'],
  ['MINI', 'Prusa', 'MINI', 'a MINI'],
  ['ENDER3V2', 'Creality', 'Ender-3 V2', 'an Ender-3 V2'],
  ['Sovol SV08', 'Sovol', 'SV08', 'an SV08'],
  ['Kingroon KP3S', 'Klipper', 'Kingroon KP3S', 'a Kingroon KP3S'],
])('only suggests %s, also to a printer that starts jobs by itself', (slicedFor, maker, model, words) => {
  const shop = klipper().do({ type: 'printer.edit', id: 'K', autoDispatch: true }, ...queued(slicedFor));
  expect(modelItems(shop)).toMatchObject([
    { suggestions: [{ maker, model: expect.stringContaining(model) as string }] },
  ]);
  expect(today(shop)).toEqual([expect.stringContaining(`Is this printer ${words}`)]);
  expect(fitOf(shop, 'J').compatible).toEqual([]);
});

it('offers each model that waits, and goes on asking the other printers of a row', () => {
  const shop = klipper().do(...unknown('L', 'Klipper'), ...queued('Sovol SV08'), ...queued('ENDER3V2', 'E'));
  shop.do({ type: 'printer.edit', id: 'K', maker: 'Sovol', model: 'SV08' });
  expect(today(shop)).toEqual(['L: Which model is this printer?']);
  expect(modelItems(shop)[0]?.suggestions.map(({ model }) => model)).toEqual(['SV08', 'Ender-3 V2']);
});

it.each([
  ['no file', []],
  ['a generic profile', queued('Generic Klipper Printer')],
  ['a Bambu Lab file, which no other firmware runs', queued('Bambu Lab P1S')],
  ['a format that it cannot read', queued('MK4S', 'J', 'bgcode')],
  [
    'a file of another brand',
    [{ type: 'printer.edit', id: 'K', maker: 'Voron' } as const, ...queued('MK4S')],
  ],
])('asks without a suggestion after %s, unless a person has called it custom', (_, commands) => {
  const shop = klipper().do(...commands);
  expect(modelItems(shop)).toEqual([]);
  shop.do(reportsOf(shop, 'K').identify({ maker: null, model: null }));
  expect(modelItems(shop)).toMatchObject([{ severity: 'notice', suggestions: [] }]);
  expect(modelItems(shop.do({ type: 'printer.edit', id: 'K', model: 'Custom' }))).toEqual([]);
});
