/** Detects errors, crashes and unexpected requests in UI pages. */
import type { BrowserContext, ConsoleMessage, Page } from 'playwright-core';

export type FaultListener = (description: string) => void;

export type PagePolicy = Readonly<{
  /** Whether a page may request this URL. */
  allowsUrl: (url: URL) => boolean;
  /** Console errors and warnings to ignore. */
  ignoredMessages?: RegExp;
  /** Whether the test crashed this page on purpose. */
  mayCrash?: (page: Page) => boolean;
}>;

/** Only the printer knows whether an outside print has a picture, so the page asks, and shows an icon if not. */
const isMissingPicture = (url: string, isNotFound: boolean) =>
  isNotFound && /\/api\/v2\/prints\/[^/]+\/thumbnail$/.test(url);

/** Without a GPU, Chromium warns that it draws WebGL in software, and that reading the frames back is slow. */
const SOFTWARE_RENDERING =
  /GL Driver Message \(OpenGL, Performance.*GPU stall due to ReadPixels|fallback to software WebGL/;

/** Reports the faults of all current and future pages. */
export function watchPages(
  context: BrowserContext,
  { allowsUrl, ignoredMessages, mayCrash }: PagePolicy,
  report: FaultListener,
): void {
  /** Chromium reports CSP violations as console errors. */
  const isUnexpected = (message: ConsoleMessage) =>
    ['error', 'warning'].includes(message.type()) &&
    ignoredMessages?.test(message.text()) !== true &&
    !SOFTWARE_RENDERING.test(message.text()) &&
    !isMissingPicture(message.location().url, message.text().includes('404'));

  context.on('request', (request) => {
    const url = new URL(request.url());
    if (url.protocol !== 'data:' && !allowsUrl(url)) report(`requested ${request.url()}`);
  });
  context.on('response', (response) => {
    const status = response.status();
    const url = response.url();
    if (status >= 400 && !isMissingPicture(url, status === 404)) report(`${status} for ${url}`);
  });
  context.on('weberror', (error) => report(`threw ${error.error().stack ?? error.error().message}`));
  context.on('console', (message) => {
    if (isUnexpected(message)) report(`console ${message.type()}: ${message.text()}`);
  });
  const pages = new WeakSet();
  const watchPage = (page: ReturnType<BrowserContext['pages']>[number]) => {
    if (pages.has(page)) return;
    pages.add(page);
    page.on('crash', () => mayCrash?.(page) !== true && report('the page crashed'));
    page.on('websocket', (socket) => {
      if (!allowsUrl(new URL(socket.url()))) report(`opened ${socket.url()}`);
    });
  };
  for (const page of context.pages()) watchPage(page);
  context.on('page', watchPage);
}
