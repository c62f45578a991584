/** Decides from build events whether to start, restart, reload or wait. Pure. */

/** The bundles, each built with its own configuration. */
export const PARTS = ['node', 'main', 'preload', 'renderer'] as const;
export type Part = (typeof PARTS)[number];

export type BuildEvent = 'begun' | 'built' | 'failed';

export type Progress = Readonly<{
  parts: Readonly<Record<Part, BuildEvent>>;
  /** Parts rebuilt since the app last started or reloaded. */
  rebuilt: ReadonlySet<Part>;
  /** Whether the app has been started at least once. */
  started: boolean;
}>;

export const NOTHING_BUILT: Progress = {
  parts: { node: 'begun', main: 'begun', preload: 'begun', renderer: 'begun' },
  rebuilt: new Set(),
  started: false,
};

export function advance(progress: Progress, part: Part, event: BuildEvent): Progress {
  const rebuilt = event === 'built' ? new Set([...progress.rebuilt, part]) : progress.rebuilt;
  return { ...progress, parts: { ...progress.parts, [part]: event }, rebuilt };
}

/** `reload`: only the renderer changed. */
export type DevAction = 'wait' | 'start' | 'restart' | 'reload';

/** Returns the action to take and the state after it. Waits until every part is built. */
export function nextAction(progress: Progress): Readonly<{ action: DevAction; after: Progress }> {
  const allBuilt = PARTS.every((part) => progress.parts[part] === 'built');
  if (!allBuilt || progress.rebuilt.size === 0) return { action: 'wait', after: progress };
  const after: Progress = { ...progress, rebuilt: new Set(), started: true };
  if (!progress.started) return { action: 'start', after };
  const rendererOnly = [...progress.rebuilt].every((part) => part === 'renderer');
  return { action: rendererOnly ? 'reload' : 'restart', after };
}
