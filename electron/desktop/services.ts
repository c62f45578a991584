/** Connects the desktop features (settings, start at login, logs, diagnostics) to Electron and the OS. */
import { readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { arch, homedir, release } from 'node:os';
import { join } from 'node:path';
import { app, clipboard, shell } from 'electron';
import type { DesktopParams, DesktopStatus } from '#shared/contract/desktop.ts';
import { ENTITY_TABLES } from '#shared/domain/entities.ts';
import { ARCHIVES } from '#shared/domain/model.ts';
import type { Logger } from '../platform/logging/logger.ts';
import type { AuthorizedWorkstation } from '../api/authorize.ts';
import { findAppImage } from './app-image.ts';
import { formatDiagnostics } from './diagnostics.ts';
import { LINK_SCHEME } from './deep-links/join-link.ts';
import { createXdgAutostart } from './login-item/xdg-autostart.ts';
import { type LoginItem, unavailableLoginItem } from './login-item/login-item.ts';
import { createNativeLoginItem } from './login-item/native.ts';
import type { LogFile } from './logs/log-file.ts';
import { createDesktopHandler, OsError } from './ipc/desktop-handler.ts';
import type { Settings } from './settings/settings.ts';
import { Slicers, type SlicersOptions } from './slicers.ts';
import type { TranslatorStore } from './settings/translator-store.ts';
import type { UpdateService } from './updates/service.ts';
import { can as hasPermission, type Permission } from '#shared/domain/access/permissions.ts';

export type DesktopServicesOptions = Readonly<{
  /** The data directory. */
  directory: string;
  build: string;
  logs: LogFile;
  /** Arguments for starting at login, in addition to `--hidden`. */
  loginArgs: readonly string[];
  settings: Settings;
  updates: UpdateService;
  translatorStore: TranslatorStore;
  /** Returns the workstation as the window's user may use it, or null if it is not running or the window is locked. */
  workstation: () => AuthorizedWorkstation | null;
  log: Logger;
}> &
  Pick<SlicersOptions, 'chosenSlicers' | 'promptForProgram'>;

export type DesktopServices = Readonly<{
  /** Handles a request from the renderer. Never rejects. */
  handleRequest: (params: DesktopParams) => Promise<DesktopStatus>;
  /** Opens the log folder. Rejects with `OsError` if the OS cannot open it. */
  openLogs: () => Promise<void>;
  startsAtLogin: () => Promise<boolean>;
}>;

const LOG_TAIL_LINES = 50;

/** Call once Electron is ready. */
export function createDesktopServices(options: DesktopServicesOptions): DesktopServices {
  const { directory, build, logs, settings, translatorStore, log } = options;
  const version = app.getVersion();
  const languages = () => app.getPreferredSystemLanguages();
  app.setAboutPanelOptions({ applicationName: 'PrintRaft', applicationVersion: version });
  // The package registers the scheme on Linux, and the installer on Windows.
  if (process.platform === 'darwin' && app.isPackaged) app.setAsDefaultProtocolClient(LINK_SCHEME);

  const openLogs = async () => {
    await mkdir(logs.folder, { recursive: true });
    const errorMessage = await shell.openPath(logs.folder);
    if (errorMessage !== '') throw new OsError(errorMessage);
  };
  const copyDiagnostics = async () => {
    const text = formatDiagnostics({
      at: new Date(),
      version,
      build,
      versions: process.versions,
      home: homedir(),
      system: `${process.platform} ${release()} ${arch()}`,
      language: translatorStore.translator().locale,
      uptimeS: process.uptime(),
      memory: process.memoryUsage(),
      shop: summariseShop(options.workstation()),
      crash: readLastCrash(directory),
      log: await logs.tail(LOG_TAIL_LINES),
    });
    // Returns a promise in newer Electron versions.
    await clipboard.writeText(text);
  };
  const can = (permission: Permission) => {
    const workstation = options.workstation();
    return workstation !== null && hasPermission(workstation.shop, workstation.principal, permission);
  };
  const login = createLoginItem(options.loginArgs);
  const startsAtLogin = async () => (await login.getStatus(translatorStore.translator())).on;
  const slicers = new Slicers({ ...options, directory: join(app.getPath('userData'), 'models') });
  void slicers.removeOldCopies();
  const handleRequest = createDesktopHandler({
    settings,
    translator: translatorStore.translator,
    languages,
    can,
    log,
    login,
    updates: options.updates,
    slicers,
    about: { version, records: directory },
    copyDiagnostics,
    openLogs,
    openNetworkSettings: () => shell.openExternal('ms-settings:network-status'),
  });
  return { handleRequest, openLogs, startsAtLogin };
}

function createLoginItem(args: readonly string[]): LoginItem {
  if (process.defaultApp) return unavailableLoginItem;
  if (process.platform !== 'linux') return createNativeLoginItem(app, process.platform);
  const program = findAppImage(process.env, process.execPath) ?? process.execPath;
  return createXdgAutostart({ env: process.env, home: homedir(), command: [program, ...args] });
}

function summariseShop(
  workstation: AuthorizedWorkstation | null,
): Parameters<typeof formatDiagnostics>[0]['shop'] {
  if (workstation === null) return null;
  const { shop } = workstation;
  const open = ENTITY_TABLES.map((name) => [name, shop[name].size] as const);
  const archived = ARCHIVES.map((name) => [`archived ${name}`, shop.archive[name].length] as const);
  return { health: workstation.health(), records: Object.fromEntries([...open, ...archived]) };
}

/** Returns the time and message from the last crash report. */
function readLastCrash(directory: string): string | null {
  try {
    return readFileSync(join(directory, 'crash.txt'), 'utf8').split('\n').slice(0, 2).join(': ');
  } catch {
    return null;
  }
}
