/** Transient and error states. */
import { intercept, disconnectAfterLoad, fakeWeighing, overrideHealth, dropCommands } from './intercept.ts';
import { submitNewJob } from './new-job.ts';
import type { Scene } from './scene.ts';

export const TRANSIENT_STATES: readonly Scene[] = [
  {
    name: 'saving',
    stage: 'busy',
    screen: 'printers',
    before: dropCommands,
    act: ({ page, translate }) =>
      page
        .getByRole('article', { name: translate('Printer MK4S-1') })
        .getByRole('button', { name: translate('Finish') })
        .click(),
  },
  {
    name: 'focus',
    stage: 'busy',
    screen: 'printers',
    async act({ page }) {
      for (let n = 0; n < 10; n += 1) await page.keyboard.press('Tab');
    },
  },
  {
    name: 'leader-changing',
    stage: 'busy',
    screen: 'printers',
    before: overrideHealth((health) => ({ ...health, mode: 'readOnly', waitingFor: null })),
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
  {
    name: 'local-warnings',
    stage: 'busy',
    screen: 'printers',
    before: overrideHealth((health) => ({
      ...health,
      warnings: [
        { code: 'diskLow', freeBytes: 180_000_000 },
        { code: 'outdated', names: ['Laser-PC', 'Workshop'] },
        { code: 'clockSkew', name: 'Workshop', ms: 47 * 60_000 },
      ],
    })),
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
  {
    name: 'peer-disk-stalled',
    stage: 'busy',
    screen: 'settings/computers',
    before: overrideHealth((health) => ({
      ...health,
      mode: 'readOnly',
      warnings: [{ code: 'diskStalled' }, { code: 'peerDiskStalled', names: ['Laser-PC'] }],
    })),
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
  {
    name: 'diverged',
    stage: 'busy',
    screen: 'settings/computers',
    before: overrideHealth((health) => ({
      ...health,
      warnings: [
        {
          code: 'diverged',
          id: '5f3a9c1e',
          name: 'Laser-PC',
          file: '/home/ada/.config/PrintRaft/diverged/records-2026-03-02T08-15-00-000Z.json',
        },
      ],
    })),
    act: async ({ page, see }) => {
      await page.locator('.warnings .button').press('Enter');
      await see('role=dialog');
    },
  },
  {
    name: 'far-behind',
    stage: 'busy',
    screen: 'settings/computers',
    before: overrideHealth((health) => ({
      ...health,
      mode: 'readOnly',
      staleMs: 20_000,
      warnings: [{ code: 'behind' }],
      members: health.members.map((member) => (member.self ? { ...member, lag: 41_200 } : member)),
    })),
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
  {
    name: 'just-done',
    stage: 'busy',
    screen: 'filament',
    before: fakeWeighing,
    async act({ field, press, see }) {
      await press('Weigh');
      await field('Remaining (g)').fill('398');
      await press('Save weight');
      await see('.toast');
    },
  },
  { name: 'read-only', stage: 'readOnly', screen: 'printers' },
  { name: 'read-only-shop', stage: 'readOnly', screen: 'settings/computers' },
  {
    name: 'read-only-form',
    stage: 'readOnly',
    screen: 'jobs',
    async act(driver) {
      await submitNewJob(driver, '25');
      await driver.see('.form-message p');
    },
  },
  {
    name: 'connecting',
    stage: 'busy',
    screen: 'printers',
    before: intercept((route) => route.onMessage(() => undefined)),
    act: ({ see }) => see('.waiting'),
  },
  {
    name: 'outdated',
    stage: 'busy',
    screen: 'printers',
    before: intercept((route, server) =>
      server.onMessage((message) => route.send(String(message).replace('"protocol":1', '"protocol":99'))),
    ),
    // Wait for the recovery button too.
    act: ({ see }) => see('.waiting button'),
  },
  {
    name: 'connection-lost',
    stage: 'busy',
    screen: 'jobs',
    before: disconnectAfterLoad,
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
];
