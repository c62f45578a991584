import { describe, expect, it } from 'vitest';
import { attentionItems } from '../attention/items.ts';
import { formatItem } from '../attention/messages.ts';
import { leadingItems } from '../attention/rows.ts';
import { attentionPlan } from '../attention/testing/plan.ts';
import { NO_CONNECTION_STATUS, OFFLINE_REPORT, type PrinterStatus } from '../contract/printer-status.ts';
import { waitingJobs } from '../domain/preflight/suggest.ts';
import { drain } from '../domain/steps.ts';
import { clearPlate, connect, fileJob, reportsOf } from '../domain/testing/connected.ts';
import { automaticShop, dispatch, endAs } from '../domain/testing/dispatch.ts';
import { file, fileId } from '../domain/testing/files.ts';
import { order } from '../domain/testing/orders.ts';
import { plateFile } from '../domain/testing/parts.ts';
import { printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../lib/time.ts';
import { plannedPlaces } from './planned-places.ts';
import { firstRound, firstStage, planAgenda, secondStage, simulate } from './simulation.ts';
import type { CommandInput } from '../domain/commands.ts';

const IDLE: PrinterStatus = {
  ...OFFLINE_REPORT,
  ...NO_CONNECTION_STATUS,
  printer: '',
  owner: null,
  updatedAt: 0,
  stale: false,
  state: 'idle',
};
const ALWAYS_STAFFED: CommandInput = { type: 'settings.edit', staffedHours: [] };

function inputOf(shop: ShopFixture) {
  const statuses = new Map(
    [...shop.printers.values()].map(({ id, print }) => [
      id,
      print === null ? IDLE : { ...IDLE, state: 'printing' as const },
    ]),
  );
  return { shop, statuses, now: shop.now };
}

const agendaOf = (shop: ShopFixture) => drain(planAgenda(inputOf(shop)));
const startsIn = (shop: ShopFixture) => drain(firstRound(inputOf(shop))).starts.map(({ job }) => job);

/** The job that each plate's button names, by printer. */
const buttons = (shop: ShopFixture) =>
  Object.fromEntries(
    [...agendaOf(shop).next].flatMap(([id, { job, decision }]) => (decision ? [[id, job]] : [])),
  );

function today(shop: ShopFixture) {
  const input = inputOf(shop);
  const items = attentionItems({ ...input, health: null, plan: drain(attentionPlan(input)) });
  return items.filter(({ severity }) => severity !== 'notice');
}

/** Automatic printers P1, P2 and so on, each with a spool, whose plates have yet to be confirmed. */
function farmOf(count: number) {
  const shop = new ShopFixture().do(file('Würfel 2.gcode'), ALWAYS_STAFFED);
  const ids = Array.from({ length: count }, (_, n) => `P${n + 1}`);
  for (const id of ids)
    shop.do(
      printer(id, { autoDispatch: true }),
      spool(`S${id}`),
      { type: 'spool.move', id: `S${id}`, printer: id },
      connect(id),
    );
  return { shop, ids };
}

const confirm = (shop: ShopFixture, id: string) =>
  shop.do(clearPlate(shop, id), reportsOf(shop, id).consent());

describe('the two stages', () => {
  it("give a slow printer what is left after a quick one's second print, on Today as on the Timeline", () => {
    const shop = automaticShop('P1', 'P2').do(
      fileJob('Slow', { estimateSeconds: 9_000 }),
      ...['Quick', 'A', 'B', 'C', 'D'].map((id) => fileJob(id, { estimateSeconds: 3_600 })),
    );
    shop.do(dispatch(shop, 'Slow', 'P1')).do(dispatch(shop, 'Quick', 'P2'));
    const { agenda, schedule } = drain(firstStage(inputOf(shop)));
    const forecast = drain(secondStage(schedule));
    expect(['P1', 'P2'].map((id) => agenda.next.get(id)?.job)).toEqual(['C', 'A']);
    expect(['P1', 'P2'].map((id) => forecast.timelines.get(id)?.[1]?.job)).toEqual(['C', 'A']);
    expect(forecast).toEqual(drain(simulate(inputOf(shop))));
  });

  it('ask for a spool while auto-start is paused, but promise no time', () => {
    const shop = automaticShop('P1').do(
      { type: 'printer.retire', id: 'P2' },
      { type: 'dispatch.pause', paused: true },
    );
    shop.do(
      spool('Petg', {}, { material: 'PETG' }),
      plateFile('petg', { material: 'PETG' }),
      fileJob('J', { fileId: fileId('petg') }),
    );
    const { agenda, schedule } = drain(firstStage(inputOf(shop)));
    expect(agenda.spoolChanges).toMatchObject([{ printer: 'P1', job: 'J' }]);
    expect(drain(secondStage(schedule)).jobs.get('J')).toMatchObject({
      next: null,
      obstacle: { code: 'paused' },
    });
  });
});

describe("a plate's button", () => {
  it('names a job only as often as it has copies', () => {
    const { shop } = farmOf(3);
    expect(buttons(shop.do(fileJob('J', { copies: 2 })))).toEqual({ P1: 'J', P2: 'J' });
    expect(buttons(shop.do(fileJob('Rush', { priority: 1 })))).toEqual({ P1: 'Rush', P2: 'J', P3: 'J' });
  });

  it.each(['top', 'bottom'])(
    'keeps its job while a failure is answered and the others are cleared from the %s',
    (from) => {
      const { shop, ids } = farmOf(8);
      for (const id of ids) {
        confirm(shop, id).do(fileJob(`Old${id}`));
        shop.do(dispatch(shop, `Old${id}`, id)).do(reportsOf(shop, id).advance('starting'));
      }
      const print = shop.printer('P8').print ?? '';
      for (const id of ids)
        shop.advance(MINUTE_MS).do(reportsOf(shop, id).end(id === 'P8' ? 'failed' : 'done'));
      shop.do(...ids.map((id) => fileJob(`New${id}`)));
      const shown = buttons(shop);
      expect(shown.P8).toBe('OldP8');
      expect(new Set(Object.values(shown)).size).toBe(8);

      shop.do({ type: 'print.fail', id: print, retry: true });
      for (const id of ['P8', ...(from === 'top' ? ids.slice(0, 7) : ids.slice(0, 7).toReversed())]) {
        const { job = '', decision } = agendaOf(shop).next.get(id) ?? {};
        expect(job).toBe(shown[id]);
        shop.do(clearPlate(shop, id), {
          type: 'job.start',
          id: job,
          printer: id,
          decision: decision ?? undefined,
        });
      }
    },
  );
});

describe('what a start lacks', () => {
  const withoutSpools = () =>
    new ShopFixture().do(
      file('Würfel 2.gcode'),
      ALWAYS_STAFFED,
      printer('P1', { autoDispatch: true }),
      connect('P1'),
      fileJob('J', { copies: 2 }),
    );

  it('is listed with the plate, and answering both starts the job', () => {
    const shop = withoutSpools();
    expect(agendaOf(shop).next.get('P1')).toMatchObject({
      job: 'J',
      lacks: [{ code: 'unlinked' }],
      decision: null,
    });
    expect(today(shop)).toMatchObject([
      { id: 'plate/P1' },
      { kind: 'waiting', action: 'changeSpool', later: true },
    ]);
    confirm(shop, 'P1').do({
      type: 'printer.setFilament',
      id: 'P1',
      filament: { material: 'PLA', colour: 'Black' },
    });
    expect([startsIn(shop), today(shop)]).toEqual([['J'], []]);
  });

  it('is listed while the print before it runs', () => {
    const shop = confirm(withoutSpools(), 'P1').do({ type: 'job.start', id: 'J', printer: 'P1' });
    expect(today(shop)).toMatchObject([{ kind: 'waiting', job: { id: 'J' }, later: true }]);
  });
});

it("suggests the plan's printer first, although another has a clear plate", () => {
  const shop = automaticShop('P1').do(fileJob('Old'), fileJob('J'), { type: 'spool.move', id: 'S2' });
  endAs(shop.do(dispatch(shop, 'Old')), 'done');
  const input = inputOf(shop);
  const planned = plannedPlaces(agendaOf(shop).next);
  for (const isBestOnly of [false, true]) {
    const [suggestions] = waitingJobs(shop, input.statuses, { planned, isBestOnly });
    expect(suggestions?.places[0]).toMatchObject({ printer: 'P1', changes: 0 });
  }
});

describe('a job that is late in any case', () => {
  const first = (lateIn: number, otherIn: number) => {
    const shop = automaticShop('P1').do({ type: 'printer.retire', id: 'P2' }, ALWAYS_STAFFED);
    confirm(shop.advance(DAY_MS), 'P1');
    const due = (ms: number) => ({ estimateSeconds: 900, dueAt: shop.now + ms });
    return startsIn(shop.do(fileJob('Other', due(otherIn)), fileJob('Late', due(lateIn))));
  };

  it('goes before one that is on time either way', () => {
    expect([first(-HOUR_MS, 5 * HOUR_MS), first(5 * MINUTE_MS, 2 * HOUR_MS)]).toEqual([['Late'], ['Late']]);
  });

  it('yields to one that it would make late too', () => {
    expect(first(-HOUR_MS, 20 * MINUTE_MS)).toEqual(['Other']);
  });
});

describe('one cause', () => {
  function withOrders(material: string) {
    const shop = automaticShop('P1', 'P2').do(ALWAYS_STAFFED, plateFile('part', { material }));
    const lines = [{ fileId: fileId('part'), quantity: 1 }];
    const dueAt = shop.now + 2 * DAY_MS;
    return shop.do(order('A', lines, { dueAt }), order('B', lines, { dueAt, customer: 'Ben' }));
  }
  const rows = (shop: ShopFixture) =>
    leadingItems(today(shop)).map((item) => `${item.id}: ${formatItem(ENGLISH, item).detail}`);

  it('has one row for a missing spool, its printers and the orders that it delays', () => {
    expect(rows(withOrders('PETG'))).toEqual([
      expect.stringMatching(/^stock: PETG.* 2 orders will be late: Ada and Ben$/),
    ]);
  });

  it('has one row for a pause', () => {
    const shop = withOrders('PLA').do({ type: 'dispatch.pause', paused: true });
    expect(rows(shop)).toEqual([
      expect.stringMatching(/^dispatchPaused: .* 2 orders will be late: Ada and Ben$/),
    ]);
  });

  it('calls an order late only once it is due', () => {
    const shop = withOrders('PLA').do({ type: 'order.cancel', id: 'B' });
    shop.do({ type: 'order.edit', id: 'A', dueAt: shop.now + MINUTE_MS });
    const titles = () =>
      today(shop).flatMap((item) => (item.kind === 'lateOrder' ? formatItem(ENGLISH, item).title : []));
    expect(titles()).toEqual(['Order will be late']);
    shop.advance(HOUR_MS);
    expect(titles()).toEqual(['Late order']);
  });
});
