/** Runs `npm run dist` on the test suite's build. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runQuietly } from '../../tools/test/run-quietly.ts';

const DIST = fileURLToPath(new URL('../main.ts', import.meta.url));
const PACK_MS = 180_000;

export type Packed = Readonly<{
  /** Output directory. */
  output: string;
  /** Directory of the unpacked app. */
  app: string;
  stdout: string;
  remove: () => Promise<void>;
}>;

/** @param args as for `npm run dist` */
export async function pack(args: readonly string[]): Promise<Packed> {
  const output = await mkdtemp(join(tmpdir(), 'printraft-pack-'));
  const remove = () => rm(output, { recursive: true, force: true });
  // Skip compression, which takes dpkg-deb minutes.
  const env = { DPKG_DEB_COMPRESSOR_TYPE: 'none' };
  try {
    const command = [DIST, ...args, '--output', output];
    const stdout = await runQuietly(process.execPath, command, PACK_MS, env);
    const unpacked = process.arch === 'x64' ? 'linux-unpacked' : `linux-${process.arch}-unpacked`;
    return { output, app: join(output, unpacked), stdout, remove };
  } catch (cause) {
    await remove();
    throw cause;
  }
}
