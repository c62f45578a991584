/** Entry point of the Electron main process, which runs the workstation. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatAddress } from '#shared/contract/address.ts';
import { resolveDataDir, resolveStartupMode } from './node/config/resolve-options.ts';
import { writeCrashReport } from './node/crash.ts';
import { commandArguments, parseDesktopArguments } from './node/config/desktop-options.ts';
import { runDesktop } from './desktop/run.ts';
import { systemKeychain } from './desktop/keychain.ts';
import { createLogFile } from './desktop/logs/log-file.ts';
import { temporaryProfileRoot } from './desktop/profile.ts';
import { isRefused } from './node/upgrade/folder-format.ts';
import type { StartupMode } from './node/config/startup-mode.ts';
import { listenToLauncher, notifyLauncher } from './desktop/launch/launcher-channel.ts';
import { resolveLanAddress } from './node/config/lan-address.ts';
import { createLogger, writeToStderr } from './platform/logging/logger.ts';
import { webUiDirectory, die } from './node/process.ts';

const siblingPath = (file: string) => fileURLToPath(new URL(file, import.meta.url));

function main(onStarted: () => void): void {
  // In an unpackaged app, argv also contains the app directory.
  const options = parseDesktopArguments(process.argv.slice(process.defaultApp ? 2 : 1));
  const directory = resolveDataDir(options);
  const profileRoot = isRefused(directory) ? temporaryProfileRoot(directory) : directory;
  const logs = createLogFile(join(profileRoot, 'desktop', 'logs'));
  const log = createLogger([writeToStderr, logs.write]);
  // A closed terminal must not stop the workstation.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  // Electron's default exit closes the window first, which the app would treat as a failure.
  let exit: (code: number) => void = (code) => process.exit(code);
  for (const event of ['uncaughtException', 'unhandledRejection'] as const) {
    process.on(event, (cause: unknown) => {
      log.fatal(writeCrashReport(directory, cause));
      exit(1);
    });
  }
  const uiDirectory = webUiDirectory();
  if (uiDirectory === null) throw new Error('The web UI is not built. Run npm run build.');
  exit = runDesktop({
    directory,
    profileRoot,
    build: __BUILD__,
    uiDir: uiDirectory,
    preload: siblingPath('preload.cjs'),
    early: siblingPath('scheme.cjs'),
    icons: siblingPath('../desktop/icons'),
    hidden: options.hidden,
    slicers: options.slicer ?? [],
    start: async (onFatal, startOver, desktopWarnings, slicers, onUpgradeStep) => {
      const { http, link: peerAddress, name } = options;
      const lanHttp = resolveLanAddress(options.lanHttp);
      // Ignore the flags after starting over: `--create` would create a second shop with the same name.
      const startupMode: StartupMode = startOver
        ? { kind: 'resume', name }
        : await resolveStartupMode(options);
      const nodeOptions = {
        directory,
        http,
        peerAddress,
        lanHttp,
        startupMode,
        startOver,
        noAuth: options.auth === false,
        slicers,
        openscad: options.openscad,
        httpOptional: true,
        keychain: systemKeychain,
        desktopWarnings,
        onUpgradeStep,
      };
      // Most of the code is loaded here, while the window's own process starts.
      const { startNode } = await import('./node/run-node.ts');
      const node = await startNode({ ...nodeOptions, uiDirectory, build: __BUILD__, log, onFatal });
      const serve = async () => {
        const address = await node.serve();
        notifyLauncher({ rest: address && formatAddress(address) });
        onStarted();
      };
      return { ...node, serve };
    },
    log,
    logs,
    loginArgs: options.data === undefined ? [] : ['--data', directory],
    onControls: listenToLauncher,
    ready: () => notifyLauncher('ready'),
  });
}

const commandArgs = process.defaultApp ? null : commandArguments(process.argv.slice(1));
/** @public For `desktop/loader.ts`: the running subcommand, if there is one. */
export const command =
  commandArgs &&
  import('./cli/process.ts').then(async ({ runInProcess }) => process.exit(await runInProcess(commandArgs)));

/** @public For `desktop/loader.ts`: resolves once the app has run all the code that a launch needs. */
export const started = new Promise<void>((resolve) => {
  try {
    if (command === null) main(resolve);
  } catch (cause) {
    die(cause);
  }
});
