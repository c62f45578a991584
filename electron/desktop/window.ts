/** The app's single window. It hides instead of closing and remembers its bounds. */
import { BrowserWindow, nativeTheme, screen } from 'electron';
import type { Words } from '../../shared/words/words.ts';
import type { Logger } from '../logging/logger.ts';
import { askForPlace } from './ask-for-place.ts';
import { createCrashes } from './crashes.ts';
import { CONSOLE_URL } from './origin.ts';
import { secureContents } from './policy.ts';
import type { Breach } from './policy.ts';
import { TROUBLE_URL, wayOut } from './trouble.ts';
import type { WayOut } from './trouble.ts';
import { MIN_SIZE, placeFor, readWindowState, windowStateWriter } from './window-state.ts';

export type WindowOptions = Readonly<{
  preload: string;
  /** File that stores the window bounds. */
  stateFile: string;
  /** Stays hidden until requested, as when started at login. */
  hidden: boolean;
  /** Returns the translator for native dialogs. */
  words: () => Words;
  breach: Breach;
  log: Logger;
  /** Called when the user chooses an action on the error page. */
  chose: (way: WayOut) => void;
  /** Called when the renderer keeps crashing or failing to load. */
  gaveUp: () => void;
  /** While quitting, the window closes instead of hiding. */
  isQuitting: () => boolean;
  /**
   * Called if the window is destroyed while the app keeps running. A script can close it without a `close`
   * event.
   */
  lost: () => void;
}>;

export type AppWindow = Readonly<{
  window: BrowserWindow;
  show: () => void;
  /** Resolves once the page has loaded or the load is superseded. */
  showConsole: () => Promise<void>;
  showTrouble: () => Promise<void>;
  /** Resolves with the chosen path, or null if cancelled. */
  askForPlace: (usualName: string) => Promise<string | null>;
  /** Kills a misbehaving renderer. The page is then reloaded. */
  punish: () => void;
  /**
   * Destroys the window without consulting the page, which may be hung or block unloading. Resolves once the
   * bounds are saved.
   */
  end: () => Promise<void>;
}>;

const PAGE = { dark: '#161514', light: '#f3f2ee' } as const;

/**
 * Timeouts for successive load attempts, in case the renderer or a request stalls at startup. Later attempts
 * get longer to allow for a slow machine.
 */
const LOAD_MS = [12_000, 12_000, 24_000, 48_000] as const;

/**
 * Grace period after `unresponsive`, which Chromium emits about 15 s after a click and sometimes spuriously
 * on wake.
 */
const HUNG_MS = 5_000;

const REST_MS = 300;

/** Creates the window without loading a page. */
export function openWindow(options: WindowOptions): AppWindow {
  const kept = readWindowState(options.stateFile);
  const window = new BrowserWindow({
    ...placeFor(
      kept,
      screen.getAllDisplays().map(({ workArea }) => workArea),
    ),
    minWidth: MIN_SIZE.width,
    minHeight: MIN_SIZE.height,
    title: 'PrintRaft',
    show: false,
    autoHideMenuBar: true,
    // Shown until the page has painted.
    backgroundColor: nativeTheme.shouldUseDarkColors ? PAGE.dark : PAGE.light,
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
  if (kept?.maximized === true) window.maximize();

  let wanted = CONSOLE_URL;
  let stuckInARow = 0;
  const load = async (url: string) => {
    if (window.isDestroyed()) return;
    wanted = url;
    let late: NodeJS.Timeout | undefined;
    const stuck = new Promise<true>((resolve) => {
      late = setTimeout(() => resolve(true), LOAD_MS[stuckInARow] ?? LOAD_MS[0]);
    });
    // Rejects if a newer load supersedes it or the renderer exits, which is handled below.
    const isStuck = await Promise.race([window.loadURL(url).catch(() => false), stuck]);
    clearTimeout(late);
    stuckInARow = isStuck === true ? stuckInARow + 1 : 0;
    if (isStuck !== true || wanted !== url || window.isDestroyed()) return;
    if (stuckInARow >= LOAD_MS.length && url !== TROUBLE_URL) {
      stuckInARow = 0;
      options.gaveUp();
      return;
    }
    options.log.warn('The renderer failed to load; reloading.');
    const there = new Promise<void>((resolve) => webContents.once('did-finish-load', () => resolve()));
    // Killing the renderer, if there is one, triggers a reload.
    if (webContents.getOSProcessId() !== 0) webContents.forcefullyCrashRenderer();
    else void load(url);
    await there;
  };
  const show = () => {
    if (window.isDestroyed()) return;
    if (window.isMinimized()) window.restore();
    window.show();
    window.focus();
  };

  const { webContents } = window;
  secureContents(webContents, options.breach, (url) => {
    const way = wanted === TROUBLE_URL ? wayOut(url) : null;
    if (way !== null) options.chose(way);
    return way !== null;
  });
  // Some navigations (about:blank) cannot be prevented, so revert them.
  webContents.on('did-navigate', (_event, url) => {
    // The fragment holds the UI route.
    if (url.split('#')[0] === CONSOLE_URL || url === TROUBLE_URL) return;
    options.breach(`went to ${url.slice(0, 200)}`);
    void load(wanted);
  });
  if (!options.hidden) window.once('ready-to-show', show);

  const isWorthAnotherTry = createCrashes(() => performance.now());
  webContents.on('render-process-gone', (_event, { reason }) => {
    if (reason === 'clean-exit' || options.isQuitting()) return;
    options.log.error(`The renderer process exited (${reason}).`);
    if (isWorthAnotherTry()) void load(wanted);
    // The error page has no script, so whatever crashes it would do so again.
    else if (wanted !== TROUBLE_URL) options.gaveUp();
  });

  let hung: NodeJS.Timeout | undefined;
  const isNotHung = () => clearTimeout(hung);
  webContents.on('unresponsive', () => {
    isNotHung();
    hung = setTimeout(() => {
      options.log.warn('The renderer is not responding; reloading.');
      webContents.forcefullyCrashRenderer();
    }, HUNG_MS);
  });
  webContents.on('responsive', isNotHung).on('render-process-gone', isNotHung).on('destroyed', isNotHung);

  const writeState = windowStateWriter(options.stateFile);
  const keepPlace = () => writeState({ bounds: window.getNormalBounds(), maximized: window.isMaximized() });
  // Save after every move instead of only on close, to survive a power failure.
  let resting: NodeJS.Timeout | undefined;
  const moved = () => {
    clearTimeout(resting);
    resting = setTimeout(() => void keepPlace(), REST_MS);
  };
  window.on('move', moved);
  window.on('resize', moved);
  window.on('close', (event) => {
    void keepPlace();
    if (options.isQuitting()) return;
    event.preventDefault();
    // `ready-to-show` may already be queued.
    window.off('ready-to-show', show);
    window.hide();
  });
  window.on('closed', () => {
    clearTimeout(resting);
    if (!options.isQuitting()) options.lost();
  });
  return {
    window,
    show,
    showConsole: () => load(CONSOLE_URL),
    showTrouble: () => load(TROUBLE_URL),
    askForPlace: (usualName) => askForPlace(options.words(), window, usualName),
    punish: () => webContents.forcefullyCrashRenderer(),
    async end() {
      if (window.isDestroyed()) return;
      const placeKept = keepPlace();
      window.destroy();
      await placeKept;
    },
  };
}
