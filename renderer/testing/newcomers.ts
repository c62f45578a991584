/**
 * The onboarding fixture: workstations on loopback without discovery, and their UIs. As with `setupE2e`, the
 * Vitest project selects a browser or desktop apps.
 */
import { afterAll, beforeAll, expect, inject, onTestFinished } from 'vitest';
import type { Page } from 'playwright-core';
import { RunningApp, runApp } from '../../electron/testing/app-process.ts';
import { freePorts } from '../../electron/testing/free-ports.ts';
import { emptyPlace } from '../../electron/testing/place.ts';
import { runEntry } from '../../electron/testing/run-entry.ts';
import type { RunningProcess } from '../../electron/testing/running-process.ts';
import { openAppConsoles } from './app-consoles.ts';
import { openBrowserConsoles } from './browser-consoles.ts';
import type { Consoles } from './consoles.ts';

/** A page, with its workstation's number and peer address. */
export type Opened = Page & Readonly<{ number: number; link: string }>;

export type Newcomers = Readonly<{
  consoles: () => Consoles;
  /** Starts an unjoined workstation for the current test and opens its UI. */
  newcomer: () => Promise<Opened>;
  /** Starts a workstation that creates the shop Northside, and opens its UI. */
  member: () => Promise<Opened>;
  /**
   * Closes the window and reopens it. The desktop app is restarted, because closing its window only hides it.
   */
  closeAndOpen: (number: number, page: Page) => Promise<Page>;
}>;

type Workstation = Readonly<{ url: string; args: readonly string[] }> & { process: RunningProcess };

/** Call once per test file. */
export function startNewcomers(): Newcomers {
  const isDesktop = inject('world') === 'desktop';
  const workstations: Workstation[] = [];
  const at = (number: number): Workstation => {
    const workstation = workstations[number];
    if (!workstation) throw new Error(`there is no workstation ${number}`);
    return workstation;
  };
  const appOf = (number: number): RunningApp => {
    const { process } = at(number);
    if (!(process instanceof RunningApp)) throw new Error(`workstation ${number} has no window`);
    return process;
  };
  let consoles: Consoles;
  beforeAll(async () => {
    consoles = isDesktop ? openAppConsoles(appOf) : await openBrowserConsoles((number) => at(number).url);
  });
  afterAll(() => consoles.close());

  const run = (args: readonly string[]) => (isDesktop ? runApp({ args }) : runEntry('headless', { args }));
  const started = (process: RunningProcess) =>
    process instanceof RunningApp ? process.ready() : process.said(/ · http:\/\//);

  /** @param heading the heading of the first screen */
  const opened = async (heading: string, ...flags: readonly string[]): Promise<Opened> => {
    const [http = 0, port = 0] = await freePorts(2);
    const link = `127.0.0.1:${port}`;
    const args = ['--data', await emptyPlace(), '--http', `127.0.0.1:${http}`, '--link', link, ...flags];
    const workstation: Workstation = { url: `http://127.0.0.1:${http}`, args, process: run(args) };
    const number = workstations.push(workstation) - 1;
    onTestFinished(async () => {
      await consoles.closePages();
      const faults = consoles.takeFaults();
      await workstation.process.kill();
      expect(faults).toEqual([]);
    });
    await started(workstation.process);
    return Object.assign(await consoles.open(number, {}, heading), { number, link });
  };
  return {
    consoles: () => consoles,
    newcomer: () => opened('Join your shop', '--name', 'CNC-PC'),
    member: () => opened('Printers', '--found', 'Northside', '--name', 'Office'),
    async closeAndOpen(number, page) {
      if (isDesktop) {
        const workstation = at(number);
        await workstation.process.kill('SIGTERM');
        workstation.process = run(workstation.args);
        await started(workstation.process);
      }
      return consoles.reopen(number, page);
    },
  };
}
