/**
 * Start at login on Linux (XDG Desktop Application Autostart Specification). A per-user entry overrides the
 * system-wide one installed by a package.
 */
import { mkdir, readFile, rm } from 'node:fs/promises';
import { dirname, isAbsolute, join } from 'node:path';
import { writeBeside } from '../../write-beside.ts';
import { HIDDEN, type Login } from './login.ts';

const NAME = 'printraft.desktop';

export type AutostartOptions = Readonly<{
  env: Readonly<Record<string, string | undefined>>;
  home: string;
  /** The program and its arguments. */
  command: readonly string[];
}>;

/** Returns the possible entry paths in order of precedence, starting with the user's. */
export function entriesOf({ env, home }: Pick<AutostartOptions, 'env' | 'home'>): readonly string[] {
  const own = env.XDG_CONFIG_HOME ?? '';
  const common = (env.XDG_CONFIG_DIRS ?? '').split(':').filter(isAbsolute);
  return [isAbsolute(own) ? own : join(home, '.config'), ...(common.length > 0 ? common : ['/etc/xdg'])].map(
    (folder) => join(folder, 'autostart', NAME),
  );
}

export function autostart(options: AutostartOptions): Login {
  const [own = '', ...common] = entriesOf(options);
  const isCommon = async () => {
    const entry = await firstOf(common);
    return entry !== null && starts(entry);
  };
  return {
    async look() {
      const entry = await firstOf([own, ...common]);
      return { on: entry !== null && starts(entry), fixed: false, sentence: null };
    },
    async set(on) {
      const byPackage = await isCommon();
      // No override is needed if the system-wide state already matches.
      if (on === byPackage) await rm(own, { force: true });
      else await write(own, entry(on ? options.command : []));
    },
  };
}

/** @param command empty to disable autostart, overriding the package's entry */
function entry(command: readonly string[]): string {
  const lines = ['[Desktop Entry]', 'Type=Application', 'Name=PrintRaft'];
  const how =
    command.length === 0
      ? ['Hidden=true']
      : [
          `Exec=${[...command, HIDDEN].map(quoted).join(' ')}`,
          'Terminal=false',
          'X-GNOME-Autostart-enabled=true',
        ];
  return [...lines, ...how, ''].join('\n');
}

/** Quotes an `Exec` argument, then applies general value escaping (Desktop Entry Specification). */
function quoted(argument: string): string {
  const safe = argument.replaceAll('%', '%%');
  if (/^[\w%./:=@+-]+$/.test(safe)) return safe;
  return `"${safe.replace(/["`$\\]/g, '\\$&').replaceAll('\\', '\\\\')}"`;
}

function starts(text: string): boolean {
  return /^Exec=/m.test(text) && !/^(Hidden=true|X-GNOME-Autostart-enabled=false)\s*$/m.test(text);
}

async function firstOf(files: readonly string[]): Promise<string | null> {
  for (const file of files) {
    const text = await readFile(file, 'utf8').catch(() => null);
    if (text !== null) return text;
  }
  return null;
}

async function write(file: string, text: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  await writeBeside(file, text);
}
