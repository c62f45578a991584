import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { NODE_FLAGS } from './node-flags.ts';

it.each(['start', 'node'])('npm run %s starts Node as tests and the benchmark do', async (script) => {
  const manifest = await readFile(new URL('../package.json', import.meta.url), 'utf8');
  expect(manifest).toContain(`"${script}": "exec node ${NODE_FLAGS.join(' ')} dist/`);
});
