import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import { openDriver, testUpload } from '../testing/open-driver.ts';
import { connectBambu } from './bambu.ts';
import { serveBambu } from './simulator/bambu.ts';

const START = { name: 'part.gcode.3mf', plateIndex: 1, trays: [] };

async function connected(model: string, timeoutMs?: number) {
  const running = await servePrinter(serveBambu, { tickMs: 0, model });
  onTestFinished(() => running.close());
  return { ...running.server, ...(await openDriver(connectBambu, running, { timeoutMs })) };
}

it('starts a print on an A1 that is silent during the upload, and for a while after it', async () => {
  const timeoutMs = 1000;
  const { driver, firmware, ftp, losses, reported } = await connected('A1', timeoutMs);
  // A busy machine could miss the short limit for the encrypted handshake, so it is made to fail in any case.
  ftp.clearDataOnly = true;
  firmware.recoveryMs = 2 * timeoutMs;
  async function* slowly() {
    for (let piece = 0; piece < 12; piece++) yield await sleep(150, Buffer.from('G1 X1\n'));
  }
  const open = () => Promise.resolve(Readable.from(slowly()));
  await driver.upload(testUpload(START.name, { format: '3mf', sizeBytes: 72, open }));
  await driver.start(START);
  await reported({ state: 'printing' });
  expect(losses).toEqual([]);
});

it('connects to a P2S that does not answer over TLS 1.3', async () => {
  expect((await connected('P2S')).driver.info.model).toBe('P2S');
});

it('passes on the code of a refusal', async () => {
  const { driver } = await connected('P1S');
  await expect(driver.start(START)).rejects.toMatchObject({
    code: 'refused',
    detail: '0500-4002: The printer cannot read the file.',
  });
});
