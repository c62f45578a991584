/**
 * Start at login as Linux desktops have it (XDG Desktop Application Autostart Specification): an entry in the user's
 * own folder, which hides the one that a package has put there for everybody.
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

/** The entries of that name, the user's own first: the first that is there counts. */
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
      // What the package has put there does, or there is nothing to hide.
      if (on === byPackage) await rm(own, { force: true });
      else await write(own, entry(on ? options.command : []));
    },
  };
}

/** @param command empty where nothing is to be started, whatever the package's entry says */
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

/** One argument of `Exec` (Desktop Entry Specification): quoted, then escaped as every value is. */
function quoted(argument: string): string {
  const safe = argument.replaceAll('%', '%%');
  if (/^[\w%./:=@+-]+$/.test(safe)) return safe;
  return `"${safe.replace(/["`$\\]/g, '\\$&').replaceAll('\\', '\\\\')}"`;
}

/** Whether a desktop starts what an entry says. */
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
