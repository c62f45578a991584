/** What each test tier runs. The suites are defined in vitest.ts. */

/** One run of Vitest. Without `files` it runs the whole suite. */
export type Stage = Readonly<{ suite: string; files?: readonly string[] }>;

const KILL_AND_RESTART = 'electron/test/faults/kill-all.system.test.ts';

export const TIERS = {
  /** `npm test`: needs only Node. */
  quick: [{ suite: 'unit*' }, { suite: 'system', files: [KILL_AND_RESTART] }],

  /** `npm run test:ci`: what CI runs for every commit, besides `npm test` and the mutants. The other files of these suites take turns. */
  ci: [
    {
      suite: 'system',
      files: [
        'electron/test/faults/kill-leader.system.test.ts',
        'electron/test/faults/quorum-loss.system.test.ts',
        'electron/test/faults/restart.system.test.ts',
        'electron/test/faults/storage-power-cut.system.test.ts',
        'electron/test/system/bambu-transports.system.test.ts',
        'electron/test/system/full-disk.system.test.ts',
        'electron/test/system/prusalink-digest.system.test.ts',
        'electron/test/system/joining.system.test.ts',
        'electron/test/system/cameras.system.test.ts',
        'electron/test/system/channels.system.test.ts',
        'electron/test/system/alarms.system.test.ts',
        'electron/test/system/library.system.test.ts',
        'electron/test/system/printers.system.test.ts',
        'electron/test/system/outside-prints.system.test.ts',
        'electron/test/system/demo.system.test.ts',
        'electron/test/system/access.system.test.ts',
        'electron/test/system/integrations.system.test.ts',
        'electron/test/system/takeover.system.test.ts',
        'electron/test/system/secrets.system.test.ts',
        'electron/test/system/backup.system.test.ts',
        'electron/test/system/power.system.test.ts',
        'electron/test/system/recovery.system.test.ts',
        'electron/test/system/rollback.system.test.ts',
        'electron/test/system/windows.system.test.ts',
        'build/tools/golden/next-version.system.test.ts',
      ],
    },
    {
      suite: 'keyboard',
      files: [
        'renderer/test/e2e/first-run.e2e.test.ts',
        'renderer/test/e2e/shift.e2e.test.ts',
        'renderer/test/e2e/materials.e2e.test.ts',
        'renderer/test/e2e/tasks.e2e.test.ts',
        'renderer/test/e2e/controls.e2e.test.ts',
        'renderer/test/e2e/connect.e2e.test.ts',
        'renderer/test/e2e/parts.e2e.test.ts',
        'renderer/test/e2e/orders.e2e.test.ts',
        'renderer/test/e2e/print-dialog.e2e.test.ts',
        'renderer/test/e2e/files.e2e.test.ts',
        'renderer/test/e2e/sign-in.browser.test.ts',
        'renderer/test/e2e/activity.e2e.test.ts',
        'renderer/test/e2e/outages.e2e.test.ts',
        'renderer/test/e2e/joining.e2e.test.ts',
      ],
    },
    { suite: 'browser', files: ['build/tools/screenshots/accessibility.browser.test.ts'] },
    {
      suite: 'desktop',
      files: [
        'electron/test/desktop/app.desktop.test.ts',
        'electron/test/desktop/security-ipc.desktop.test.ts',
        'electron/test/desktop/security-isolation.desktop.test.ts',
        'electron/test/desktop/security-navigation.desktop.test.ts',
        'electron/test/desktop/security-permissions.desktop.test.ts',
        'electron/test/desktop/secrets.desktop.test.ts',
        'electron/test/desktop/tray.desktop.test.ts',
        'electron/test/desktop/updates.desktop.test.ts',
        'renderer/test/e2e/files.e2e.test.ts',
        'renderer/test/e2e/lock-screen.desktop.test.ts',
      ],
    },
  ],

  /** `npm run test:real`: also needs Python and Electron. */
  real: [{ suite: 'real' }, { suite: 'boringssl' }],

  /** `npm run test:full`: every test, at full depth. The longest suites come first, for `--parallel`. */
  full: ['system', 'desktop', 'unit*', 'keyboard', 'browser', 'mutants', 'real', 'boringssl'].map(
    (suite) => ({ suite }),
  ),
} satisfies Record<string, readonly Stage[]>;

/** The shards of the longest files, chosen so that all shards take about as long. */
export const PINNED_SHARDS: Readonly<Record<string, number>> = {
  'renderer/test/e2e/recovery.e2e.test.ts': 1,
  'renderer/test/e2e/drafts.e2e.test.ts': 2,
  'electron/test/soak/soak.system.test.ts': 4,
  'electron/test/system/membership-churn.system.test.ts': 4,
  'build/tools/screenshots/german.browser.test.ts': 5,
  'electron/test/system/hanging-disk.system.test.ts': 5,
};
