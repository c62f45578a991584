/**
 * Start at login on Linux (XDG Desktop Application Autostart Specification). A per-user entry overrides the
 * system-wide one installed by a package.
 */
import { mkdir, readFile, rm } from 'node:fs/promises';
import { dirname, isAbsolute, join } from 'node:path';
import { writeFileAtomic } from '../../platform/atomic-write.ts';
import { HIDDEN_FLAG, type LoginItem } from './login-item.ts';

const NAME = 'printraft.desktop';

export type AutostartOptions = Readonly<{
  env: Readonly<Record<string, string | undefined>>;
  home: string;
  /** The program and its arguments. */
  command: readonly string[];
}>;

/** Returns the possible entry paths in order of precedence, starting with the user's. */
export function autostartPaths({ env, home }: Pick<AutostartOptions, 'env' | 'home'>): readonly string[] {
  const userPath = env.XDG_CONFIG_HOME ?? '';
  const systemPaths = (env.XDG_CONFIG_DIRS ?? '').split(':').filter(isAbsolute);
  return [
    isAbsolute(userPath) ? userPath : join(home, '.config'),
    ...(systemPaths.length > 0 ? systemPaths : ['/etc/xdg']),
  ].map((folder) => join(folder, 'autostart', NAME));
}

export function createXdgAutostart(options: AutostartOptions): LoginItem {
  const [userPath = '', ...systemPaths] = autostartPaths(options);
  const isEnabledSystemWide = async () => {
    const entry = await readFirstExisting(systemPaths);
    return entry !== null && isEntryEnabled(entry);
  };
  return {
    async getStatus() {
      const entry = await readFirstExisting([userPath, ...systemPaths]);
      return { on: entry !== null && isEntryEnabled(entry), fixed: false, message: null };
    },
    async set(on) {
      const systemWide = await isEnabledSystemWide();
      // No override is needed if the system-wide state already matches.
      if (on === systemWide) await rm(userPath, { force: true });
      else await write(userPath, entry(on ? options.command : []));
    },
  };
}

/** @param command empty to disable autostart, overriding the package's entry */
function entry(command: readonly string[]): string {
  const lines = ['[Desktop Entry]', 'Type=Application', 'Name=PrintRaft'];
  const launchLines =
    command.length === 0
      ? ['Hidden=true']
      : [
          `Exec=${[...command, HIDDEN_FLAG].map(quoteExecArgument).join(' ')}`,
          'Terminal=false',
          'X-GNOME-Autostart-enabled=true',
        ];
  return [...lines, ...launchLines, ''].join('\n');
}

/** Quotes an `Exec` argument, then applies general value escaping (Desktop Entry Specification). */
function quoteExecArgument(argument: string): string {
  const safe = argument.replaceAll('%', '%%');
  if (/^[\w%./:=@+-]+$/.test(safe)) return safe;
  return `"${safe.replace(/["`$\\]/g, '\\$&').replaceAll('\\', '\\\\')}"`;
}

function isEntryEnabled(text: string): boolean {
  return /^Exec=/m.test(text) && !/^(Hidden=true|X-GNOME-Autostart-enabled=false)\s*$/m.test(text);
}

async function readFirstExisting(files: readonly string[]): Promise<string | null> {
  for (const file of files) {
    const text = await readFile(file, 'utf8').catch(() => null);
    if (text !== null) return text;
  }
  return null;
}

async function write(file: string, text: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  await writeFileAtomic(file, text);
}
