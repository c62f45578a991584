/** Runs `npm run demo` as real processes, with its own directory and ports. */
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { callApi } from '../../cli/demo/demo-api.ts';
import { readStatuses } from '../../cli/demo/demo-printers.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import type { RunningEntry } from '../support/run-entry.ts';
import { until } from '../support/until.ts';
import { demo, READY, READY_MS } from '../support/demo.ts';

async function count(url: string, list: string): Promise<number | null> {
  try {
    const body: unknown = await (await fetch(`${url}/api/v1/${list}`)).json();
    return Array.isArray(body) ? body.length : null;
  } catch {
    return null;
  }
}

async function expectSeeded(url: string, cwd: string): Promise<void> {
  for (const [list, length] of Object.entries({ printers: 11, jobs: 84, filaments: 43 }))
    expect(await until(`the ${list}`, () => count(url, list)), list).toBe(length);
  expect(existsSync(join(cwd, '.demo', 'filling'))).toBe(false);
}

async function fatalMessage(entry: RunningEntry): Promise<string> {
  expect((await entry.ended).code).toBe(1);
  expect(entry.stderr).toMatch(/^printraft: [^\n]+\.\n$/);
  return entry.stderr.slice('printraft: '.length, -1);
}

// Seeding takes most of the time, so one shop goes through every kind of restart.
it('resumes interrupted seeding, survives a killed workstation, and restarts unless data is missing', async () => {
  const { run, url, pid, cwd } = await demo();
  const interrupted = run();
  const progress = async () => Number(await readFile(join(cwd, '.demo', 'filling'), 'utf8').catch(() => '0'));
  await until('some of the records', async () => (await progress()) > 30, READY_MS);
  await interrupted.kill('SIGTERM');
  expect(existsSync(join(cwd, '.demo', 'filling'))).toBe(true);

  const first = run();
  await first.waitForOutput(READY, READY_MS);
  for (const number of [1, 2, 3]) {
    expect(first.stdout).toContain(url(number));
    await expectSeeded(url(number), cwd);
  }

  const running = run();
  expect(await fatalMessage(running)).toBe(
    `Workstation 1 is still running (process ${await pid(1)}). Stop it first, or use --only N to restart a stopped workstation.`,
  );
  expect(await fatalMessage(run('--fresh'))).toMatch(/^Workstation 1 is still running /);
  expect(await fatalMessage(run('--only', '2'))).toMatch(/^Workstation 2 is still running /);

  process.kill(await pid(2), 'SIGKILL');
  await first.waitForOutput(/Workstation 2 exited \(SIGKILL\)/);
  await addPrinterWithRetry(url(1), 'New-1');
  expect(first.isRunning).toBe(true);
  expect(await count(url(2), 'printers')).toBeNull();

  const only = run('--only', '2');
  await only.waitForOutput(READY, READY_MS);
  await until('workstation 2 to catch up', async () => (await count(url(2), 'printers')) === 12);
  expect(await only.kill('SIGINT')).toEqual({ code: 0, signal: null });
  expect(await until('the other nodes to stay available', () => count(url(3), 'printers'))).toBe(12);

  expect(await first.kill('SIGINT')).toEqual({ code: 0, signal: null });
  for (const number of [1, 2, 3]) await expect(pid(number)).rejects.toThrow(/ENOENT/);

  const again = run();
  await again.waitForOutput(READY, READY_MS);
  expect(await until('the printers', () => count(url(1), 'printers'))).toBe(12);
  const idle = async () => (await readStatuses({ url: url(1) })).filter(({ state }) => state === 'idle');
  await until('the simulated printers to reconnect', async () => (await idle()).length === 10);
  await again.kill('SIGTERM');

  const fresh = run('--fresh', '--empty');
  await fresh.waitForOutput(READY, READY_MS);
  expect(await until('an empty list', () => count(url(1), 'printers'))).toBe(0);
  await fresh.kill('SIGINT');

  const gone = join(cwd, '.demo', '3');
  await rm(gone, { recursive: true });
  const message = `The data for workstation 3 is missing from ${gone}. Use --fresh to create a new demo shop.`;
  expect(await fatalMessage(run('--only', '3'))).toBe(message);
  expect(await fatalMessage(run())).toBe(message);
});

it('opens a farm whose printers are in trouble', async () => {
  const { run, url } = await demo();
  const farm = run('--farm', '--workstations', '1');
  await farm.waitForOutput(READY, READY_MS);
  expect(farm.stdout).not.toContain('Could not');
  const target = { url: url(1) };
  const states = async () => (await readStatuses(target)).map(({ state }) => state);
  expect((await states()).filter((state) => state === 'printing')).toHaveLength(28);
  expect(await states()).toEqual(expect.arrayContaining(['paused', 'error', 'offline', 'idle']));
  await run('--printer', 'MK4S-06', 'network-on').ended;
  await expect
    .poll(() => callApi(target, 'GET', 'printers/MK4S-06/status'), { timeout: 60_000 })
    .toMatchObject({ state: 'printing' });
  expect(await farm.kill('SIGINT')).toEqual({ code: 0, signal: null });
});

it('finishes the print of a dropped file after its owner is killed', async () => {
  const { run, url, cwd } = await demo();
  const running = run('--print-seconds', '10');
  await running.waitForOutput(READY, READY_MS);
  await expectSeeded(url(1), cwd);
  let target = { url: url(1) };
  const get = (path: string) => callApi(target, 'GET', path);
  const post = (path: string, body: object = {}) =>
    callApi(target, 'POST', path, body) as Promise<{ id: string }>;
  const eventually = (path: string) => expect.poll(() => get(path), { timeout: 60_000 });
  const printing = async () =>
    (await readStatuses(target))
      .filter(({ state, stale, simulated }) => state === 'printing' && simulated && !stale)
      .map(({ printer }) => printer)
      .sort();
  const OPENING_PRINTS = ['K1-Max', 'MK4S-1', 'MK4S-2', 'P1S-1'];
  await expect.poll(printing).toEqual(OPENING_PRINTS);
  expect(await get('prints?hasJob=false&outcome=cancelled')).toMatchObject({
    items: [{ name: 'fan_duct_v3.gcode' }],
  });
  expect(await get('reports')).toMatchObject({ total: { unknownAmounts: 0 } });
  expect(await get('printers/K1-Max')).toMatchObject({ autoDispatch: true });

  expect(await fatalMessage(run('--printer', 'X1C-1', 'runout'))).toMatch(/^X1C-1 is not a simulated /);
  await run('--printer', 'P1S-1', 'runout').ended;
  await eventually('printers/P1S-1/status').toMatchObject({ state: 'paused', faults: [{ kind: 'runout' }] });
  // It loads the filament that the shop's records gave it.
  await run('--printer', 'P1S-1', 'load').waitForOutput(/PETG #77c4c9/);
  await run('--printer', 'P1S-1', 'panel-resume').ended;

  const { remainingMg } = (await get('spools/S-0013')) as { remainingMg: number };
  const content = await readFile(new URL('../../cli/demo/samples/sensor-case.gcode', import.meta.url));
  const file = await post('files?name=sensor-case.gcode', content);
  const job = await post('jobs', { fileId: file.id });
  await post('jobs/J-0061/start', { printer: 'X1C-2' });
  await post('jobs/J-0063/start', { printer: 'XL-1' });
  await expect.poll(printing).toEqual([...OPENING_PRINTS, 'X1C-2', 'XL-1']);
  await post(`jobs/${job.id}/start`, { printer: 'Voron-24' });
  await eventually('printers/Voron-24/status').toMatchObject({ state: 'printing', camera: true });
  // Pausing makes sure that the owner dies in mid-print, however slow the machine is.
  const control = (action: string) =>
    fetch(`${target.url}/api/v2/printers/Voron-24/${action}`, { method: 'POST' });
  expect((await control('pause')).status).toBe(204);

  const { owner } = (await get('printers/Voron-24/status')) as { owner: string };
  const number = Number(owner.at(-1));
  expect(await fatalMessage(run('--kill', 'X1C-1'))).toMatch(/^X1C-1 is not /);
  expect((await run('--kill', 'Voron-24').ended).code).toBe(0);
  await running.waitForOutput(new RegExp(`Workstation ${number} exited`));
  target = { url: url((number % 3) + 1) };
  await until('another workstation to take over', async () => (await control('resume')).ok);

  await eventually(`jobs/${job.id}`).toMatchObject({ status: 'Done' });
  expect(await get('printers/Voron-24')).toMatchObject({ state: 'plate' });
  // Moonraker numbers its prints, so this was the only one after the two from a slicer.
  await eventually('printers/Voron-24/status').toMatchObject({ outcome: 'done', runId: '000003' });
  const grams = Number(/filament used \[g\] = (.*)/.exec(content.toString())?.[1]);
  const after = (await get('spools/S-0013')) as { remainingMg: number };
  expect((remainingMg - after.remainingMg) / 1000).toBeCloseTo(grams, 1);
  await expect.poll(printing).toEqual(OPENING_PRINTS);
});

it('reports a port conflict and starts nothing', async () => {
  const { run, http, cwd } = await demo();
  const server = createServer().listen(http + 1, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const entry = run();
  expect(await fatalMessage(entry)).toBe(
    `Port ${http + 1} is already in use. Workstation 2 needs it for its web UI.`,
  );
  for (const number of [1, 2, 3]) expect(existsSync(join(cwd, '.demo', `${number}`, 'records'))).toBe(false);
});

it.each([
  { args: ['--kill', '1'], expected: 'The demo is not running.' },
  { args: ['--printer', 'XL-1', 'show'], expected: "The demo's simulated printers are not running." },
  { args: ['--quick'], expected: "Unknown option '--quick'. See --help." },
  {
    args: ['--only', '1'],
    expected: 'There is no demo shop in .demo yet. Run without --only to create one.',
  },
])('rejects $args with a one-line error', async ({ args, expected }) => {
  const { run, cwd } = await demo();
  expect(await fatalMessage(run(...args))).toBe(expected);
  expect(existsSync(join(cwd, '.demo'))).toBe(false);
});
