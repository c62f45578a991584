/** A temporary project with the built entry points and a cache folder of its own. */
import { chmod, cp, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { freePorts } from '../../../test/support/free-ports.ts';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { DIST } from '../../../test/support/run-entry.ts';
import { RunningProcess } from '../../../test/support/running-process.ts';
import { ELECTRON_VERSION } from '../find-electron.ts';

export type Project = Readonly<{
  root: string;
  data: string;
  http: number;
  /** PrintRaft's folder in the user's cache. */
  cache: string;
  /** Puts a fake Electron executable into the cache, and returns its path. */
  installElectron: (text: string, mode?: number) => Promise<string>;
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
  const cache = join(root, 'cache/printraft');
  const installElectron: Project['installElectron'] = async (text, mode = 0o755) => {
    const file = join(cache, `electron-${ELECTRON_VERSION}-${process.arch}`, 'electron');
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text);
    await chmod(file, mode);
    return file;
  };
  return {
    root,
    data,
    http,
    cache,
    installElectron,
    start(env = {}) {
      const addressFlags = ['--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${peerPort}`];
      const args = ['--data', data, '--create', 'A', ...addressFlags];
      const entry = [join(root, 'dist/node/start.js'), ...args];
      const started = new RunningProcess(process.execPath, entry, {
        env: { ...FAKE_DISPLAY_ENV, XDG_CACHE_HOME: dirname(cache), ...env },
      });
      onTestFinished(async () => {
        await started.kill();
      });
      return started;
    },
  };
}
