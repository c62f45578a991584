import { expect, it } from 'vitest';
import { fileJob, reportsOf } from '../domain/testing/connected.ts';
import { automaticShop, dispatch, endAs } from '../domain/testing/dispatch.ts';
import type { ShopFixture } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { formatItem } from './messages.ts';
import { printerItems } from './printers.ts';

function today(shop: ShopFixture): string[] {
  return printerItems(shop, new Map(), null, shop.now).map((item) => {
    const { title, detail } = formatItem(ENGLISH, item);
    return `${item.severity}: ${title} (${detail})`;
  });
}

const print = (shop: ShopFixture) => endAs(shop.do(dispatch(shop, 'A')), 'done');
const selfClearing = (fields: object) =>
  automaticShop('P1').do(fileJob('A', { copies: 8 }), {
    type: 'printer.edit',
    id: 'P1',
    selfClearing: true,
    clears: 'plate',
    ejectSnippet: 'M400',
    ...fields,
  });

it('asks for no plate that has cleared itself, and says when the limit is reached', () => {
  const shop = selfClearing({ maxCycles: 1 });
  expect(today(print(shop))).toEqual([]);
  expect(today(print(shop))).toEqual(['task: Plate to clear (Limit of prints in a row reached)']);
});

it.each([
  [true, 'done', { complaint: 'Unknown command:"PUSH"' }, /Ejection failed \(.?Unknown command:"PUSH"/],
  [
    true,
    'failed',
    { fault: 'Must home axis first' },
    /Stopped after the last layer · .?Must home axis first/,
  ],
  [
    false,
    'failed',
    { fault: 'Must home axis first' },
    /Stopped after the last layer · .?Must home axis first/,
  ],
] as const)(
  "gives the printer's reason why a finished part is on the plate (%s, %s)",
  (on, outcome, words, text) => {
    const shop = selfClearing({ selfClearing: on });
    shop.do(dispatch(shop, 'A')).do(reportsOf(shop, 'P1').advance('starting'));
    const reading = { usage: [], duration: null, skippedParts: 0, isWhole: true };
    shop.do(reportsOf(shop, 'P1').end(outcome, { ...words, reading }));
    expect(today(shop)).toEqual([expect.stringMatching(text)]);
  },
);

it('warns of a low stack, and asks for plates once it is empty', () => {
  const shop = selfClearing({ stackSize: 4 }).do({ type: 'printer.refill', id: 'P1', plates: 2 });
  expect(today(shop)).toEqual([]);
  expect(today(print(shop))).toEqual(['notice: Few spare plates (1 left)']);
  expect(today(print(shop))).toEqual(['task: No spare plates ()']);
  expect(today(print(shop))).toEqual(['task: Plate to clear (No spare plate)', 'task: No spare plates ()']);
});

it('asks once what a macro clears, and lets no plate count as clear until then', () => {
  const shop = selfClearing({ ejectSnippet: 'EJECT', clears: null });
  const question: unknown = expect.stringContaining('task: What does the ejection clear?');
  expect(today(shop)).toEqual([question]);
  expect(today(print(shop))).toEqual([
    'task: Plate to clear (Nobody has said what the ejection clears)',
    question,
  ]);
  shop.do(
    { type: 'printer.edit', id: 'P1', clears: 'plate' },
    { type: 'printer.clear', id: 'P1', after: 'P-0001' },
  );
  expect(today(print(shop))).toEqual([]);
  expect(today(shop.do({ type: 'printer.edit', id: 'P1', ejectSnippet: 'SCRAPE' }))).toEqual([question]);
});

it('lets a printer go on that cleared its plate before the question existed', () => {
  const shop = selfClearing({ ejectSnippet: 'EJECT', clears: 'assumed' });
  expect(today(print(print(shop)))).toEqual([expect.stringContaining('What does the ejection clear?')]);
});

it.each([
  ['one push', 'G1 X110 Y220|G1 Z1|G1 Y{end}'],
  [
    'lanes up to the side',
    'G1 X150 Y220|G1 Z1|G1 Y{end}|G1 Y220|G1 X185|G1 Y{end}|G1 Y220|G1 X220|G1 Y{end}',
  ],
])('names a printer whose G-code stops before the edge, with %s', (_, moves) => {
  const endingAt = (y: number) => moves.replaceAll('|', '\n').replaceAll('{end}', String(y));
  const shop = selfClearing({ widthMm: 220, depthMm: 220, ejectSnippet: endingAt(25) });
  expect(today(shop)).toEqual([expect.stringContaining('task: Ejection stops short of the edge')]);
  expect(today(shop.do({ type: 'printer.edit', id: 'P1', ejectSnippet: endingAt(0) }))).toEqual([]);
});
