/** A temporary project with the built entry points and a fake `electron` package. */
import { chmod, cp, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { freePorts } from '../../../test/support/free-ports.ts';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { DIST } from '../../../test/support/run-entry.ts';
import { RunningProcess } from '../../../test/support/running-process.ts';

export type Project = Readonly<{
  root: string;
  data: string;
  http: number;
  /** Writes a file into the fake `electron` package. */
  electron: (path: string, text: string, mode?: number) => Promise<string>;
  /** Runs the `npm start` entry point, with DISPLAY set unless overridden. */
  start: (env?: Readonly<Record<string, string | undefined>>) => RunningProcess;
}>;

/** The fake executables never connect to this display. */
const FAKE_DISPLAY_ENV = {
  DISPLAY: ':20999',
  WAYLAND_DISPLAY: undefined,
  ELECTRON_OVERRIDE_DIST_PATH: undefined,
};

/** Turns a script into an executable with a Node shebang. */
export const nodeScript = (script: string): string => `#!${process.execPath}\n${script}\n`;

export async function createProject(): Promise<Project> {
  const root = await createTempDir();
  const data = join(root, 'data');
  const [http = 0, peerPort = 0] = await freePorts(2);
  await cp(join(DIST, 'node'), join(root, 'dist/node'), {
    recursive: true,
    filter: (path) => !path.endsWith('.map'),
  });
  await cp(join(DIST, 'renderer'), join(root, 'dist/renderer'), { recursive: true });
  await writeFile(join(root, 'package.json'), '{"name":"printraft","type":"module"}');
  const electron: Project['electron'] = async (path, text, mode = 0o644) => {
    const file = join(root, 'node_modules/electron', path);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text);
    await chmod(file, mode);
    return file;
  };
  await electron('package.json', '{"name":"electron","version":"45.4.1"}');
  return {
    root,
    data,
    http,
    electron,
    start(env = {}) {
      const addressFlags = ['--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${peerPort}`];
      const args = ['--data', data, '--create', 'A', ...addressFlags];
      const entry = [join(root, 'dist/node/start.js'), ...args];
      const started = new RunningProcess(process.execPath, entry, { env: { ...FAKE_DISPLAY_ENV, ...env } });
      onTestFinished(async () => {
        await started.kill();
      });
      return started;
    },
  };
}
