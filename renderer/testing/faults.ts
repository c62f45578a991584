/** Detects errors, crashes and unexpected requests in UI pages. */
import type { BrowserContext, ConsoleMessage, Page } from 'playwright-core';

export type Fault = (what: string) => void;

export type Expected = Readonly<{
  /** Whether a page may request this URL. */
  mayAsk: (url: URL) => boolean;
  /** Console errors and warnings to ignore. */
  mayComplain?: RegExp;
  /** Whether the test crashed this page on purpose. */
  mayCrash?: (page: Page) => boolean;
}>;

/** Reports the faults of all current and future pages. */
export function watchPages(
  context: BrowserContext,
  { mayAsk, mayComplain, mayCrash }: Expected,
  fault: Fault,
): void {
  /** Chromium reports CSP violations as console errors. */
  const isComplaint = (message: ConsoleMessage) =>
    ['error', 'warning'].includes(message.type()) && mayComplain?.test(message.text()) !== true;

  context.on('request', (request) => {
    const url = new URL(request.url());
    if (url.protocol !== 'data:' && !mayAsk(url)) fault(`requested ${request.url()}`);
  });
  context.on('response', (response) => {
    if (response.status() >= 400) fault(`${response.status()} for ${response.url()}`);
  });
  context.on('weberror', (error) => fault(`threw ${error.error().stack ?? error.error().message}`));
  context.on('console', (message) => {
    if (isComplaint(message)) fault(`console ${message.type()}: ${message.text()}`);
  });
  const pages = new WeakSet();
  const watchPage = (page: ReturnType<BrowserContext['pages']>[number]) => {
    if (pages.has(page)) return;
    pages.add(page);
    page.on('crash', () => mayCrash?.(page) !== true && fault('the page crashed'));
    page.on('websocket', (socket) => {
      if (!mayAsk(new URL(socket.url()))) fault(`opened ${socket.url()}`);
    });
  };
  for (const page of context.pages()) watchPage(page);
  context.on('page', watchPage);
}
