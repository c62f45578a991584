/** The desktop app: a window, a tray icon and the workstation, which runs in the main process. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { app, Menu, powerMonitor, powerSaveBlocker, session } from 'electron';
import type { PageActionId } from '#shared/contract/actions.ts';
import { slicerPathsIn } from '#shared/contract/desktop.ts';
import type { HealthWarning } from '#shared/contract/health.ts';
import { ENGLISH, type Translator } from '#shared/i18n/translator.ts';
import type { Logger } from '../platform/logging/logger.ts';
import type { UpgradeStep } from '#shared/contract/format.ts';
import { longWaits } from '../platform/retry-locked-file.ts';
import type { Workstation } from '../api/workstation-interface.ts';
import { listAssets } from './assets.ts';
import { createViolationReporter } from './violations.ts';
import { KeepAwake } from './keep-awake.ts';
import { buildAppMenu } from './menu.ts';
import { createMenuBar } from './menu-bar.ts';
import { createProtocolHandler } from './protocol.ts';
import { SCHEME } from './origin.ts';
import { secureSession } from './security-policy.ts';
import { type Suspendable, watchPowerEvents } from './power.ts';
import { createStatusIndicators } from './status-indicators.ts';
import { installQuitHandlers, type QuitState } from './quit.ts';
import { createDesktopServices } from './services.ts';
import { handleDeepLinks } from './deep-links/handler.ts';
import { HIDDEN_FLAG } from './login-item/login-item.ts';
import type { LogFile } from './logs/log-file.ts';
import { openSettings } from './settings/settings.ts';
import { createTranslatorStore } from './settings/translator-store.ts';
import { createSaveAs } from './save-as.ts';
import { renderErrorPage } from './error-page.ts';
import {
  describeLockedFile,
  describeStartupError,
  describeUpgrade,
  type ErrorDescription,
} from './startup-error.ts';
import { connectRenderer, type RendererConnection } from './ipc/renderer-connection.ts';
import { type AppWindow, openWindow } from './window.ts';
import type { WindowSession } from '../api/client-session.ts';
import { allowsFor } from '#shared/contract/requirements.ts';
import { createPathChooser } from './choose-path.ts';
import type { PrepareRestart } from '../api/restart-interface.ts';
import { createUpdateService } from './updates/native.ts';

/** A running workstation. */
type DesktopNode = Suspendable &
  Readonly<{
    /** Unrestricted, so it is used only to show the shop's health. */
    workstation: Workstation;
    windowSession: WindowSession;
    prepareRestart: PrepareRestart;
    /** Starts the HTTP servers. If it rejects, the workstation has stopped. */
    serve: () => Promise<void>;
    stop: () => Promise<void>;
  }>;

export type DesktopOptions = Readonly<{
  /** The data directory. */
  directory: string;
  /** Parent of the `desktop` folder with Electron's profile and the settings. Normally the data directory. */
  profileRoot: string;
  build: string;
  /** Directory of the built UI. */
  uiDir: string;
  preload: string;
  /** The built `scheme.ts`. */
  early: string;
  /** Directory of the generated icons. */
  icons: string;
  /** Starts with only the tray icon, as at login. */
  hidden: boolean;
  /** The paths from `--slicer`, which win over those in the settings. */
  slicers: readonly string[];
  /**
   * Starts the workstation. May be called again after a rejection or a call to `onFatal`.
   * @param startOver archive the existing data first and start without a shop
   * @param warnings returns what the app has to add to the workstation's health
   * @param slicers returns the paths of the slicers that a person has chosen
   * @param onUpgradeStep called while the data of an earlier release is converted
   */
  start: (
    onFatal: (cause: unknown) => void,
    startOver: boolean,
    warnings: () => readonly HealthWarning[],
    slicers: () => readonly string[],
    onUpgradeStep: (step: UpgradeStep) => void,
  ) => Promise<DesktopNode>;
  log: Logger;
  /** The file that `log` writes to. */
  logs: LogFile;
  /** Arguments for starting at login, in addition to `--hidden`. */
  loginArgs: readonly string[];
  /** Receives functions to quit the app and reload the UI files, once they are available. */
  onControls: (controls: Readonly<{ quit: () => void; reload: () => void }>) => void;
  /** Called once the workstation serves HTTP or has failed to start, and the window, unless hidden, shows that. */
  ready: () => void;
}>;

/** Describes a startup error in the given language. */
type ErrorFormatter = (translator: Translator) => ErrorDescription;

const NO_ERROR: ErrorDescription = { message: '', help: '' };

/** How long the HTTP servers wait for the window. Tablets and slicers must not depend on a page that fails to load. */
const USABLE_WAIT_MS = 3_000;

/** Deep links from macOS, which can arrive before the window exists. */
export type LinkInbox = { readonly early: string[]; open: (link: string) => void };

export async function openApp(
  options: DesktopOptions,
  quitState: QuitState,
  linkInbox: LinkInbox,
): Promise<void> {
  const { log, build, profileRoot } = options;
  const settings = await openSettings(join(profileRoot, 'desktop', 'settings.json'));
  const translatorStore = createTranslatorStore(settings, () => app.getPreferredSystemLanguages());
  const reportViolation = createViolationReporter(log);
  let assets = await listAssets(options.uiDir);
  /** The current startup error, if any. */
  let startupError: ErrorFormatter | null = null;
  let running: Promise<DesktopNode> | null = null;
  let windowSession: WindowSession | null = null;
  let detach: (() => void) | null = null;
  /** The workstation as the window's user may use it. Null while the window is locked. */
  const authorized = () => (windowSession?.state().identity ? windowSession.workstation() : null);
  const updates = createUpdateService({
    ...options,
    settings,
    translator: translatorStore.translator,
    window: () => appWindow.window,
    showSettings: () => goTo('#/settings/about'),
    node: {
      prepareRestart: async (restart) =>
        (await running?.then(
          (node) => node.prepareRestart(restart),
          () => false,
        )) ?? false,
      stop: () => stopNode(),
      start: () => {
        if (quitState.quitting) return;
        pendingRoute = '#/settings/about';
        start();
      },
    },
  });
  const chosenSlicers = () => [...slicerPathsIn(settings.get()), ...options.slicers];
  const services = createDesktopServices({
    ...options,
    updates,
    settings,
    translatorStore,
    workstation: authorized,
    chosenSlicers,
    promptForProgram: () => choosePath({ kind: 'program' }),
  });

  const dispatch = (id: PageActionId) => {
    appWindow.show();
    page?.dispatch(id);
  };
  const openLogs = () => {
    services.openLogs().catch((cause: unknown) => log.warn({ err: cause }, 'Could not open the log folder.'));
  };
  const menuBar = createMenuBar({
    translatorStore,
    setMenu: (shown) => {
      const menu = buildAppMenu({ platform: process.platform, ...shown, dispatch, openLogs });
      Menu.setApplicationMenu(Menu.buildFromTemplate(menu));
    },
  });
  secureSession(session.defaultSession, reportViolation);
  session.defaultSession.protocol.handle(
    SCHEME,
    createProtocolHandler(
      () => assets,
      () =>
        renderErrorPage(
          translatorStore.translator(),
          startupError?.(translatorStore.translator()) ?? NO_ERROR,
        ),
      () => authorized() ?? undefined,
    ),
  );

  let page: RendererConnection | null = null;
  /** Route to open once the UI is being served. */
  let pendingRoute: string | null = null;
  const openAppWindow = (hidden: boolean): AppWindow =>
    openWindow({
      preload: options.preload,
      stateFile: join(app.getPath('userData'), 'window.json'),
      hidden,
      translator: translatorStore.translator,
      reportViolation,
      log,
      onRecoveryAction: (action) => {
        if (action === 'quit') app.quit();
        // A compromised page could request an action that was not offered.
        else start(action === 'startOver' && startupError?.(ENGLISH).canStartOver === true);
      },
      printerPages: () =>
        [...(authorized()?.printers.statuses().values() ?? [])].flatMap(({ webUrl }) => webUrl ?? []),
      onGiveUp: () => fail(({ t }) => ({ message: t('desktop.error.window'), help: '' })),
      isQuitting: () => quitState.quitting,
      onSessionEnd: () => endSession(),
      onUnexpectedClose: () => {
        reportViolation('closed its window');
        // Stay in the tray, as if the user had closed the window.
        appWindow = openAppWindow(true);
        show();
      },
    });
  // A login item on macOS has no arguments.
  const isAtLogin = process.platform === 'darwin' && app.getLoginItemSettings().wasOpenedAtLogin;
  let appWindow = openAppWindow(options.hidden || isAtLogin);
  const isVisible = () => !appWindow.window.isDestroyed() && appWindow.window.isVisible();
  const choosePath = createPathChooser(
    (request) =>
      request.kind === 'save'
        ? appWindow.promptForSavePath(request.name)
        : appWindow.promptForOpenPath(request.kind),
    isVisible,
  );
  const save = createSaveAs({
    translator: translatorStore.translator,
    promptForPath: (defaultName) => appWindow.promptForSavePath(defaultName),
    isVisible,
    reportViolation,
    log,
  });
  let shown = Promise.resolve();
  /** Loads the error page, or loads the UI and connects it over IPC. */
  const show = () => {
    if (appWindow.window.isDestroyed()) return;
    page?.end();
    page = null;
    if (startupError !== null || running === null) {
      shown = appWindow.loadErrorPage();
      return;
    }
    page = connectRenderer(appWindow.window.webContents, {
      windowSession: running.then((node) => node.windowSession),
      build,
      save,
      choosePath,
      desktop: (params) =>
        services.handleRequest(params).finally(() => {
          if (params.type === 'startAtLogin') keepAwake.refresh();
        }),
      log,
      reportViolation,
      onFlood: () => {
        // Logged directly, because violation reports are rate-limited.
        log.error('The renderer exceeded its IPC limit; terminating it.');
        appWindow.killRenderer();
      },
    });
    if (pendingRoute !== null) page.navigate(pendingRoute);
    pendingRoute = null;
    shown = appWindow.loadUi();
  };
  const goTo = (route: string) => {
    if (page === null) pendingRoute = route;
    else page.navigate(route);
    appWindow.show();
  };
  const keepAwake = new KeepAwake({
    blocker: powerSaveBlocker,
    settings,
    startsAtLogin: services.startsAtLogin,
    onChange: () => indicators.setAwake(keepAwake.isAwake),
  });
  const indicators = createStatusIndicators({
    icons: options.icons,
    dispatch,
    show: () => appWindow.show(),
    quit: () => app.quit(),
    isFocused: () => !appWindow.window.isDestroyed() && appWindow.window.isFocused(),
    settings,
    translatorStore,
    log,
  });

  /** Keeps the menu, tray and notifications in line with the window's user. */
  const attach = (node: DesktopNode) => {
    const update = () => {
      const { identity } = node.windowSession.state();
      const allows = allowsFor(identity);
      // The tray and its warnings are the computer's, so for a submitter they work as if the window were locked.
      const signedIn = authorized();
      indicators.setWorkstation(signedIn?.submitter === null ? signedIn : node.workstation, allows);
      // A submitter's page has none of the menu's screens and forms.
      menuBar.setAllows(identity?.role === 'submitter' ? allowsFor(null) : allows);
      if (!allows('settings.manage') && !appWindow.window.isDestroyed())
        appWindow.window.webContents.closeDevTools();
    };
    windowSession = node.windowSession;
    const stops = [windowSession.watch(update), keepAwake.watch(node.workstation)];
    detach = () => {
      for (const stop of stops) stop();
    };
    update();
    menuBar.setWorkstation(node.workstation);
  };

  const fail = (formatError: ErrorFormatter) => {
    startupError = formatError;
    log.fatal(formatError(ENGLISH).message);
    if (quitState.quitting) return;
    detach?.();
    indicators.failed((translator) => formatError(translator).message);
    menuBar.setWorkstation(null);
    show();
    appWindow.show();
  };
  const failWith = (cause: unknown) => fail((translator) => describeStartupError(translator, cause));
  const showWait = (describe: ErrorFormatter) => {
    if (quitState.quitting) return;
    startupError = describe;
    show();
  };
  const showLockedFile = (cause: unknown) => showWait((translator) => describeLockedFile(translator, cause));
  const showUpgrade = (step: UpgradeStep) => showWait((translator) => describeUpgrade(translator, step));
  const start = (startOver = false) => {
    startupError = null;
    const starting = stopNode().then(() =>
      options.start(failWith, startOver, () => keepAwake.warnings, chosenSlicers, showUpgrade),
    );
    running = starting;
    indicators.starting();
    menuBar.setWorkstation(null);
    show();
    subscribe(longWaits.name, showLockedFile);
    void starting
      .finally(() => unsubscribe(longWaits.name, showLockedFile))
      .then(async (node) => {
        if (running !== starting) return;
        attach(node);
        if (startupError?.(ENGLISH).isWaiting) {
          startupError = null;
          show();
        }
        if (!appWindow.isEmpty()) await Promise.race([page?.usable, delay(USABLE_WAIT_MS)]);
        if (running === starting) await node.serve();
      })
      .catch(failWith)
      .then(() => shown)
      .then(options.ready);
  };
  /** Resolves once the workstation has fully stopped. */
  const stopNode = async () => {
    const stopping = running;
    running = null;
    detach?.();
    windowSession = null;
    detach = null;
    // A failed start leaves nothing to stop, and a fatal error has already been reported.
    await stopping?.then((node) => node.stop()).catch(() => undefined);
  };

  const links = handleDeepLinks({ argv: process.argv, show: goTo, log });
  for (const link of linkInbox.early) links.open(link);
  linkInbox.open = links.open;
  app.on('second-instance', (_event, argv) => {
    // A second instance started at login should not open the window.
    if (!links.handleArgv(argv) && !argv.includes(HIDDEN_FLAG)) appWindow.show();
  });
  app.on('activate', () => appWindow.show());
  const endSession = installQuitHandlers(quitState, {
    closeWindow: () => {
      // Chromium writes local storage (drafts, pending commands) lazily.
      session.defaultSession.flushStorageData();
      return appWindow.destroy();
    },
    stop: () => {
      indicators.close();
      return stopNode().then(options.logs.written);
    },
    log,
  });
  watchPowerEvents(powerMonitor, () => running, endSession);
  options.onControls({
    quit: () => app.quit(),
    reload: () => {
      void listAssets(options.uiDir).then((listed) => {
        assets = listed;
        if (startupError === null) appWindow.reload();
      });
    },
  });
  start();
}
