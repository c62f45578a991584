/** A self-clearing printer with its real loop and observer. */
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { beforeEach, describe, expect, it } from 'vitest';
import { hasLiveAttempt } from '#shared/domain/prints/schema.ts';
import { fileRecord } from '#shared/domain/testing/files.ts';
import { createFakePrinters } from '../../test/support/fake-printers.ts';
import { Observer } from '../ownership/observer.ts';
import { MEMORY_LIBRARY, reportOf } from '../testing/memory-driver.ts';
import { UsageFixture } from '../testing/usage-fixture.ts';
import { uploadSource } from '../uploads/upload-source.ts';

const printers = createFakePrinters();
const SNIPPET = `EJECT ; ${'ü'.repeat(3_000)}`;
let farm: UsageFixture;
let observer: Observer;

/** Its printer's file is as long as one with the snippet. */
class Farm extends UsageFixture {
  override report() {
    const { filePosition: at, ...report } = super.report();
    const addedBytes = this.prints[0]?.attempt?.ejection?.addedBytes ?? 0;
    return {
      ...report,
      filePosition: at && { ...at, sizeBytes: at.sizeBytes + addedBytes },
    };
  }
}

function lead(self: string) {
  observer = new Observer({
    shop: () => farm.shop,
    submit: (command) => Promise.resolve(farm.shop.try(command)),
    self,
    leader: () => self,
    statuses: printers.statuses(),
    now: () => farm.shop.now,
    isClockPlausible: () => true,
    uptime: () => farm.machine.now + 3_600_000,
  });
}

async function wait(seconds: number) {
  for (let second = 0; second < seconds; second++) {
    await farm.wait(1);
    printers.set('P', farm.isReachable ? reportOf(farm.machine, 'octoprint') : { state: 'offline' });
    await observer.tick();
  }
}

async function cutOff(seconds: number) {
  farm.isReachable = false;
  await wait(seconds);
  farm.isReachable = true;
}

beforeEach(async () => {
  farm = new Farm('octoprint');
  farm.shop.do({ type: 'printer.edit', id: 'P', selfClearing: true, clears: 'plate', ejectSnippet: SNIPPET });
  lead('a');
  await wait(3);
  await farm.start();
  await wait(10);
});

describe('a print of 100 s with a snippet', () => {
  it.each<[string, boolean, () => Promise<unknown>]>([
    ['nothing', true, () => wait(0)],
    [
      'a failover at its very end',
      true,
      async () => {
        await wait(87);
        farm.failOver();
        farm.machine.finish();
        lead('b');
      },
    ],
    ['a long gap in its middle', true, () => cutOff(70)],
    ['a short gap over its end', true, () => wait(70).then(() => cutOff(30))],
    ['a long gap over its end', false, () => wait(40).then(() => cutOff(70))],
    ['a long outage over its end', false, () => farm.outage(() => farm.wait(95)).then(() => lead('a'))],
    [
      'an outage in which it ended and was begun again',
      false,
      async () => {
        await wait(50);
        await farm.outage(() => {
          farm.machine.finish();
          farm.machine.start(farm.attempt?.fileName ?? '');
        });
        lead('a');
      },
    ],
    ['a skip at the panel', false, () => Promise.resolve(farm.machine.skipObject('A'))],
  ])('after %s leaves the plate clear: %s', async (_, isClear, happen) => {
    await happen();
    await wait(100);
    expect([farm.prints[0]?.outcome, farm.summary.printer]).toEqual(['done', isClear ? 'ready' : 'plate']);
  });

  it('is charged by its position in the file without the snippet', async () => {
    await wait(40);
    farm.failOver();
    await wait(1);
    farm.machine.cancel();
    await wait(10);
    expect(farm.grams[0]).toBeCloseTo(51, -0.7);
  });

  it('is uploaded with the size that was announced', async () => {
    const [print] = farm.prints;
    if (!hasLiveAttempt(print)) throw new Error('not printing');
    const gcode = Buffer.from('G28\n; end\n');
    const openGcode = () => Promise.resolve({ sizeBytes: gcode.length, stream: Readable.from([gcode]) });
    const { sizeBytes, open } = await uploadSource(
      { ...MEMORY_LIBRARY, openGcode },
      fileRecord('part'),
      print,
    );
    const sent = await text(await open());
    expect(sent).toMatch(new RegExp(`^G28\n[^]*\n${SNIPPET}\n[^]*\n; end\n$`));
    expect(sizeBytes).toBe(Buffer.byteLength(sent));
    expect(sizeBytes - gcode.length).toBe(print.attempt.ejection?.addedBytes);
  });
});
