/** The folder for what belongs to this OS user on this computer, whatever the data directory. */
import { homedir } from 'node:os';
import { join } from 'node:path';

export type Environment = Readonly<Record<string, string | undefined>>;

/** Ignores XDG_RUNTIME_DIR, which is set in a login session but not for the same user's services and cron jobs. */
export function runtimeDirectory(env: Environment = process.env): string {
  const override = env['PRINTRAFT_RUNTIME_DIR'];
  if (override) return override;
  if (process.platform === 'win32') return join(homedir(), 'AppData', 'Local', 'PrintRaft-runtime');
  if (process.platform === 'darwin') return join(homedir(), 'Library', 'Caches', 'PrintRaft-runtime');
  return join(homedir(), '.local', 'state', 'printraft');
}
