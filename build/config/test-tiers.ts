/** What each test tier runs. The suites are defined in vitest.ts. */

/** One run of Vitest. Without `files` it runs the whole suite. */
export type Stage = Readonly<{ suite: string; files?: readonly string[] }>;

const KILL_AND_RESTART = 'electron/chaos/kill-all.system.test.ts';

export const TIERS = {
  /** `npm test`: needs only Node. */
  quick: [{ suite: 'unit*' }, { suite: 'system', files: [KILL_AND_RESTART] }],

  /** `npm run test:ci`: what CI runs in addition to `npm test`. */
  ci: [
    { suite: 'mutants' },
    {
      suite: 'system',
      files: [
        'electron/chaos/kill-leader.system.test.ts',
        'electron/chaos/last-one.system.test.ts',
        'electron/chaos/restart.system.test.ts',
        'electron/full-disk.system.test.ts',
        'electron/joining.system.test.ts',
        'electron/demo.system.test.ts',
      ],
    },
    { suite: 'keyboard' },
    { suite: 'browser', files: ['build/shots/accessible.browser.test.ts'] },
    {
      suite: 'desktop',
      files: [
        'electron/app.desktop.test.ts',
        'electron/desktop/attacks-ipc.desktop.test.ts',
        'electron/desktop/tray.desktop.test.ts',
      ],
    },
  ],

  /** `npm run test:full`: every test, at full depth. */
  full: ['unit*', 'mutants', 'system', 'keyboard', 'browser', 'desktop'].map((suite) => ({ suite })),
} satisfies Record<string, readonly Stage[]>;
