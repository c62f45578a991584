/** Wraps electron-updater. Import this module dynamically, so that it does not slow down the launch. */
import { execFileSync, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import {
  type ClientRequest,
  type IncomingMessage,
  request as httpRequest,
  type RequestOptions,
} from 'node:http';
import { Agent, request as httpsRequest } from 'node:https';
import { pipeline } from 'node:stream/promises';
import {
  AppImageUpdater,
  CancellationToken,
  DebUpdater,
  MacUpdater,
  NsisUpdater,
  Provider,
  RpmUpdater,
  type UpdateDownloadedEvent,
  type UpdateInfo,
} from 'electron-updater';
import type { AppAdapter } from 'electron-updater/out/AppAdapter.js';
import { ElectronAppAdapter } from 'electron-updater/out/ElectronAppAdapter.js';
import { ElectronHttpExecutor } from 'electron-updater/out/electronHttpExecutor.js';
import type { ProviderRuntimeOptions } from 'electron-updater/out/providers/Provider.js';
import { isSecureSource } from '#shared/contract/updates.ts';
import { canInstall } from './installation.ts';
import { MANIFEST_FILE, MAX_MANIFEST_BYTES, type Package, type PackageType } from './manifest.ts';
import { CHECKSUM_MISMATCH, type Updater } from './service.ts';
import { discardFile } from '../../platform/files.ts';

/** The library would name the file after the new version, which leaves the login item and shortcuts with nothing to start. */
class InPlaceAppImageUpdater extends AppImageUpdater {
  protected override doInstall(): boolean {
    const image = process.env.APPIMAGE ?? '';
    // The download may be on another file system.
    execFileSync('mv', ['-f', '--', this.installerPath ?? '', image]);
    void this.spawnLog(image, [], { ...process.env, APPIMAGE_SILENT_INSTALL: 'true' });
    return true;
  }
}

const UPDATERS = {
  nsis: NsisUpdater,
  mac: MacUpdater,
  appImage: InPlaceAppImageUpdater,
  deb: DebUpdater,
  rpm: RpmUpdater,
};

/** The most HTTP requests for one check and download. The library does not end a redirect loop itself. */
const MAX_REQUESTS = 20;

/** Uses Node's HTTP client, because Chromium's is cut off from the network. Also checks links and redirects. */
class SecureExecutor extends ElectronHttpExecutor {
  requests = 0;
  /** The largest response accepted. Without a limit, the library could fill the memory or the disk. */
  maxBytes = 0;

  override createRequest(options: RequestOptions, onResponse: (response: IncomingMessage) => void) {
    const protocol = options.protocol ?? '';
    const hostname = options.hostname ?? '';
    if (!isSecureSource({ protocol, hostname })) throw new Error(`${protocol}//${hostname} is not secure.`);
    if (++this.requests > MAX_REQUESTS) throw new Error('Too many redirects.');
    const send = protocol === 'https:' ? httpsRequest : httpRequest;
    // Plain HTTP is allowed only on this computer, so it needs no proxy.
    const agent = protocol === 'https:' && new Agent({ proxyEnv: process.env });
    const target = { ...options, hostname: hostname.replace(/^\[|\]$/g, ''), agent };
    const request: ClientRequest = send(target, (response) => {
      try {
        onResponse(response);
        let leftBytes = this.maxBytes;
        response.on('data', ({ length }: Buffer) => {
          if ((leftBytes -= length) < 0) request.destroy(new Error('The response is too large.'));
        });
      } catch (cause) {
        // Redirects are followed from here, where an exception would end the process.
        request.destroy(cause as Error);
      }
    });
    return request as unknown as ReturnType<ElectronHttpExecutor['createRequest']>;
  }
}

/** Gives the library a verified offer, in place of the unsigned `latest*.yml` that it would fetch. */
const offering = (feed: string, version: string, packages: readonly Package[]) =>
  class extends Provider<UpdateInfo> {
    constructor(_options: unknown, _updater: unknown, runtime: ProviderRuntimeOptions) {
      super(runtime);
    }

    getLatestVersion(): Promise<UpdateInfo> {
      // The Windows installer is per machine.
      const files = packages.map(({ file, sha512 }) => ({ url: file, sha512, isAdminRightsRequired: true }));
      return Promise.resolve({ version, files, path: '', sha512: '', releaseDate: '' });
    }

    resolveFiles({ files }: UpdateInfo) {
      return files.map((info) => ({ info, url: inFeed(feed, info.url) }));
    }
  };

const inFeed = (feed: string, file: string) => new URL(file, feed.replace(/\/?$/, '/'));

class App extends ElectronAppAdapter {
  /**
   * Called for deb and rpm only. Electron's own relaunch sets no_new_privs (electron/electron#41463), which breaks
   * Chromium's setuid sandbox and the next update's password prompt.
   */
  override relaunch(): void {
    // Show the window again, even if the app was started at login.
    const options = process.argv.slice(1).filter((arg) => arg !== '--hidden');
    // `read` returns when this process exits and the pipe closes.
    const args = ['-c', 'read -r line; exec "$@"', 'sh', process.execPath, ...options];
    spawn('/bin/sh', args, { detached: true, stdio: ['pipe', 'ignore', 'ignore'] }).unref();
  }
}

/** A download can wait in the cache folder for weeks. The library does not check it again. */
async function verifyDownload({ downloadedFile, files }: UpdateDownloadedEvent): Promise<void> {
  const hash = createHash('sha512');
  const actual = await pipeline(createReadStream(downloadedFile), hash).then(
    () => hash.digest('base64'),
    () => null,
  );
  if (files.some(({ sha512 }) => sha512 === actual)) return;
  await discardFile(downloadedFile);
  throw Object.assign(new Error(`${downloadedFile} is missing or has changed.`), { code: CHECKSUM_MISMATCH });
}

/**
 * @param configFile an `app-update.yml`, which names the cache folder and, on Windows, the expected publisher
 * @param app replaces Electron's `app`
 */
export function createUpdater(type: PackageType, configFile: string, app: AppAdapter = new App()): Updater {
  const updater = new UPDATERS[type](undefined, app);
  const httpExecutor = new SecureExecutor();
  Object.assign(updater, { httpExecutor });
  updater.logger = null;
  updater.updateConfigPath = configFile;
  // The caller has already established that the app can be updated.
  updater.forceDevUpdateConfig = true;
  updater.autoDownload = false;
  updater.autoInstallOnAppQuit = false;
  updater.disableDifferentialDownload = true;
  updater.disableWebInstaller = true;
  // By default, this header identifies the installation.
  updater.requestHeaders = { 'x-user-staging-id': '' };
  // With dpkg, the library answers a declined password prompt with a second one.
  if (type === 'deb') process.env.ELECTRON_BUILDER_LINUX_PACKAGE_MANAGER = 'apt';
  let downloaded: UpdateDownloadedEvent | undefined;
  updater.on('update-downloaded', (event) => (downloaded = event));
  return {
    async readManifest(feed, signal) {
      signal.throwIfAborted();
      httpExecutor.requests = 0;
      httpExecutor.maxBytes = MAX_MANIFEST_BYTES;
      const { protocol, hostname, port, pathname: path } = inFeed(feed, MANIFEST_FILE);
      const token = new CancellationToken();
      signal.addEventListener('abort', () => token.cancel());
      return (await httpExecutor.request({ protocol, hostname, port, path }, token)) ?? '';
    },
    async check(feed, { version, packages }) {
      // The manifest of a prerelease is signed with the same key.
      if (version.includes('-') && !app.version.includes('-')) return null;
      const ours = packages.find((candidate) => candidate.type === type && candidate.arch === process.arch);
      updater.setFeedURL({ provider: 'custom', updateProvider: offering(feed, version, ours ? [ours] : []) });
      const result = await updater.checkForUpdates();
      if (result?.isUpdateAvailable !== true) return null;
      if (ours === undefined || !(await canInstall(type))) return { version, sha512: null, download: null };
      return {
        version,
        sha512: ours.sha512,
        async download(signal, onProgress) {
          httpExecutor.maxBytes = Math.max(ours.sizeBytes, MAX_MANIFEST_BYTES);
          signal.addEventListener('abort', () => result.cancellationToken?.cancel());
          updater.removeAllListeners('download-progress');
          updater.on('download-progress', ({ percent }) => onProgress(Math.floor(percent)));
          await updater.downloadUpdate(result.cancellationToken);
        },
      };
    },
    async install() {
      if (downloaded !== undefined) await verifyDownload(downloaded);
      return new Promise((_resolve, reject) => {
        updater.once('error', reject);
        updater.quitAndInstall(true, true);
      });
    },
  };
}
