import { expect, it, onTestFinished } from 'vitest';
import { connectMoonrakerPower } from '../../power/plugs/moonraker.ts';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import { openDriver, testUpload } from '../testing/open-driver.ts';
import { connectMoonraker } from './moonraker.ts';
import { serveMoonraker } from './simulator/moonraker.ts';

/** The simulator does not know `localhost` as its name, so that stands in for a name from the router. */
async function underOtherName() {
  const running = await servePrinter(serveMoonraker, { tickMs: 0, secret: '' });
  onTestFinished(() => running.close());
  const url = new URL(running.url);
  url.hostname = 'localhost';
  expect((await fetch(new URL('/server/info', url))).status).toBe(401);
  return { printer: running.printer, url: url.href, secret: '' };
}

it('connects without a key under a name that Moonraker does not know', async () => {
  const target = await underOtherName();
  const { driver } = await openDriver(connectMoonraker, target);
  await driver.upload(testUpload('a.gcode'));
  expect(target.printer.files.has('a.gcode')).toBe(true);
});

it('reads the power devices under such a name', async () => {
  const closing = new AbortController();
  onTestFinished(() => closing.abort());
  const options = { ...(await underOtherName()), identity: null, loopbackOnly: true, signal: closing.signal };
  expect((await connectMoonrakerPower(options).read()).relays).toMatchObject([{ on: true }]);
});
