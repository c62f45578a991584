/** Sets Electron up before it is ready, makes sure that only one instance runs, and then opens the app. */
import { app } from 'electron';
import { errorMessage } from '#shared/contract/error-message.ts';
import { ensureProfileDir } from './profile.ts';
import type { QuitState } from './quit.ts';
import { registerScheme } from './scheme.ts';
import { type DesktopOptions, type LinkInbox, openApp } from './app.ts';

/**
 * Runs the app until it quits. Must be called before Electron is ready.
 * @returns a function that exits immediately with the given code, in any state
 */
export function runDesktop(options: DesktopOptions): (code: number) => void {
  const quitState: QuitState = { quitting: false };
  const exit = (code: number) => {
    quitState.quitting = true;
    options.logs.flush();
    app.exit(code);
  };
  if (!registerScheme()) {
    app.relaunch({ args: ['--require', options.early, ...process.argv.slice(1)] });
    exit(0);
    return exit;
  }
  app.setName('PrintRaft');
  // Windows shows notifications only under the ID of the installer's shortcut.
  if (process.platform === 'win32') app.setAppUserModelId('example.printraft.desktop');
  app.setPath('userData', ensureProfileDir(options.profileRoot));
  // Defence in depth: the pages never use the network, so disable name resolution.
  app.commandLine.appendSwitch('host-resolver-rules', 'MAP * ~NOTFOUND');
  app.commandLine.appendSwitch('disable-background-networking');
  // The main thread blocks on this cache, which would stall the workstation if the disk hangs.
  app.commandLine.appendSwitch('disable-gpu-shader-disk-cache');
  // Format date inputs in the page's language instead of the system's.
  app.commandLine.appendSwitch('enable-blink-features', 'LangAttributeAwareFormControlUI');
  if (!app.requestSingleInstanceLock()) {
    options.log.info('PrintRaft is already running; showing its window.');
    exit(0);
    return exit;
  }
  const early: string[] = [];
  const linkInbox: LinkInbox = { early, open: (link) => early.push(link) };
  app.on('open-url', (event, link) => {
    event.preventDefault();
    linkInbox.open(link);
  });
  app
    .whenReady()
    .then(() => openApp(options, quitState, linkInbox))
    .catch((cause: unknown) => {
      options.log.fatal(errorMessage(cause));
      exit(1);
    });
  return exit;
}
