/** Decides from build events whether to start, restart, reload or wait. Pure. */

/** The bundles, each built with its own configuration. */
export const PARTS = ['node', 'main', 'preload', 'renderer'] as const;
export type Part = (typeof PARTS)[number];

export type BuildEvent = 'begun' | 'built' | 'failed';

export type Progress = Readonly<{
  parts: Readonly<Record<Part, BuildEvent>>;
  /** Parts rebuilt since the app last started or reloaded. */
  fresh: ReadonlySet<Part>;
  /** Whether the app has been started at least once. */
  started: boolean;
}>;

export const NOTHING_BUILT: Progress = {
  parts: { node: 'begun', main: 'begun', preload: 'begun', renderer: 'begun' },
  fresh: new Set(),
  started: false,
};

export function advance(progress: Progress, part: Part, event: BuildEvent): Progress {
  const fresh = event === 'built' ? new Set([...progress.fresh, part]) : progress.fresh;
  return { ...progress, parts: { ...progress.parts, [part]: event }, fresh };
}

/** `reload`: only the renderer changed. */
export type DevAction = 'wait' | 'start' | 'restart' | 'reload';

/** Returns the action to take and the state after it. Waits until every part is built. */
export function nextAction(progress: Progress): Readonly<{ act: DevAction; after: Progress }> {
  const allBuilt = PARTS.every((part) => progress.parts[part] === 'built');
  if (!allBuilt || progress.fresh.size === 0) return { act: 'wait', after: progress };
  const after: Progress = { ...progress, fresh: new Set(), started: true };
  if (!progress.started) return { act: 'start', after };
  const rendererOnly = [...progress.fresh].every((part) => part === 'renderer');
  return { act: rendererOnly ? 'reload' : 'restart', after };
}
