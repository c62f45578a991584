/** What Electron runs first, as `main.cjs`. It loads the bundle of `electron/main.ts`. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { runtimeDirectory } from '../platform/runtime-directory.ts';
import { loadWithCodeCache } from './code-cache.ts';

type Main = Readonly<{ command: Promise<unknown> | null; started: Promise<void> }>;

function loadMain(): Main {
  const entry = join(__dirname, 'main-app.cjs');
  // macOS keeps the user's other programs out of a signed app, and so out of its keychain. A cache would let them in.
  if (process.platform === 'darwin') return createRequire(entry)(entry) as Main;
  // Not in the data folder, which may have come from another computer, or be on a shared disk.
  const { exports, save } = loadWithCodeCache(entry, join(runtimeDirectory(), 'code-cache'));
  const main = exports as Main;
  void main.started.then(save);
  return main;
}

/** @public Awaited by the packaged entry point: see `packagedEntry` in build/config/vite.ts. */
export const { command } = loadMain();
