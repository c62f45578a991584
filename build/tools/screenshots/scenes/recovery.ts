/** Recovery and backups. Requests that would change the shop are stubbed. */
import type { BackupFile, BackupStatus } from '#shared/contract/backups.ts';
import type { RecoveryPlan } from '#shared/contract/membership.ts';
import { errorDetail, toErrorReport } from '#shared/contract/system-errors.ts';
import type { PageDriver } from '../page-driver.ts';
import { fakeDesktop } from './in-app.ts';
import { intercept, overrideHealth, stubRequest } from './intercept.ts';
import { press, type Scene } from './scene.ts';

const AT = Date.UTC(2026, 10, 28, 16, 27);
const FOLDER = 'E:\\PrintRaft';

const PLAN: RecoveryPlan = {
  survivors: ['Office'],
  lost: ['Workshop', 'Laser-PC'],
  source: 'Office',
  missingSince: AT,
  missingFiles: 2,
};
const BACKUP: BackupFile = {
  path: `${FOLDER}\\printraft-2026-11-28T16-27-00Z.zip`,
  shop: 'Northside Prints',
  createdAt: AT,
  jobs: 1_284,
  files: 96,
  missingFiles: [
    { id: 'a', name: 'bracket.gcode' },
    { id: 'b', name: 'hinge.3mf' },
  ],
  secrets: 'included',
};
const FAILING: BackupStatus = {
  enabled: true,
  folder: FOLDER,
  isDefaultFolder: false,
  keep: 14,
  copiedElsewhere: false,
  running: false,
  lastSuccess: BACKUP,
  error: toErrorReport(errorDetail('backupNotFound', { path: FOLDER })),
};

const withBackup = stubRequest('backup', { ok: true, status: FAILING, backup: BACKUP });

const SHOP = { stage: 'busy', screen: 'settings/computers' } as const;
const BACKUPS = { stage: 'busy', screen: 'settings/backups' } as const;
const FIRST_RUN = { stage: 'shopless', screen: 'printers' } as const;
const LOST = {
  stage: 'readOnly',
  screen: 'printers',
  before: stubRequest('manage', { ok: true, invitation: null, recovery: PLAN }),
} as const;
const RETURNED = {
  stage: 'readOnly',
  screen: 'printers',
  before: overrideHealth((health) => ({
    ...health,
    warnings: [{ code: 'recoveredElsewhere', name: 'Workshop', at: AT }],
  })),
} as const;
const CONTROL_OFF = {
  stage: 'connected',
  screen: 'settings/general',
  before: intercept((route, server) =>
    server.onMessage((message) =>
      route.send(String(message).replace('"printerControl":true', '"printerControl":false')),
    ),
  ),
} as const;

async function previewRecovery({ press, see }: PageDriver): Promise<void> {
  await press('Recover the shop…');
  await see('.modal-text li');
}

export const RECOVERY_FORMS = {
  'recovery.recover': { ...LOST, name: 'recovery-plan', act: previewRecovery },
  'recovery.rejoin': { ...RETURNED, name: 'recovery-rejoin', act: press('Review and rejoin…') },
  'recovery.staySeparate': { ...RETURNED, name: 'recovery-separate', act: press('Stay separate…') },
  'recovery.reviewAccess': {
    stage: 'busy',
    screen: 'today',
    name: 'recovery-review-access',
    before: intercept((route, server) =>
      server.onMessage((message) =>
        route.send(String(message).replace('"accessHeld":false', '"accessHeld":true')),
      ),
    ),
    act: press('Review…'),
  },
  'recovery.printerControl': {
    ...CONTROL_OFF,
    name: 'recovery-control-confirm',
    act: press('Turn on printer control…'),
  },
} satisfies Record<string, Scene>;

export const RECOVERY: readonly Scene[] = [
  {
    ...LOST,
    name: 'recovery-done',
    async act(driver) {
      await previewRecovery(driver);
      await driver.press('Recover now');
      await driver.see('.modal-foot button:only-child');
    },
  },
  { ...RETURNED, name: 'recovery-returned', act: ({ see }) => see('.banner button') },
  {
    ...FIRST_RUN,
    name: 'recovery-kept-records',
    async before(page) {
      const state = { folder: 'C:\\Users\\Ada\\AppData\\Roaming\\PrintRaft\\former-2026-11-28' };
      await page.addInitScript(
        (text) => sessionStorage.setItem('printraft.keptRecords', text),
        JSON.stringify({ state, version: 0 }),
      );
    },
    fullPage: true,
  },
  { ...CONTROL_OFF, name: 'recovery-control-off', act: ({ see }) => see('.banner button') },
  {
    ...SHOP,
    name: 'shop-waiting-for-update',
    before: overrideHealth((health) => {
      const names = health.members.filter(({ self }) => !self).map(({ name }) => name);
      return {
        ...health,
        mode: 'readOnly',
        mayFail: 0,
        waitingFor: { count: 1, names, update: true },
        warnings: [{ code: 'peerOutdated', names }],
        members: health.members.map((member) =>
          member.self ? member : { ...member, reachable: false, lag: null, otherVersion: 'older' },
        ),
      };
    }),
    act: ({ see }) => see('.banner[data-shown=true]'),
  },
  {
    ...SHOP,
    name: 'shop-only-copy',
    // Also shows the hint to mark a workstation as always on.
    before: overrideHealth((health) => ({
      ...health,
      mode: 'degraded',
      mayFail: 0,
      onlyCopy: true,
      members: health.members.map((member) => ({
        ...member,
        pinned: false,
        voter: member.self,
        reachable: member.self,
      })),
    })),
    fullPage: true,
  },
  {
    stage: 'busy',
    screen: 'today',
    name: 'backups-same-disk',
    before: overrideHealth((health) => ({ ...health, warnings: [{ code: 'backupSameDisk' }] })),
  },
  {
    ...BACKUPS,
    name: 'backups-failing',
    before: withBackup,
    act: ({ page }) => page.locator('.backup-missing summary').click(),
  },
  { ...BACKUPS, name: 'backups-save', before: withBackup, act: press('Save a backup…') },
  {
    ...BACKUPS,
    name: 'backups-saved',
    async before(page) {
      await withBackup(page);
      await fakeDesktop(page);
    },
    async act({ press, see }) {
      await press('Save a backup…');
      await press('Save backup');
      await see('.modal-foot button:only-child');
    },
  },
  { ...BACKUPS, name: 'backups-folder', before: withBackup, act: press('Change folder…') },
  { ...FIRST_RUN, name: 'backups-restore', before: withBackup, act: press('Restore from a backup…') },
  {
    ...FIRST_RUN,
    name: 'backups-restore-confirm',
    before: withBackup,
    async act({ press, field, see }) {
      await press('Restore from a backup…');
      await field('Path on this computer').fill(BACKUP.path);
      await press('Continue');
      await see('.backup-missing');
    },
  },
];
