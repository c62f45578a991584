/** Connected printers on tiles, the list, the wall, their panel and the Jobs screen. */
import { TEMPERATURE_INTERVAL_MS, type TemperatureSample } from '#shared/contract/printer-control.ts';
import { disconnectAfterLoad, intercept, stubRequest } from './intercept.ts';
import { press, type Scene } from './scene.ts';

const stage = 'connected';

/** Twenty minutes in which a print begins. The stage is too young to have a history of its own. */
const samples = Array.from({ length: 240 }, (_, n): TemperatureSample => {
  const heat = (target: number, from: number, lag: number) =>
    n < from
      ? { actual: 23, target: 0 }
      : { actual: target - (target - 23) * Math.exp((from - n) / lag), target };
  return {
    at: Date.now() + n * TEMPERATURE_INTERVAL_MS,
    temperatures: [
      { heater: 'nozzle', ...heat(215, 60, 8) },
      { heater: 'bed', ...heat(60, 30, 14) },
    ],
  };
});

/** Makes one printer a duplicate of another, and shortens the push of the one that clears its plate. */
function setUpWrongly(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if ('problem' in value && 'printer' in value && value.printer === 'MK4S-6')
    return { ...value, state: 'offline', problem: { code: 'duplicate', detail: 'MK4S-1' } };
  if ('selfClearing' in value && value.selfClearing)
    return { ...value, stackSize: null, ejectSnippet: 'G1 X110 Y200\nG1 Z1\nG1 Y25' };
  return value;
}

export const LIVE: readonly Scene[] = [
  {
    name: 'live-cards',
    stage,
    screen: 'printers',
    fullPage: true,
    act: ({ page, translate }) => page.getByText(translate('Did it finish?')).waitFor({ timeout: 30_000 }),
  },
  {
    name: 'live-file-remains',
    stage,
    screen: 'printers/MK4S-4',
    before: intercept((route, server) =>
      server.onMessage((message) =>
        route.send(
          String(message).replaceAll('"code":"endUnseen"', '"code":"notStarted","fileRemains":true'),
        ),
      ),
    ),
    act: ({ page }) => page.locator('.card-part > strong').waitFor({ timeout: 30_000 }),
  },
  {
    name: 'live-set-up-wrongly',
    stage,
    screen: 'today',
    fullPage: true,
    before: intercept((route, server) =>
      server.onMessage((message) => route.send(JSON.stringify(JSON.parse(String(message), setUpWrongly)))),
    ),
    act: ({ page, translate }) => page.getByText(translate('Retire duplicate')).first().waitFor(),
  },
  { name: 'live-cancel', stage, screen: 'printers/MK4S-1', act: press('Cancel print') },
  {
    name: 'live-page',
    stage,
    screen: 'printers/MK4S-1',
    before: stubRequest('temperatures', { samples }),
    async act({ page, see }) {
      await page.locator('#printer-temperatures').scrollIntoViewIfNeeded();
      await see('.time-chart canvas');
    },
  },
  {
    name: 'live-list',
    stage,
    screen: 'printers',
    async act({ page, press }) {
      await press('List');
      for (const row of [2, 3]) await page.getByRole('checkbox').nth(row).check();
    },
  },
  { name: 'live-wall', stage, screen: 'wall' },
  { name: 'live-jobs', stage, screen: 'jobs' },
  {
    name: 'live-stale',
    stage,
    screen: 'printers',
    before: disconnectAfterLoad,
    act: ({ see }) => see('.printer-tile [data-stale=true]'),
  },
];
