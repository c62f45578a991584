/** Builds everything into dist/ and reports each step. Started by build.mjs. */
import { rm } from 'node:fs/promises';
import { build } from 'vite';
import { main, node, preload, renderer } from './config/vite.ts';

const steps = Object.entries({
  icons: () => import('./icons/main.ts'),
  'workstation and command line': () => build(node),
  'desktop app': () => build(main).then(() => build(preload)),
  'user interface': () => build(renderer),
});

await rm(new URL('../dist/node', import.meta.url), { recursive: true, force: true });
for (const [index, [name, run]] of steps.entries()) {
  console.error(`Building PrintRaft [${index + 1}/${steps.length}] ${name}`);
  await run();
}
