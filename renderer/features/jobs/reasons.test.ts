/** Jobs, Today and the Start dialog give one reason, which agrees with what the printer shows. */
import { expect, it } from 'vitest';
import { formatBlocker } from '#shared/contract/blocker-messages.ts';
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import { plannedPlaces } from '#shared/dispatch/planned-places.ts';
import { planAgenda, simulate } from '#shared/dispatch/simulation.ts';
import { fixesFor } from '#shared/dispatch/waits.ts';
import type { TrayFacts } from '#shared/domain/machines/schema.ts';
import { Blocker } from '#shared/domain/preflight/schema.ts';
import { shortagesOf } from '#shared/domain/spools/stock.ts';
import { drain } from '#shared/domain/steps.ts';
import { clearPlate, connect, fileJob, reportsOf, tray } from '#shared/domain/testing/connected.ts';
import { file } from '#shared/domain/testing/files.ts';
import { printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { waitingFor } from './job-status.ts';
import { freeStart } from './queue-selectors.ts';
import { planStart } from './start-plan.ts';

const pla = (colourHex: string | null) => ({ loaded: true, material: 'PLA', colourHex });
const petg = (colourHex: string) => ({ ...pla(colourHex), material: 'PETG' });
const report = (shop: ShopFixture, ...trays: readonly Partial<TrayFacts>[]) =>
  shop.do(
    reportsOf(shop, 'P').machine({
      toolMapping: 'mapped',
      trays: trays.map((facts, index) => tray(index + 1, facts)),
    }),
  );

/** Job A needs black PLA, and the only spool on record is red ABS. */
function shopWith(...trays: readonly Partial<TrayFacts>[]) {
  const shop = new ShopFixture().do(
    file('Würfel 2.gcode'),
    printer('P'),
    connect('P'),
    spool('S', {}, { material: 'ABS', colour: 'Red' }),
  );
  return report(shop, ...trays).do(clearPlate(shop, 'P'), fileJob('A'));
}

function inputOf(shop: ShopFixture) {
  const status = {
    ...OFFLINE_REPORT,
    ...shop.printer('P').connection?.machine,
    state: 'idle',
    stale: false,
  } as const;
  return { shop, statuses: new Map([['P', status]]), now: shop.now };
}

function answers(shop: ShopFixture) {
  const { obstacle } = drain(simulate(inputOf(shop))).jobs.get('A') ?? {};
  const { blockers = [], warnings = [] } = planStart(shop, shop.job('A'), { printer: 'P' })?.shown ?? {};
  const codes = (all: readonly Blocker[]) => all.map(({ code }) => code);
  return {
    jobs: obstacle?.code === 'blocked' ? codes(obstacle.blockers) : [],
    isShort: shortagesOf(shop).length > 0,
    start: codes([...blockers, ...warnings]),
  };
}

it('counts filament that a tray reports', () => {
  expect(answers(shopWith(petg('#ffffff'), pla('#000000')))).toEqual({ jobs: [], isShort: false, start: [] });
});

it('asks for the spool, not for more filament, if the tray does not report its colour', () => {
  expect(answers(shopWith(petg('#ffffff'), pla(null)))).toEqual({
    jobs: ['unlinked'],
    isShort: false,
    start: [],
  });
});

it('asks for the spool, not for more filament, if the records have another in the tray', () => {
  const shop = shopWith(petg('#ffffff'), { ...pla('#ff0000'), material: 'ABS' });
  shop.do({ type: 'spool.link', id: 'S', printer: 'P', slot: 2 });
  report(shop, petg('#ffffff'), pla('#000000'));
  expect(answers(shop)).toEqual({ jobs: ['slotInDoubt'], isShort: false, start: ['slotInDoubt'] });
});

it('names only the file when a job asks for loaded filament that it is not sliced for', () => {
  const shop = shopWith(petg('#ffffff'), petg('#ff0000'));
  shop.do({ type: 'job.edit', id: 'A', material: 'PETG', colour: 'Red' });
  expect(answers(shop)).toEqual({ jobs: ['slicedMaterial'], isShort: false, start: ['slicedMaterial'] });
});

it.each([
  [true, ''],
  [false, 'Clear the plate on P'],
])('names the spool that a connected printer needs (its plate is clear: %s)', (isClear, detail) => {
  const shop = new ShopFixture().do(
    file('Würfel 2.gcode'),
    printer('P'),
    spool('Loaded', {}, { material: 'ABS', colour: 'Red' }),
    spool('Wanted', {}, { material: 'PLA', colour: 'Black' }),
    { type: 'spool.move', id: 'Loaded', printer: 'P' },
    connect('P'),
    fileJob('A'),
  );
  if (isClear) shop.do(clearPlate(shop, 'P'));
  const planned = plannedPlaces(drain(planAgenda(inputOf(shop))).next).get('A') ?? null;
  const start = freeStart(ENGLISH, shop, 'A', planned);
  expect(waitingFor(ENGLISH, shop, shop.job('A'), null, start)).toEqual({
    text: 'Load PLA Black on P',
    detail,
    tone: 'task',
  });
});

const red = (colour = 'Red') => ({ material: 'PLA', colour });
const inSlot = { tool: 0, slot: 'A1' };
it.each<[Blocker, string]>([
  [
    { code: 'notLoaded', ...inSlot, wants: red(), has: red(), certain: false },
    'needs another spool of PLA Red',
  ],
  [{ code: 'noSpool', wants: red(), has: [red('White'), red()] }, 'needs another spool of PLA Red'],
  [
    { code: 'slotInDoubt', ...inSlot, linked: red(), has: red('#ff0000') },
    'slot A1 reports PLA #ff0000, but is recorded as PLA Red',
  ],
])('never asks for what it says is there: %j', (blocker, text) => {
  expect(formatBlocker(ENGLISH, blocker)).toBe(text);
});

it('has a button for every blocker', () => {
  const codes = Blocker.options.flatMap(({ shape: { code } }) =>
    'options' in code ? code.options : code.value,
  );
  expect(codes.filter((code) => fixesFor({ code, has: null } as Blocker).length === 0)).toEqual([]);
});
