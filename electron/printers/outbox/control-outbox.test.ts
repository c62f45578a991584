import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createSolo } from '../../test/support/solo.ts';
import { ControlOutbox } from './control-outbox.ts';
import { DriverError } from '../drivers/driver.ts';
import { openControlOutbox } from './outbox-file.ts';

const principal = { kind: 'user', id: 'removed-since' } as const;
const PAUSE = { printer: 'P', action: 'pause', name: 'lid.gcode', at: 1_000, operator: 'Ada', principal };

async function createShop() {
  const solo = createSolo();
  await solo.execute({ type: 'printer.create', id: 'P', maker: 'Prusa', model: 'MK4S' });
  const { activity } = solo.shop.archive;
  return { solo, logged: () => Array.from({ length: activity.length - 1 }, (_, n) => activity.at(n + 1)) };
}

it('logs a command once, with its sender and time, after a restart and a lost answer', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-controls-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  const { solo, logged } = await createShop();
  const open = () => openControlOutbox(directory, { warn: vi.fn() });
  const first = await open();
  await first.record(PAUSE, () => Promise.resolve());
  await first.flush((...args) => solo.execute(...args).then(() => Promise.reject(new Error('No answer.'))));
  await first.saved();

  const second = await open();
  const submit = vi.fn(solo.execute.bind(solo));
  await second.flush(submit);
  await second.saved();
  await (await open()).flush(submit);
  expect(submit).toHaveBeenCalledOnce();
  expect(logged()).toMatchObject([
    { action: 'printer.pause', note: 'lid.gcode', at: 1_000, operator: 'Ada', principal },
  ]);
});

it.each([
  ['refused', 0],
  ['unreachable', 0],
  ['timeout', 1],
] as const)('after "%s", logs %i commands', async (code, count) => {
  const { solo, logged } = await createShop();
  const outbox = new ControlOutbox([], () => Promise.resolve());
  const flush = () => outbox.flush((...args) => solo.execute(...args));
  const send = () => flush().then(() => Promise.reject(new DriverError(code)));
  await expect(outbox.record(PAUSE, send)).rejects.toMatchObject({ code });
  await flush();
  expect(logged()).toHaveLength(count);
});
