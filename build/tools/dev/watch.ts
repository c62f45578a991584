/** Runs the builds of `npm run build` in watch mode. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { build, mergeConfig } from 'vite';
import type { InlineConfig, UserConfig } from 'vite';
import { main, node, preload, renderer } from '../../config/vite.ts';
import type { BuildEvent, Part } from './progress.ts';
import { atomicPublishConfig } from './publish.ts';

/**
 * Starts all watchers and reports their events. Vite prints source errors itself. Rejects if a watcher cannot
 * start.
 * @param root the project root
 */
export async function watchAll(
  root: string,
  onEvent: (part: Part, event: BuildEvent) => void,
): Promise<void> {
  const dist = (folder: string) => join(root, 'dist', folder);
  const configurations: Readonly<Record<Part, UserConfig>> = {
    node,
    main,
    preload,
    renderer: mergeConfig(renderer, atomicPublishConfig(dist('renderer-next'), dist('renderer'))),
  };
  // Clean only once, because a running app still reads files from its own build.
  await Promise.all(
    ['node', 'renderer', 'renderer-next'].map((folder) => rm(dist(folder), { recursive: true, force: true })),
  );
  for (const [part, configuration] of Object.entries(configurations) as [Part, UserConfig][]) {
    await watchPart(configuration, (event) => onEvent(part, event));
  }
}

async function watchPart(configuration: UserConfig, onEvent: (event: BuildEvent) => void): Promise<void> {
  const watchConfig: InlineConfig = {
    clearScreen: false,
    build: { watch: {}, emptyOutDir: false },
  };
  const watcher = await build(mergeConfig(configuration, watchConfig) as InlineConfig);
  if (!('on' in watcher)) throw new Error('Vite did not return a watcher.');
  watcher.on('event', (event) => {
    if (event.code === 'BUNDLE_START') onEvent('begun');
    else if (event.code === 'BUNDLE_END') onEvent('built');
    else if (event.code === 'ERROR') onEvent('failed');
  });
}
