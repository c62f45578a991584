/** The app's single window. It hides instead of closing and remembers its bounds. */
import { BrowserWindow, nativeTheme, screen, shell } from 'electron';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Logger } from '../platform/logging/logger.ts';
import { promptForOpenPath, promptForSavePath } from './save-dialog.ts';
import { createCrashLimiter } from './crash-limiter.ts';
import { UI_URL } from './origin.ts';
import { secureContents, type ViolationReporter } from './security-policy.ts';
import { ERROR_PAGE_URL, parseRecoveryAction, type RecoveryAction } from './error-page.ts';
import { MIN_SIZE, initialBounds, readWindowState, createWindowStateWriter } from './window-state.ts';

export type WindowOptions = Readonly<{
  preload: string;
  /** File that stores the window bounds. */
  stateFile: string;
  /** Stays hidden and empty until it is shown, as when started at login. Windows announces a shutdown only to windows. */
  hidden: boolean;
  /** Returns the translator for native dialogs. */
  translator: () => Translator;
  reportViolation: ViolationReporter;
  log: Logger;
  /** Called when the user chooses an action on the error page. */
  onRecoveryAction: (action: RecoveryAction) => void;
  /** The printers' own web pages. Only these are opened, in the user's browser. */
  printerPages: () => readonly string[];
  /** Called when the renderer keeps crashing or failing to load. */
  onGiveUp: () => void;
  /** While quitting, the window closes instead of hiding. */
  isQuitting: () => boolean;
  /**
   * Called if the window is destroyed while the app keeps running. A script can close it without a `close`
   * event.
   */
  onUnexpectedClose: () => void;
  /** Called when Windows shuts down, restarts or signs out. It waits until the window is gone. */
  onSessionEnd: () => void;
}>;

export type AppWindow = Readonly<{
  window: BrowserWindow;
  show: () => void;
  /** Whether the window has yet to be shown for the first time, and so has no page. */
  isEmpty: () => boolean;
  /** Resolves once the page has loaded, or the load is superseded or left for when the window is shown. */
  loadUi: () => Promise<void>;
  loadErrorPage: () => Promise<void>;
  /** Unlike `loadUi`, stays on the current screen. */
  reload: () => void;
  /** Resolves with the chosen path, or null if cancelled. */
  promptForSavePath: (defaultName: string) => Promise<string | null>;
  promptForOpenPath: (kind: 'folder' | 'backup' | 'program') => Promise<string | null>;
  /** Kills a misbehaving renderer. The page is then reloaded. */
  killRenderer: () => void;
  /**
   * Destroys the window without consulting the page, which may be hung or block unloading. Resolves once the
   * bounds are saved.
   */
  destroy: () => Promise<void>;
}>;

const BACKGROUND = { dark: '#161514', light: '#f3f2ee' } as const;

/**
 * Timeouts for successive load attempts, in case the renderer or a request stalls at startup. Later attempts
 * get longer to allow for a slow machine.
 */
const LOAD_TIMEOUTS_MS = [12_000, 12_000, 24_000, 48_000] as const;

/**
 * Grace period after `unresponsive`, which Chromium emits about 15 s after a click and sometimes spuriously
 * on wake.
 */
const HANG_GRACE_MS = 5_000;

/** How long a loaded page has to paint before its window is shown anyway. */
const PAINT_GRACE_MS = 1_000;

const SAVE_DEBOUNCE_MS = 300;

/** Creates the window without loading a page. */
export function openWindow(options: WindowOptions): AppWindow {
  const saved = readWindowState(options.stateFile);
  const window = new BrowserWindow({
    ...initialBounds(
      saved,
      screen.getAllDisplays().map(({ workArea }) => workArea),
    ),
    minWidth: MIN_SIZE.width,
    minHeight: MIN_SIZE.height,
    title: 'PrintRaft',
    show: false,
    autoHideMenuBar: true,
    // Shown until the page has painted.
    backgroundColor: nativeTheme.shouldUseDarkColors ? BACKGROUND.dark : BACKGROUND.light,
    webPreferences: {
      preload: options.preload,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webSecurity: true,
      webviewTag: false,
      spellcheck: false,
      // The UI has its own dialogs; a script could use native ones to block the page.
      disableDialogs: true,
    },
  });
  let isEmpty = options.hidden;
  // Maximising also shows the window.
  if (saved?.maximized === true && !isEmpty) window.maximize();

  let targetUrl = UI_URL;
  let consecutiveTimeouts = 0;
  const load = async (url: string) => {
    if (window.isDestroyed()) return;
    targetUrl = url;
    if (isEmpty) return;
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<true>((resolve) => {
      timer = setTimeout(() => resolve(true), LOAD_TIMEOUTS_MS[consecutiveTimeouts] ?? LOAD_TIMEOUTS_MS[0]);
    });
    // Rejects if a newer load supersedes it or the renderer exits, which is handled below.
    const timedOut = await Promise.race([window.loadURL(url).catch(() => false), timeout]);
    clearTimeout(timer);
    consecutiveTimeouts = timedOut === true ? consecutiveTimeouts + 1 : 0;
    if (timedOut !== true || targetUrl !== url || window.isDestroyed()) return;
    if (consecutiveTimeouts >= LOAD_TIMEOUTS_MS.length && url !== ERROR_PAGE_URL) {
      consecutiveTimeouts = 0;
      options.onGiveUp();
      return;
    }
    options.log.warn('The renderer failed to load; reloading.');
    const loaded = new Promise<void>((resolve) => webContents.once('did-finish-load', () => resolve()));
    // Killing the renderer, if there is one, triggers a reload.
    if (webContents.getOSProcessId() !== 0) webContents.forcefullyCrashRenderer();
    else void load(url);
    await loaded;
  };
  const show = () => {
    if (window.isDestroyed()) return;
    if (isEmpty) {
      isEmpty = false;
      if (saved?.maximized === true) window.maximize();
      void load(targetUrl);
    }
    if (window.isMinimized()) window.restore();
    window.show();
    window.focus();
  };

  const { webContents } = window;
  secureContents(
    webContents,
    options.reportViolation,
    (url) => {
      const action = targetUrl === ERROR_PAGE_URL ? parseRecoveryAction(url) : null;
      if (action !== null) options.onRecoveryAction(action);
      return action !== null;
    },
    (url) => {
      // A compromised page must not be able to send data anywhere else.
      const page = options.printerPages().find((address) => URL.parse(address)?.href === url);
      if (page !== undefined)
        shell
          .openExternal(page)
          .catch((err: unknown) => options.log.warn({ err }, 'Could not open a browser.'));
      return page !== undefined;
    },
  );
  // Some navigations (about:blank) cannot be prevented, so revert them.
  webContents.on('did-navigate', (_event, url) => {
    // The fragment holds the UI route.
    if (url.split('#')[0] === UI_URL || url === ERROR_PAGE_URL) return;
    options.reportViolation(`went to ${url.slice(0, 200)}`);
    void load(targetUrl);
  });
  // On Wayland, a hidden window may never paint, and so never be ready to show.
  let showTimer: NodeJS.Timeout | undefined;
  let isDueToShow = !options.hidden;
  const showFirst = () => {
    if (isDueToShow) show();
    isDueToShow = false;
  };
  window.once('ready-to-show', showFirst);
  webContents.once('did-finish-load', () => (showTimer = setTimeout(showFirst, PAINT_GRACE_MS)));

  const shouldReload = createCrashLimiter(() => performance.now());
  webContents.on('render-process-gone', (_event, { reason }) => {
    if (reason === 'clean-exit' || options.isQuitting()) return;
    options.log.error(`The renderer process exited (${reason}).`);
    if (shouldReload()) void load(targetUrl);
    // The error page has no script, so whatever crashes it would do so again.
    else if (targetUrl !== ERROR_PAGE_URL) options.onGiveUp();
  });

  let hangTimer: NodeJS.Timeout | undefined;
  const clearHangTimer = () => clearTimeout(hangTimer);
  webContents.on('unresponsive', () => {
    clearHangTimer();
    hangTimer = setTimeout(() => {
      options.log.warn('The renderer is not responding; reloading.');
      webContents.forcefullyCrashRenderer();
    }, HANG_GRACE_MS);
  });
  webContents
    .on('responsive', clearHangTimer)
    .on('render-process-gone', clearHangTimer)
    .on('destroyed', clearHangTimer);

  const writeState = createWindowStateWriter(options.stateFile);
  const isMaximized = () => (isEmpty ? saved?.maximized === true : window.isMaximized());
  const saveBounds = () => writeState({ bounds: window.getNormalBounds(), maximized: isMaximized() });
  // Save after every move instead of only on close, to survive a power failure.
  let saveTimer: NodeJS.Timeout | undefined;
  const scheduleSave = () => {
    clearTimeout(saveTimer);
    saveTimer = setTimeout(() => void saveBounds(), SAVE_DEBOUNCE_MS);
  };
  window.on('move', scheduleSave);
  window.on('resize', scheduleSave);
  window.on('close', (event) => {
    void saveBounds();
    if (options.isQuitting()) return;
    event.preventDefault();
    // `ready-to-show` may already be queued.
    isDueToShow = false;
    window.hide();
  });
  window.on('query-session-end', (event) => {
    event.preventDefault();
    // Windows waits only for a program that has a visible window ("Shutdown Changes for Windows Vista").
    window.showInactive();
    options.onSessionEnd();
  });
  // A forced shutdown does not ask first.
  window.on('session-end', options.onSessionEnd);
  window.on('closed', () => {
    clearTimeout(saveTimer);
    clearTimeout(showTimer);
    if (!options.isQuitting()) options.onUnexpectedClose();
  });
  return {
    window,
    show,
    isEmpty: () => isEmpty,
    loadUi: () => load(UI_URL),
    loadErrorPage: () => load(ERROR_PAGE_URL),
    reload() {
      if (!window.isDestroyed() && !isEmpty) webContents.reload();
    },
    promptForSavePath: (defaultName) => promptForSavePath(options.translator(), window, defaultName),
    promptForOpenPath: (kind) => promptForOpenPath(window, kind),
    killRenderer: () => webContents.forcefullyCrashRenderer(),
    async destroy() {
      if (window.isDestroyed()) return;
      const boundsSaved = saveBounds();
      window.destroy();
      await boundsSaved;
    },
  };
}
