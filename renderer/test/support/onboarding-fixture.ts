/**
 * The onboarding fixture: workstations on loopback without discovery, and their UIs. As with `setupE2e`, the
 * Vitest project selects a browser or desktop apps.
 */
import { afterAll, beforeAll, expect, inject, onTestFinished } from 'vitest';
import type { Page } from 'playwright-core';
import { RunningApp, runApp } from '#electron/test/support/app-process.ts';
import { freePorts } from '#electron/test/support/free-ports.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { runEntry } from '#electron/test/support/run-entry.ts';
import type { RunningProcess } from '#electron/test/support/running-process.ts';
import { createDesktopDriver } from './desktop-driver.ts';
import { createBrowserDriver } from './browser-driver.ts';
import type { UiDriver } from './ui-driver.ts';
import { INSPECT_FLAG } from '#electron/desktop/testing/main-process.ts';

/** A page, with its workstation's number and peer address. */
export type WorkstationPage = Page & Readonly<{ number: number; peerAddress: string }>;

export type OnboardingFixture = Readonly<{
  ui: () => UiDriver;
  /** Starts an unjoined workstation for the current test and opens its UI. */
  joiner: (name?: string) => Promise<WorkstationPage>;
  /** Starts a workstation that creates the shop Northside, and opens its UI. */
  member: () => Promise<WorkstationPage>;
  processOf: (page: WorkstationPage) => RunningProcess;
  /** Starts a killed workstation again. */
  restart: (page: WorkstationPage) => Promise<void>;
  /**
   * Closes the window and reopens it. The desktop app is restarted, because closing its window only hides it.
   */
  closeAndReopen: (number: number, page: Page) => Promise<Page>;
}>;

type Workstation = Readonly<{ url: string; args: readonly string[] }> & { process: RunningProcess };

/** Call once per test file. */
export function setupOnboarding(): OnboardingFixture {
  const isDesktop = inject('host') === 'desktop';
  const workstations: Workstation[] = [];
  const getWorkstation = (number: number): Workstation => {
    const workstation = workstations[number];
    if (!workstation) throw new Error(`there is no computer ${number}`);
    return workstation;
  };
  const appOf = (number: number): RunningApp => {
    const { process } = getWorkstation(number);
    if (!(process instanceof RunningApp)) throw new Error(`workstation ${number} has no window`);
    return process;
  };
  let ui: UiDriver;
  beforeAll(async () => {
    ui = isDesktop
      ? createDesktopDriver(appOf)
      : await createBrowserDriver((number) => getWorkstation(number).url);
  });
  afterAll(() => ui.close());

  const run = (args: readonly string[]) =>
    isDesktop ? runApp({ args: [INSPECT_FLAG, ...args] }) : runEntry('headless', { args });
  const waitUntilReady = (process: RunningProcess) =>
    process instanceof RunningApp ? process.ready() : process.waitForOutput(/ · http:\/\//);

  /** @param heading the heading of the first screen */
  const launch = async (heading: string, ...flags: readonly string[]): Promise<WorkstationPage> => {
    const [http = 0, port = 0] = await freePorts(2);
    const peerAddress = `127.0.0.1:${port}`;
    const args = [
      '--data',
      await createTempDir(),
      '--http',
      `127.0.0.1:${http}`,
      '--link',
      peerAddress,
      ...flags,
    ];
    const workstation: Workstation = { url: `http://127.0.0.1:${http}`, args, process: run(args) };
    const number = workstations.push(workstation) - 1;
    onTestFinished(async () => {
      await ui.closePages();
      const faults = ui.takeFaults();
      await workstation.process.kill();
      expect(faults).toEqual([]);
    });
    await waitUntilReady(workstation.process);
    return Object.assign(await ui.open(number, {}, heading), { number, peerAddress });
  };
  const restart = async ({ number }: Pick<WorkstationPage, 'number'>) => {
    const workstation = getWorkstation(number);
    workstation.process = run(workstation.args);
    await waitUntilReady(workstation.process);
  };
  return {
    ui: () => ui,
    processOf: ({ number }) => getWorkstation(number).process,
    restart,
    joiner: (name = 'CNC-PC') => launch('Welcome to PrintRaft', '--name', name),
    member: () => launch('Printers', '--create', 'Northside', '--name', 'Office'),
    async closeAndReopen(number, page) {
      if (isDesktop) {
        await getWorkstation(number).process.kill('SIGTERM');
        await restart({ number });
      }
      return ui.reopen(number, page);
    },
  };
}
