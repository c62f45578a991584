/** Connects the desktop features (settings, start at login, logs, diagnostics) to Electron and the OS. */
import { readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { arch, homedir, release } from 'node:os';
import { join } from 'node:path';
import { app, clipboard, shell } from 'electron';
import type { DesktopParams, DesktopTold } from '../../shared/contract/desktop.ts';
import { ENTITY_TABLES } from '../../shared/domain/entities.ts';
import { ARCHIVES } from '../../shared/domain/model.ts';
import type { Logger } from '../logging/logger.ts';
import type { Workstation } from '../workstation-interface.ts';
import { appImageOf } from './app-image.ts';
import { diagnosis } from './diagnosis.ts';
import { LINK_SCHEME } from './links/join-link.ts';
import { autostart } from './login/autostart.ts';
import { type Login, noLogin } from './login/login.ts';
import { systemLogin } from './login/system-login.ts';
import type { LogFile } from './logs/log-file.ts';
import { createOwnDesk, SystemSaid } from './own-desk.ts';
import type { Settings } from './settings/settings.ts';
import type { Speaker } from './settings/speaker.ts';

export type DeskServicesOptions = Readonly<{
  /** The data directory. */
  directory: string;
  build: string;
  logs: LogFile;
  /** Arguments for starting at login, in addition to `--hidden`. */
  loginArgs: readonly string[];
  settings: Settings;
  speaker: Speaker;
  /** Returns the running workstation, if any. */
  workstation: () => Workstation | null;
  log: Logger;
}>;

export type DeskServices = Readonly<{
  /** Handles a request from the renderer. Never rejects. */
  answer: (asked: DesktopParams) => Promise<DesktopTold>;
  /** Opens the log folder. Rejects with `OsError` if the OS cannot open it. */
  openLogs: () => Promise<void>;
}>;

const LAST_LINES = 50;

/** Call once Electron is ready. */
export function createDeskServices(options: DeskServicesOptions): DeskServices {
  const { directory, build, logs, settings, speaker, log } = options;
  const version = app.getVersion();
  const languages = () => app.getPreferredSystemLanguages();
  app.setAboutPanelOptions({ applicationName: 'PrintRaft', applicationVersion: version, version: build });
  // The package registers the scheme on Linux, and the installer on Windows.
  if (process.platform === 'darwin' && app.isPackaged) app.setAsDefaultProtocolClient(LINK_SCHEME);

  const openLogs = async () => {
    await mkdir(logs.folder, { recursive: true });
    const said = await shell.openPath(logs.folder);
    if (said !== '') throw new SystemSaid(said);
  };
  const copyDiagnosis = async () => {
    const text = diagnosis({
      ...{ at: new Date(), version, build, versions: process.versions, home: homedir() },
      system: `${process.platform} ${release()} ${arch()}`,
      language: speaker.words().locale,
      uptimeS: process.uptime(),
      memory: process.memoryUsage(),
      shop: shopOf(options.workstation()),
      crash: lastCrash(directory),
      log: await logs.tail(LAST_LINES),
    });
    // Returns a promise in newer Electron versions.
    await clipboard.writeText(text);
  };
  const answer = createOwnDesk({
    ...{ settings, words: speaker.words, languages, log },
    login: loginHere(options.loginArgs),
    about: { version, build, records: directory },
    copyDiagnosis,
    openLogs,
  });
  return { answer, openLogs };
}

function loginHere(args: readonly string[]): Login {
  if (process.defaultApp) return noLogin;
  if (process.platform !== 'linux') return systemLogin(app, process.platform);
  const program = appImageOf(process.env, process.execPath) ?? process.execPath;
  return autostart({ env: process.env, home: homedir(), command: [program, ...args] });
}

function shopOf(workstation: Workstation | null): Parameters<typeof diagnosis>[0]['shop'] {
  if (workstation === null) return null;
  const { shop } = workstation;
  const open = ENTITY_TABLES.map((name) => [name, shop[name].size] as const);
  const over = ARCHIVES.map((name) => [`archived ${name}`, shop.archive[name].length] as const);
  return { health: workstation.health(), records: Object.fromEntries([...open, ...over]) };
}

/** Returns the time and message from the last crash report. */
function lastCrash(directory: string): string | null {
  try {
    return readFileSync(join(directory, 'crash.txt'), 'utf8').split('\n').slice(0, 2).join(': ');
  } catch {
    return null;
  }
}
