/** No hardware has shown that the experimental drivers start a print at most once, so each runs under the real loop. */
import { describe, expect, it } from 'vitest';
import { lacks } from '#shared/drivers/manifest.ts';
import { DRIVER_KINDS, MANIFESTS } from '#shared/drivers/manifests.ts';
import { openFarm } from '../testing/protocol-fixture.ts';

type Farm = Awaited<ReturnType<typeof openFarm>>;

const START = { type: 'job.start', id: 'J', printer: 'P', spool: 'S' } as const;
const STEP_MS = 2_000;

const isDone = ({ shop }: Farm) => shop.job('J').status === 'Done';
const grams = ({ shop }: Farm) => Math.round(1_000 - shop.spool('S').remainingMg / 1_000);

/** Returns the upload's name once the start has reached the printer. Nothing that it says then gets through. */
async function startUnanswered(farm: Farm): Promise<string> {
  const { machine, link, shop } = farm;
  const start = machine.start.bind(machine);
  machine.start = (...args) => {
    machine.start = start;
    link.fault = 'mute';
    return start(...args);
  };
  shop.do(START);
  await farm.until(() => machine.starts.length > 0);
  return farm.attempt?.fileName ?? '';
}

async function startPrinting(farm: Farm): Promise<string> {
  farm.shop.do(START);
  await farm.until(() => farm.attempt?.state === 'printing');
  return farm.attempt?.fileName ?? '';
}

describe.each(DRIVER_KINDS.filter((kind) => MANIFESTS[kind].traits.experimental))('%s', (kind) => {
  const keepsFiles = lacks(MANIFESTS[kind], 'deletion');

  it.each(['reconnects', 'is replaced'])(
    'follows a start whose answer is lost, if the owner %s',
    async (event) => {
      const farm = await openFarm(kind);
      const name = await startUnanswered(farm);
      if (event === 'is replaced') farm.kill('a');
      farm.reconnect();
      if (event === 'is replaced') await farm.handTo('b');
      farm.machine.advance(10_000);
      // The loop pauses after a failed action.
      await farm.until(() => farm.attempt?.state === 'printing', 20);
      farm.machine.finish();
      await farm.until(() => isDone(farm) && farm.shop.printer('P').connection?.owedFiles.length === 0);
      expect(farm.machine.starts).toEqual([{ name, result: 'started' }]);
      expect(farm.machine.files.has(name)).toBe(keepsFiles);
      expect(grams(farm)).toBe(100);
    },
  );

  it.each(['reboots', 'ignores it'])('asks a person about a start if the printer %s', async (event) => {
    const farm = await openFarm(kind);
    farm.machine.settings.ignoreStarts = event === 'ignores it';
    const name = await startUnanswered(farm);
    if (event === 'reboots') farm.machine.reboot();
    farm.kill('a');
    farm.reconnect();
    await farm.handTo('b');
    await farm.until(() => farm.attempt?.state !== 'starting', STEP_MS);
    expect(farm.attempt?.state).toBe('unknown');
    expect(farm.attempt?.reason?.fileRemains ?? false).toBe(keepsFiles);
    expect(farm.machine.files.has(name)).toBe(keepsFiles);
    expect(farm.machine.starts).toHaveLength(1);
  });

  it('prints nothing for a former owner that wakes up in its start', async () => {
    const farm = await openFarm(kind);
    const frozen: (() => Promise<unknown>)[] = [];
    farm.onStart = (request, start) =>
      new Promise((resolve, reject) => frozen.push(() => start(request).then(resolve, reject)));
    farm.shop.do(START);
    await farm.until(() => frozen.length > 0);
    await farm.handTo('b');
    await farm.until(() => farm.attempt?.state === 'unknown', STEP_MS);
    farm.shop.do({ type: 'job.requeue', id: 'J' });
    await frozen[0]?.();
    await farm.until(() => farm.shop.printer('P').connection?.owedFiles.length === 0);
    expect(frozen).toHaveLength(1);
    expect(farm.machine.history).toEqual([]);
  });

  it("does not take another print's success in an outage for its own", async () => {
    const farm = await openFarm(kind);
    const { machine, link } = farm;
    await startPrinting(farm);
    link.fault = 'hang';
    farm.skip(3_600_000);
    machine.advance(10_000);
    machine.cancel();
    machine.store('other.gcode');
    machine.start('other.gcode');
    machine.finish();
    farm.reconnect();
    await farm.until(() => farm.attempt?.state !== 'printing', STEP_MS);
    expect(farm.shop.job('J').done).toBe(0);
    expect(machine.starts).toHaveLength(2);
  });

  it('does not take the last result for that of the next copy', async () => {
    const farm = await openFarm(kind);
    farm.shop.do({ type: 'job.edit', id: 'J', copies: 2 });
    await startPrinting(farm);
    farm.machine.finish();
    await farm.until(() => farm.attempt === null);
    farm.shop.do({ type: 'printer.clear', id: 'P' });
    farm.machine.settings.ignoreStarts = true;
    farm.shop.do(START);
    await farm.until(() => farm.machine.starts.length === 2);
    farm.kill('a');
    await farm.handTo('b');
    await farm.until(() => farm.attempt?.state !== 'starting', STEP_MS);
    expect(farm.attempt?.state).toBe('unknown');
    expect(farm.shop.job('J').done).toBe(1);
    expect(farm.machine.starts).toHaveLength(2);
  });
});
