import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { OFFLINE_REPORT } from '../contract/printer-status.ts';
import type { CommandInput, InternalCommand } from '../domain/commands.ts';
import { isAutomatic } from '../domain/machines/confirmation.ts';
import { printerBlock } from '../domain/preflight/automatic.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { drain } from '../domain/steps.ts';
import { fileJob } from '../domain/testing/connected.ts';
import { automaticShop, dispatch } from '../domain/testing/dispatch.ts';
import { file, fileId } from '../domain/testing/files.ts';
import { job, type ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { HOUR_MS } from '../lib/time.ts';
import { planAgenda, simulate } from './simulation.ts';
import { formatObstacle, formatWait } from './messages.ts';
import type { LiveStatus, PlanInput } from './model.ts';

const IDLE: LiveStatus = { ...OFFLINE_REPORT, state: 'idle', stale: false };
const WARM: Partial<LiveStatus> = { temperatures: [{ heater: 'bed', target: 60 }] };
const PROMPT: Partial<LiveStatus> = {
  state: 'busy',
  busyWith: { kind: 'question' },
  controls: ['close-prompt'],
};
const EVERY_DAY = [1, 2, 3, 4, 5, 6, 7];

const REPORTS: Partial<LiveStatus>[] = [
  WARM,
  PROMPT,
  { emptyTools: [0] },
  { state: 'busy' },
  { state: 'busy', stalled: false },
  { state: 'off' },
  { state: 'error' },
  { stale: true },
  { storage: { state: 'missing' } },
];

const CHANGES: (CommandInput | InternalCommand)[] = [
  fileJob('A', { copies: 2 }),
  fileJob('B', { printer: 'P1' }),
  fileJob('Urgent', { printer: 'P2', priority: 2 }),
  fileJob('Carbon', { material: 'PLA-CF' }),
  fileJob('Unknown', { fileId: fileId('anonymous') }),
  job('NoFile'),
  { type: 'dispatch.pause', paused: true },
  { type: 'settings.edit', staggerSeconds: 120 },
  { type: 'settings.edit', quietHours: [{ days: EVERY_DAY, from: '23:00', to: '02:00' }] },
  { type: 'settings.edit', printerControl: false },
  { type: 'printer.restarted', printer: 'P1' },
  { type: 'printer.edit', id: 'P2', autoDispatch: false },
  { type: 'spool.move', id: 'S1' },
  { type: 'spool.weigh', id: 'S2', remainingMg: 1_000 },
];

const inputOf = (shop: ShopFixture, ...reports: Partial<LiveStatus>[]): PlanInput => ({
  shop,
  now: shop.now,
  statuses: new Map(['P1', 'P2'].map((id, n) => [id, { ...IDLE, ...reports[n] }])),
});

it('starts at once exactly what dispatch starts, and nothing on a printer that is blocked', async () => {
  const report = fc.oneof(fc.constant({}), fc.constantFrom(...REPORTS));
  const halts = fc.constantFrom(null, null, null, 'clock', 'superseded');
  await fc.assert(
    fc.property(
      fc.shuffledSubarray(CHANGES, { maxLength: 6 }),
      report,
      report,
      halts,
      (changes, p1, p2, halt) => {
        const shop = automaticShop('P1', 'P2');
        shop.do(file('anonymous', { printerModel: null }), spool('X', {}, { material: 'PLA-CF' }));
        for (const change of changes) shop.try(change);
        const input = { ...inputOf(shop, p1, p2), halt };
        const { timelines, jobs } = drain(simulate(input));
        const promised = [...timelines].flatMap(([printer, [first]]) =>
          isAutomatic(shop.printer(printer)) && first?.startAt === shop.now ? `${first.job} ${printer}` : [],
        );
        const started = drain(planAgenda(input)).starts.map(({ job, printer }) => `${job} ${printer}`);
        expect(promised.sort()).toEqual(started.sort());

        const { dispatchPaused, printerControl } = settingsOf(shop);
        for (const [id, report] of Object.entries({ P1: p1, P2: p2 })) {
          const printer = shop.printer(id);
          const entries = timelines.get(id) ?? [];
          const isReported = REPORTS.includes(report) && input.statuses.get(id)?.stalled !== false;
          if (isAutomatic(printer) && (isReported || halt || dispatchPaused || !printerControl))
            expect(entries).toEqual([]);
          // Neither printer clears its own plate, so only a first print can start without a person.
          const isUnaided = printerBlock(printer, settingsOf(shop), shop.now) === null;
          for (const [n, { automatic, loads }] of entries.entries())
            if (n > 0 || loads.length > 0 || !isUnaided) expect(automatic).toBe(false);
        }
        for (const { next, obstacle } of jobs.values()) expect(next ?? obstacle).not.toBeNull();
      },
    ),
    { numRuns: 200 },
  );
});

const nightShop = () =>
  automaticShop('P1').do(
    { type: 'printer.retire', id: 'P2' },
    { type: 'printer.edit', id: 'P1', selfClearing: true, clears: 'plate', ejectSnippet: 'M400' },
    { type: 'settings.edit', staffedHours: [{ days: EVERY_DAY, from: '08:00', to: '18:00' }] },
    fileJob('A', { copies: 2, estimateSeconds: 3_600 }),
  );
const hourOfNextStart = (input: PlanInput) => {
  const { next } = drain(simulate(input)).jobs.get('A') ?? {};
  return next ? Math.floor(next.startAt / HOUR_MS) : null;
};

it.each<[Partial<LiveStatus>, number | null]>([
  [{}, 0],
  [{ state: 'busy', stalled: false }, 0],
  [WARM, null],
  [{ emptyTools: [0] }, null],
  [{ emptyTools: [1] }, 0],
  [{ state: 'busy', stalled: true }, null],
  [{ state: 'error' }, null],
])('at midnight, expects a printer that reports %j to start at hour %s', (report, hour) => {
  expect(hourOfNextStart(inputOf(nightShop(), report))).toBe(hour);
});

it('expects no start after an ejection while dispatch is paused', () => {
  const shop = nightShop();
  const input = inputOf(shop.do(dispatch(shop, 'A')), { state: 'printing' });
  expect(hourOfNextStart(input)).toBe(1);
  shop.do({ type: 'dispatch.pause', paused: true });
  expect(hourOfNextStart(input)).toBeNull();
});

it.each<[Partial<LiveStatus>, CommandInput[], RegExp]>([
  [WARM, [], /^P1: bed turned on/],
  [PROMPT, [], /^P1: /],
  [{ emptyTools: [0] }, [], /^P1: the sensor of tool 1 detects no filament/],
  [{}, [{ type: 'dispatch.pause', paused: true }], /Auto-start is paused/],
  [{}, [{ type: 'settings.edit', printerControl: false }], /control is off/],
])('says why it promises no time with %j after %j', (report, commands, reason) => {
  const shop = nightShop();
  for (const command of commands) shop.do(command);
  const outlook = drain(simulate(inputOf(shop, report))).jobs.get('A');
  expect(outlook).toMatchObject({ finishAt: null, next: null });
  expect(formatObstacle(ENGLISH, outlook!.obstacle!)).toMatch(reason);
});

it('plans for a person to confirm a plate, after which the printer goes on by itself', () => {
  const shop = nightShop().do({ type: 'printer.restarted', printer: 'P1' });
  expect(drain(simulate(inputOf(shop))).timelines.get('P1')).toMatchObject([
    { startAt: 8 * HOUR_MS, automatic: false, byHand: false },
    { automatic: true },
  ]);
});

it('gives a job the reason of the printer that it waits for', () => {
  const wait = drain(planAgenda(inputOf(nightShop(), WARM))).jobs.get('A');
  expect(formatWait(ENGLISH, wait!, 0)).toMatch(/^P1: bed turned on to 60 °C/);
});
