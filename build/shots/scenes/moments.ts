/** Transient and error states. */
import { between, loseAfterLoading, pretendWeighed, tellHealth, withholdCommands } from './between.ts';
import { newJob } from './new-job.ts';
import type { Scene } from './scene.ts';

export const MOMENTS: readonly Scene[] = [
  {
    name: 'start-refused',
    stage: 'busy',
    screen: 'jobs',
    async act({ page, say, see }) {
      const row = page.getByRole('row', { name: say('Job J-0039') });
      await row.getByRole('button', { name: say('Start') }).click();
      await see('.notice');
    },
  },
  {
    name: 'saving',
    stage: 'busy',
    screen: 'printers',
    before: withholdCommands,
    act: ({ page, say }) =>
      page
        .getByRole('article', { name: say('Printer MK4S-1') })
        .getByRole('button', { name: say('Finish') })
        .click(),
  },
  {
    name: 'focus',
    stage: 'busy',
    screen: 'printers',
    async act({ page }) {
      for (let n = 0; n < 9; n += 1) await page.keyboard.press('Tab');
    },
  },
  {
    name: 'leader-changing',
    stage: 'busy',
    screen: 'printers',
    before: tellHealth((health) => ({ ...health, mode: 'readingOnly', waitingFor: null })),
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
  {
    name: 'own-troubles',
    stage: 'busy',
    screen: 'printers',
    before: tellHealth((health) => ({
      ...health,
      findings: [
        { code: 'diskLow', freeBytes: 180_000_000 },
        { code: 'ownOlder', names: ['Laser-PC', 'Workshop'] },
        { code: 'clock', name: 'Workshop', ms: 47 * 60_000 },
      ],
    })),
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
  {
    name: 'disks-hang',
    stage: 'busy',
    screen: 'shop',
    before: tellHealth((health) => ({
      ...health,
      mode: 'readingOnly',
      findings: [{ code: 'diskHangs' }, { code: 'disksHang', names: ['Laser-PC'] }],
    })),
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
  {
    name: 'far-behind',
    stage: 'busy',
    screen: 'shop',
    before: tellHealth((health) => ({
      ...health,
      mode: 'readingOnly',
      staleMs: 20_000,
      findings: [{ code: 'behind' }],
      members: health.members.map((member) => (member.self ? { ...member, lag: 41_200 } : member)),
    })),
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
  {
    name: 'just-done',
    stage: 'busy',
    screen: 'filament',
    before: pretendWeighed,
    async act({ field, press, see }) {
      await press('Weigh');
      await field('Remaining (g)').fill('398');
      await press('Save weight');
      await see('.toast');
    },
  },
  { name: 'reading-only', stage: 'readingOnly', screen: 'printers' },
  { name: 'reading-only-shop', stage: 'readingOnly', screen: 'shop' },
  {
    name: 'reading-only-form',
    stage: 'readingOnly',
    screen: 'jobs',
    async act(hands) {
      await newJob(hands, '25');
      await hands.see('.form-said p');
    },
  },
  {
    name: 'connecting',
    stage: 'busy',
    screen: 'printers',
    before: between((route) => route.onMessage(() => undefined)),
    act: ({ see }) => see('.waiting'),
  },
  {
    name: 'outdated',
    stage: 'busy',
    screen: 'printers',
    before: between((route, server) =>
      server.onMessage((message) => route.send(String(message).replace('"protocol":1', '"protocol":99'))),
    ),
    // Wait for the recovery button too.
    act: ({ see }) => see('.waiting button'),
  },
  {
    name: 'connection-lost',
    stage: 'busy',
    screen: 'jobs',
    before: loseAfterLoading,
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
];
