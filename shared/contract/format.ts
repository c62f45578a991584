/**
 * The version of everything that PrintRaft stores and that workstations exchange. It governs data folders, backups, JSON
 * exports, the transport's hello and joining, so computers work together only in the same format.
 *
 * The first change to the stored form or to a rule after a release raises it. Every such change extends
 * `shared/migrations/` in the same commit.
 */
export const FORMAT = 14;

/** The steps of converting an earlier release's data folder, in order. */
const UPGRADE_STEPS = ['reading', 'converting', 'saving', 'checking'] as const;
export type UpgradeStep = (typeof UPGRADE_STEPS)[number];

export const upgradeProgress = (step: UpgradeStep) => ({
  step: UPGRADE_STEPS.indexOf(step) + 1,
  steps: UPGRADE_STEPS.length,
});
