/**
 * Opens a workstation's UI and collects page errors. E2e tests use only this interface, so they run both in a
 * browser and in the desktop app.
 */
import type { BrowserContextOptions, Page, ViewportSize } from 'playwright-core';

export type OpenOptions = Pick<BrowserContextOptions, 'colorScheme' | 'locale'>;

export type UiDriver = Readonly<{
  /**
   * Opens the workstation's first screen with no drafts and waits for `heading` (default: Printers). The
   * desktop app has one window, so it always returns the same page.
   */
  open: (number: number, options?: OpenOptions, heading?: string) => Promise<Page>;
  /** Sets the viewport, in CSS pixels, until the next `open`. */
  resize: (page: Page, size: ViewportSize) => Promise<void>;
  /** Crashes the page and resolves with its replacement. */
  crash: (number: number, page: Page) => Promise<Page>;
  /**
   * Simulates closing and reopening the window. Returns a new tab, or the app's current window (the test may
   * have restarted the app).
   */
  reopen: (number: number, page: Page) => Promise<Page>;
  /** Returns and clears the errors, CSP violations and third-party requests seen since the last call. */
  takeFaults: () => readonly string[];
  closePages: () => Promise<void>;
  close: () => Promise<void>;
}>;

/** Where the UI runs: in a browser over a WebSocket, or in the desktop app over IPC. */
type UiHost = 'browser' | 'desktop';

declare module 'vitest' {
  interface ProvidedContext {
    /** Provided by the Vitest project. */
    host: UiHost;
  }
}

/** Timeout of one UI step. It only detects hangs, and CI runs other suites at the same time. */
export const UI_TIMEOUT_MS = 45_000;
