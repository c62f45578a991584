/** The builds of `npm run build` as ones that go on: each part is built anew when a file of it changes. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { build, mergeConfig } from 'vite';
import type { InlineConfig, UserConfig } from 'vite';
import { main, node, preload, renderer } from '../config/vite.ts';
import type { BuildEvent, Part } from './progress.ts';
import { publishing } from './publish.ts';

/**
 * Starts all builds; each tells how it goes, again and again. Errors in the sources are printed by the
 * builds themselves. Rejects where a build cannot even begin.
 * @param root the project's folder
 */
export async function watchAll(root: string, heard: (part: Part, event: BuildEvent) => void): Promise<void> {
  const dist = (folder: string) => join(root, 'dist', folder);
  const configurations: Readonly<Record<Part, UserConfig>> = {
    node,
    main,
    preload,
    renderer: mergeConfig(renderer, publishing(dist('renderer-next'), dist('renderer'))),
  };
  // Emptied once: an app that runs goes on reading what it was built with.
  await Promise.all(
    ['node', 'renderer', 'renderer-next'].map((folder) => rm(dist(folder), { recursive: true, force: true })),
  );
  for (const [part, configuration] of Object.entries(configurations) as [Part, UserConfig][]) {
    await watchPart(configuration, (event) => heard(part, event));
  }
}

async function watchPart(configuration: UserConfig, heard: (event: BuildEvent) => void): Promise<void> {
  const watching: InlineConfig = {
    clearScreen: false,
    build: { watch: {}, emptyOutDir: false },
  };
  const watcher = await build(mergeConfig(configuration, watching) as InlineConfig);
  if (!('on' in watcher)) throw new Error('Vite does not watch.');
  watcher.on('event', (event) => {
    if (event.code === 'BUNDLE_START') heard('begun');
    else if (event.code === 'BUNDLE_END') heard('built');
    else if (event.code === 'ERROR') heard('failed');
  });
}
