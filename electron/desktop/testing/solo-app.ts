/** Starts single-workstation apps for tests and waits for their screens. */
import type { Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { goTo } from '#renderer/test/support/pages.ts';
import { RunningApp, runApp } from '../../test/support/app-process.ts';
import type { AppOptions } from '../../test/support/app-process.ts';
import { freePorts } from '../../test/support/free-ports.ts';
import { connectToPage } from './app-page.ts';
import { INSPECT_FLAG } from './main-process.ts';

export type SoloApp = Readonly<{ app: RunningApp; url: string }>;

/** Starts an app on free ports and resolves once its window is ready. It is killed when the test ends. */
export async function startSolo(data: string, env: AppOptions['env'] = {}): Promise<SoloApp> {
  const [http, peerPort] = await freePorts(2);
  const listenArgs = ['--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${peerPort}`];
  const args = ['--data', data, '--create', 'A', ...listenArgs];
  return { app: await startApp(args, env), url: `http://127.0.0.1:${http}` };
}

/** Like `startSolo`, but without a shop. */
export async function startUnjoinedApp(data: string, ...extraArgs: readonly string[]): Promise<RunningApp> {
  const [http, peerPort] = await freePorts(2);
  return startApp([
    '--data',
    data,
    '--http',
    `127.0.0.1:${http}`,
    '--link',
    `127.0.0.1:${peerPort}`,
    ...extraArgs,
  ]);
}

/** Like `startSolo`, but with custom arguments. */
export async function startApp(args: readonly string[], env: AppOptions['env'] = {}): Promise<RunningApp> {
  const app = runApp({ args: [INSPECT_FLAG, ...args], env });
  onTestFinished(async () => {
    await app.kill();
  });
  await app.ready();
  return app;
}

/** Pass the page instead of the app if a navigation may be in progress. */
type AppOrPage = RunningApp | Page;
const toPage = (target: AppOrPage) =>
  target instanceof RunningApp ? connectToPage(target) : Promise.resolve(target);

/** Waits until the UI shows the shop. */
export async function waitForShopUi(target: AppOrPage): Promise<Page> {
  const page = await toPage(target);
  await page.getByRole('heading', { level: 1, name: 'Today' }).waitFor();
  return page;
}

export async function showPrinters(target: AppOrPage): Promise<Page> {
  const page = await toPage(target);
  await goTo(page, 'Printers');
  return page;
}

/** Waits for the error page and resolves with the page and its error message. */
export async function waitForErrorPage(target: AppOrPage): Promise<Readonly<{ page: Page; reason: string }>> {
  const page = await toPage(target);
  await page.getByRole('heading', { level: 1, name: 'PrintRaft has stopped' }).waitFor();
  return { page, reason: await page.getByRole('alert').innerText() };
}

export const clickRecoveryAction = (page: Page, action: 'Try again' | 'Start over' | 'Quit') =>
  page.getByRole('link', { name: action, exact: true }).click();
