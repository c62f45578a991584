/** Bundles the test programs with their dependencies, as the production build does. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';

export type Programs = Readonly<{
  /** Path of the built node-program.ts. */
  node: string;
  /** Path of the built flood-program.ts. */
  flood: string;
  remove: () => Promise<void>;
}>;

const localPath = (name: string) => fileURLToPath(new URL(name, import.meta.url));

export async function buildPrograms(): Promise<Programs> {
  const outDir = await mkdtemp(join(tmpdir(), 'printraft-discovery-'));
  await build({
    configFile: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: true,
      target: 'node26',
      minify: false,
      rolldownOptions: {
        input: { node: localPath('node-program.ts'), flood: localPath('flood-program.ts') },
        output: { entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs' },
      },
    },
  });
  return {
    node: join(outDir, 'node.mjs'),
    flood: join(outDir, 'flood.mjs'),
    remove: () => rm(outDir, { recursive: true, force: true }),
  };
}
