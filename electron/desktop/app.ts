/** The desktop app: a window, a tray icon and the workstation, which runs in the main process. */
import { join } from 'node:path';
import { app, Menu, powerMonitor, session } from 'electron';
import type { PageActionId } from '../../shared/contract/actions.ts';
import { messageOf } from '../../shared/contract/message-of.ts';
import { ENGLISH, type Words } from '../../shared/words/words.ts';
import type { Logger } from '../logging/logger.ts';
import type { Workstation } from '../workstation-interface.ts';
import { listAssets } from './assets.ts';
import { createBreaches } from './breaches.ts';
import { appMenu } from './menu.ts';
import { openMenuBar } from './menu-bar.ts';
import { answerFrom } from './protocol.ts';
import { SCHEME } from './origin.ts';
import { secureSession } from './policy.ts';
import { followPower, type Sleeper } from './power.ts';
import { openPresence } from './presence.ts';
import { profileIn } from './profile.ts';
import { type Ending, followQuit } from './quit.ts';
import { createDeskServices } from './desk-services.ts';
import { followLinks } from './links/follow-links.ts';
import { HIDDEN } from './login/login.ts';
import type { LogFile } from './logs/log-file.ts';
import { openSettings } from './settings/settings.ts';
import { createSpeaker } from './settings/speaker.ts';
import { createSaveAs } from './save-as.ts';
import { registerScheme } from './scheme.ts';
import { troublePage } from './trouble.ts';
import { inTheWay, type InTheWay } from './trouble-words.ts';
import { type ServedPage, servePage } from './viewers.ts';
import { openWindow } from './window.ts';
import type { AppWindow } from './window.ts';

/** A running workstation. */
export type DeskNode = Sleeper &
  Readonly<{
    workstation: Workstation;
    stop: () => Promise<void>;
  }>;

export type DesktopOptions = Readonly<{
  /** The data directory. */
  directory: string;
  /** Parent of the `desktop` folder with Electron's profile and the settings. Normally the data directory. */
  profileRoot: string;
  build: string;
  /** Directory of the built UI. */
  console: string;
  preload: string;
  /** The built `scheme.ts`. */
  early: string;
  /** Directory of the generated icons. */
  icons: string;
  /** Starts with only the tray icon, as at login. */
  hidden: boolean;
  /**
   * Starts the workstation. May be called again after a rejection or a call to `fatal`.
   * @param startsOver archive the existing data first and start without a shop
   */
  start: (fatal: (cause: unknown) => void, startsOver: boolean) => Promise<DeskNode>;
  log: Logger;
  /** The file that `log` writes to. */
  logs: LogFile;
  /** Arguments for starting at login, in addition to `--hidden`. */
  loginArgs: readonly string[];
  /** Receives functions to quit the app and reload the UI files, once they are available. */
  steer: (steering: Readonly<{ quit: () => void; reload: () => void }>) => void;
  /** Called once the window shows either the running workstation or a startup error. */
  ready: () => void;
}>;

/** Describes a startup error in the given language. */
type Telling = (words: Words) => InTheWay;

const NOTHING_IN_THE_WAY: InTheWay = { sentence: '', help: '' };

/** Deep links from macOS, which can arrive before the window exists. */
type Handed = { readonly early: string[]; open: (link: string) => void };

/**
 * Runs the app until it quits. Must be called before Electron is ready.
 * @returns a function that exits immediately with the given code, in any state
 */
export function runDesktop(options: DesktopOptions): (code: number) => void {
  const ending: Ending = { begun: false };
  const exit = (code: number) => {
    ending.begun = true;
    options.logs.flush();
    app.exit(code);
  };
  if (!registerScheme()) {
    app.relaunch({ args: ['--require', options.early, ...process.argv.slice(1)] });
    exit(0);
    return exit;
  }
  app.setName('PrintRaft');
  app.setPath('userData', profileIn(options.profileRoot));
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
  const handed: Handed = { early, open: (link) => early.push(link) };
  app.on('open-url', (event, link) => {
    event.preventDefault();
    handed.open(link);
  });
  app
    .whenReady()
    .then(() => open(options, ending, handed))
    .catch((cause: unknown) => {
      options.log.fatal(messageOf(cause));
      exit(1);
    });
  return exit;
}

async function open(options: DesktopOptions, ending: Ending, handed: Handed): Promise<void> {
  const { log, build, profileRoot } = options;
  const settings = openSettings(join(profileRoot, 'desktop', 'settings.json'));
  const speaker = createSpeaker(settings, () => app.getPreferredSystemLanguages());
  const breach = createBreaches(log);
  let assets = await listAssets(options.console);
  /** The current startup error, if any. */
  let trouble: Telling | null = null;
  let running: Promise<DeskNode> | null = null;
  let workstation: Workstation | null = null;
  const services = createDeskServices({ ...options, settings, speaker, workstation: () => workstation });

  const act = (id: PageActionId) => {
    desk.show();
    page?.act(id);
  };
  const openLogs = () => {
    services.openLogs().catch((cause: unknown) => log.warn({ err: cause }, 'Could not open the log folder.'));
  };
  const menuBar = openMenuBar({
    speaker,
    put: (shown) => {
      const menu = appMenu({ platform: process.platform, ...shown, act, openLogs });
      Menu.setApplicationMenu(Menu.buildFromTemplate(menu));
    },
  });
  secureSession(session.defaultSession, breach);
  session.defaultSession.protocol.handle(
    SCHEME,
    answerFrom(
      () => assets,
      () => troublePage(speaker.words(), trouble?.(speaker.words()) ?? NOTHING_IN_THE_WAY),
    ),
  );

  let page: ServedPage | null = null;
  /** Route to open once the UI is being served. */
  let address: string | null = null;
  const openDesk = (hidden: boolean): AppWindow =>
    openWindow({
      preload: options.preload,
      stateFile: join(app.getPath('userData'), 'window.json'),
      hidden,
      words: speaker.words,
      breach,
      log,
      chose: (way) => {
        if (way === 'quit') app.quit();
        // A compromised page could request an action that was not offered.
        else start(way === 'startOver' && trouble?.(ENGLISH).mayStartOver === true);
      },
      gaveUp: () => fail(({ t }) => ({ sentence: t('desktop.trouble.window'), help: '' })),
      isQuitting: () => ending.begun,
      lost: () => {
        breach('closed its window');
        // Stay in the tray, as if the user had closed the window.
        desk = openDesk(true);
        show();
      },
    });
  let desk = openDesk(options.hidden);
  const save = createSaveAs({
    words: speaker.words,
    ask: (usualName) => desk.askForPlace(usualName),
    isShown: () => !desk.window.isDestroyed() && desk.window.isVisible(),
    breach,
    log,
  });
  let shown = Promise.resolve();
  /** Loads the error page, or loads the UI and connects it over IPC. */
  const show = () => {
    page?.end();
    page = null;
    if (trouble !== null || running === null) {
      shown = desk.showTrouble();
      return;
    }
    page = servePage(desk.window.webContents, {
      workstation: running.then(({ workstation }) => workstation),
      build,
      save,
      desktop: services.answer,
      log,
      breach,
      flood: () => {
        // Logged directly, because violation reports are rate-limited.
        log.error('The renderer exceeded its IPC limit; terminating it.');
        desk.punish();
      },
    });
    if (address !== null) page.go(address);
    address = null;
    shown = desk.showConsole();
  };
  const goTo = (wanted: string) => {
    if (page === null) address = wanted;
    else page.go(wanted);
    desk.show();
  };
  const presence = openPresence({
    icons: options.icons,
    act,
    show: () => desk.show(),
    quit: () => app.quit(),
    isWatched: () => !desk.window.isDestroyed() && desk.window.isFocused(),
    settings,
    speaker,
    log,
  });

  const fail = (telling: Telling) => {
    trouble = telling;
    log.fatal(telling(ENGLISH).sentence);
    if (ending.begun) return;
    presence.failed((words) => telling(words).sentence);
    menuBar.follow(null);
    show();
    desk.show();
  };
  const failFor = (cause: unknown) => fail((words) => inTheWay(words, cause));
  const start = (startsOver = false) => {
    trouble = null;
    const starting = stopNode().then(() => options.start(failFor, startsOver));
    running = starting;
    presence.starting();
    menuBar.follow(null);
    show();
    starting.then(
      async (node) => {
        if (running === starting) {
          workstation = node.workstation;
          presence.follow(workstation);
          menuBar.follow(workstation);
        }
        await shown;
        options.ready();
      },
      async (cause: unknown) => {
        failFor(cause);
        await shown;
        options.ready();
      },
    );
  };
  /** Resolves once the workstation has fully stopped. */
  const stopNode = async () => {
    const stopping = running;
    running = null;
    workstation = null;
    // A failed start leaves nothing to stop, and a fatal error has already been reported.
    await stopping?.then((node) => node.stop()).catch(() => undefined);
  };

  followPower(
    powerMonitor,
    () => running,
    () => app.quit(),
  );
  const links = followLinks({ argv: process.argv, show: goTo, log });
  for (const link of handed.early) links.open(link);
  handed.open = links.open;
  app.on('second-instance', (_event, argv) => {
    // A second instance started at login should not open the window.
    if (!links.take(argv) && !argv.includes(HIDDEN)) desk.show();
  });
  app.on('activate', () => desk.show());
  followQuit(ending, {
    closeWindow: () => {
      // Chromium writes local storage (drafts, pending commands) lazily.
      session.defaultSession.flushStorageData();
      return desk.end();
    },
    stop: () => {
      presence.close();
      return stopNode().then(options.logs.written);
    },
    log,
  });
  options.steer({
    quit: () => app.quit(),
    reload: () => {
      void listAssets(options.console).then((listed) => {
        assets = listed;
        if (trouble === null) void desk.showConsole();
      });
    },
  });
  start();
}
