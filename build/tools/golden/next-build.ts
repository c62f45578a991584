/** Bundles a stand-in for the next release, with one of each kind of addition that docs/development/extending.md describes. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { build } from 'vite';
import type * as commandLogs from '#electron/test/golden/command-logs.ts';
import type * as goldenData from '#electron/test/golden/golden-data.ts';
import { RULES_VERSION } from '#shared/domain/versions.ts';
import { node } from '../../config/vite.ts';
import { mutate } from '../mutants/run-mutant.ts';
import type { Mutant } from '../mutants/types.ts';

export const NEXT = RULES_VERSION + 1;

const EDITS: readonly Pick<Mutant, 'file' | 'find' | 'replace'>[] = [
  { file: 'shared/domain/versions.ts', find: `= ${RULES_VERSION};`, replace: `= ${NEXT};` },
  {
    file: 'shared/domain/jobs/schema.ts',
    find: 'customer: input(',
    replace: `orderNumber: input(line(40).default(''), { csv: ['Order number'], since: ${NEXT} }),
      holds: managed(z.int().default(0), { since: ${NEXT} }),
      customer: input(`,
  },
  {
    // A nested property that the workstation fills in when it reads a file.
    file: 'shared/domain/files/schema.ts',
    find: 'export const Plate = z.strictObject({',
    replace: `import { since } from '../additions.ts';
      export const Plate = z.strictObject({ layers: since(${NEXT}, z.int().default(0), { managed: true }),`,
  },
  { file: 'electron/files/slicer/raw.ts', find: '    objectCount,', replace: 'layers: 7, objectCount,' },
  {
    file: 'shared/domain/entities.ts',
    find: 'counters: {',
    replace: `holds: { idPrefix: 'H', fields: counterFields, since: ${NEXT} }, counters: {`,
  },
  {
    // A new command, and an old one that now also writes to the new field and table.
    file: 'shared/domain/commands.ts',
    find: "'job.hold': holdJob,",
    replace: `'job.shelve': { ...holdJob, since: ${NEXT} },
      'job.hold': { ...holdJob, handle(draft, body, meta) {
        const job = draft.get('jobs', body.id);
        if (job) draft.put('jobs', { ...job, holds: job.holds + 1 });
        draft.put('holds', { id: draft.newId('holds'), next: 0 });
        return holdJob.handle(draft, body, meta);
      } },`,
  },
];

/** Returns the headless program's path, and that build's `withState` and `replay`. */
export async function buildNextVersion(outDir: string) {
  const transform = (code: string, id: string) => {
    const edit = EDITS.find(({ file }) => id.endsWith(file));
    return edit === undefined ? null : mutate(code, { name: edit.file, ...edit });
  };
  const input = {
    headless: 'electron/headless.ts',
    golden: 'electron/test/golden/golden-data.ts',
    logs: 'electron/test/golden/command-logs.ts',
  };
  await build({
    ...node,
    plugins: [...(node.plugins ?? []), { name: 'additions', enforce: 'pre', transform }],
    build: {
      ...node.build,
      outDir,
      sourcemap: false,
      rolldownOptions: { ...node.build?.rolldownOptions, input },
    },
  });
  const load = (name: string): unknown => createRequire(import.meta.url)(join(outDir, name));
  const { withState } = load('golden.js') as typeof goldenData;
  const { replay } = load('logs.js') as typeof commandLogs;
  return { program: join(outDir, 'headless.js'), withState, replay };
}
