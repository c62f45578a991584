/** The user's folder for what PrintRaft can download or create again. An installed package may be read-only. */
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Environment } from './runtime-directory.ts';

export function cacheDirectory(env: Environment = process.env): string {
  // Not inside %LOCALAPPDATA%\PrintRaft, which is the data folder.
  if (process.platform === 'win32') return join(homedir(), 'AppData', 'Local', 'PrintRaft-cache');
  if (process.platform === 'darwin') return join(homedir(), 'Library', 'Caches', 'PrintRaft-cache');
  return join(env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'printraft');
}
