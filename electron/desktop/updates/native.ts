/** Connects the update service to Electron and the installed package. */
import { existsSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { app, type BrowserWindow, dialog } from 'electron';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { findAppImage } from '../app-image.ts';
import { notifierAdapter } from '../electron-adapters.ts';
import { createNotifier } from '../notifications/notifier.ts';
import type { Settings } from '../settings/settings.ts';
import { type PackageType, parsePublicKey } from './manifest.ts';
import { type NodeControls, type Updater, UpdateService } from './service.ts';

/** electron-builder writes this resource only if it is given a feed. */
const CONFIG = 'app-update.yml';

type Options = Readonly<{
  /** The data directory. */
  directory: string;
  settings: Settings;
  translator: () => Translator;
  window: () => BrowserWindow;
  showSettings: () => void;
  node: NodeControls;
  log: Logger;
}>;

export function createUpdateService(options: Options): UpdateService {
  const { directory, translator, window, showSettings, log } = options;
  const type = detectPackageType();
  const notify = createNotifier({ adapter: notifierAdapter, show: showSettings, log });
  return new UpdateService({
    ...options,
    defaultFeed: /^url: ['"]?([^\s'"]+)/m.exec(readResource(CONFIG))?.[1] ?? '',
    key: parsePublicKey(readUpdateKey()),
    loadUpdater: type === null ? null : () => loadUpdater(type, directory),
    async confirmFeed(feed) {
      const { t } = translator();
      const { response } = await dialog.showMessageBox(window(), {
        type: 'warning',
        message: t('updates.consent.question', { host: new URL(feed).host }),
        detail: t('updates.consent.detail', { feed }),
        buttons: [t('updates.actions.cancel'), t('updates.consent.agree')],
        defaultId: 0,
        cancelId: 0,
        noLink: true,
      });
      return response === 1;
    },
    onReady(version) {
      const { t } = translator();
      notify({ title: t('updates.notice.title', { version }), body: t('updates.notice.body') });
    },
  });
}

function readResource(name: string): string {
  const path = join(process.resourcesPath, name);
  return existsSync(path) ? readFileSync(path, 'utf8').trim() : '';
}

/** `npm run dist` writes the key into the packaged `package.json`. Only a checkout takes it from the environment. */
function readUpdateKey(): unknown {
  if (!app.isPackaged) return process.env.PRINTRAFT_UPDATE_KEY;
  const text = readFileSync(join(app.getAppPath(), 'package.json'), 'utf8');
  return (JSON.parse(text) as Readonly<{ updateKey?: unknown }>).updateKey;
}

function detectPackageType(): PackageType | null {
  if (findAppImage(process.env, process.execPath) !== null) return 'appImage';
  if (!app.isPackaged) return null;
  if (process.platform === 'win32') return 'nsis';
  if (process.platform === 'darwin') return 'mac';
  const type = readResource('package-type');
  return type === 'deb' || type === 'rpm' ? type : null;
}

async function loadUpdater(type: PackageType, directory: string): Promise<Updater> {
  const { createUpdater } = await import('./updater.ts');
  const configFile = join(app.getPath('userData'), CONFIG);
  await writeFile(configFile, readResource(CONFIG) || 'updaterCacheDirName: printraft-updater');
  const updater = createUpdater(type, configFile);
  if (type !== 'appImage') return updater;
  return {
    ...updater,
    install() {
      // The new AppImage starts without arguments, and before this process has exited.
      process.env.PRINTRAFT_DATA = directory;
      app.releaseSingleInstanceLock();
      return updater.install().finally(() => app.requestSingleInstanceLock());
    },
  };
}
