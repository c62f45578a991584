/** The onboarding fixture: workstations on loopback without discovery, and their UIs in a browser. */
import { afterAll, beforeAll, expect, onTestFinished } from 'vitest';
import type { Page } from 'playwright-core';
import { freePorts } from '#electron/test/support/free-ports.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { runEntry } from '#electron/test/support/run-entry.ts';
import type { RunningProcess } from '#electron/test/support/running-process.ts';
import { createBrowserDriver, type BrowserDriver } from './browser-driver.ts';

/** A page, with its workstation's number and peer address. */
export type WorkstationPage = Page & Readonly<{ number: number; peerAddress: string }>;

export type OnboardingFixture = Readonly<{
  ui: () => BrowserDriver;
  /** Starts an unjoined workstation for the current test and opens its UI. */
  joiner: (name?: string) => Promise<WorkstationPage>;
  /** Starts a workstation that creates the shop Northside, and opens its UI. */
  member: () => Promise<WorkstationPage>;
  processOf: (page: WorkstationPage) => RunningProcess;
  /** Starts a killed workstation again. */
  restart: (page: WorkstationPage) => Promise<void>;
}>;

type Workstation = Readonly<{ url: string; args: readonly string[] }> & { process: RunningProcess };

/** Call once per test file. */
export function setupOnboarding(): OnboardingFixture {
  const workstations: Workstation[] = [];
  const getWorkstation = (number: number): Workstation => {
    const workstation = workstations[number];
    if (!workstation) throw new Error(`there is no computer ${number}`);
    return workstation;
  };
  let ui: BrowserDriver;
  beforeAll(async () => {
    ui = await createBrowserDriver((number) => getWorkstation(number).url);
  });
  afterAll(() => ui.close());

  const run = (args: readonly string[]) => runEntry('headless', { args });
  const waitUntilReady = (process: RunningProcess) => process.waitForOutput(/ · http:\/\//);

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
  };
}
