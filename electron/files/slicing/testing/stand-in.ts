/** Installs a stand-in for Bambu Studio or OrcaSlicer in a temporary folder. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createTempDir } from '../../../test/support/fixtures.ts';
import type { Behaviour } from './stand-in-program.ts';

const PROGRAM = fileURLToPath(import.meta.resolve('./stand-in-program.ts'));

export async function installStandIn(first: Behaviour) {
  const folder = await createTempDir();
  const path = join(folder, first.name);
  const behaviourPath = join(folder, 'behaviour.json');
  /** Changes how it behaves from its next run on. */
  const behave = (changes: Partial<Behaviour>) =>
    writeFile(behaviourPath, JSON.stringify({ ...first, ...changes }));
  /** Replaces the program's file, as an installer does. */
  async function update(changes: Partial<Behaviour>): Promise<void> {
    await behave(changes);
    await writeFile(path, `#!/bin/sh\nexec '${process.execPath}' '${PROGRAM}' '${behaviourPath}' "$@"\n`, {
      mode: 0o755,
    });
  }
  await update({});
  return { path, behave, update };
}
