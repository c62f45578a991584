import { expect, it } from 'vitest';
import { type Tray, unknownTray } from '#shared/contract/printer-status.ts';
import { DriverError } from '../drivers/driver.ts';
import { LoopFixture } from '../testing/loop-fixture.ts';

const RED = { loaded: true, material: 'PETG', colourHex: '#ff0000' };

/** The printer reports `facts` in slot 1, and the black PLA spool is then loaded there. */
async function loaded(facts: Partial<Tray> = RED, printerControl = true) {
  const fixture = new LoopFixture('bambu');
  const report = (more: Partial<Tray>) =>
    (fixture.reported = { trays: [{ ...unknownTray(1, 'A1'), ...more }] });
  report(facts);
  await fixture.wait(3);
  fixture.shop.do({ type: 'settings.edit', printerControl }, { type: 'spool.move', id: 'S', printer: 'P' });
  const sent = async () => {
    await fixture.wait(20);
    return fixture.calls.filter((call) => call === 'setTray').length;
  };
  return { fixture, report, sent };
}

it('tells the printer once, whether or not it listens, and also after a change of owner', async () => {
  const { fixture, sent } = await loaded();
  fixture.failOver();
  expect(await sent()).toBe(1);
  fixture.assign('a');
  fixture.boot('a');
  expect(await sent()).toBe(1);
});

it.each([
  ['refused', 1],
  ['unreachable', 2],
] as const)('after the error %s, has sent it %i times', async (code, times) => {
  const { fixture, sent } = await loaded();
  fixture.intercept('setTray', () => Promise.reject(new DriverError(code)));
  expect(await sent()).toBe(times);
});

it.each<[string, Partial<Tray>]>([
  ['has a tag', { ...RED, tag: 'T' }],
  ['is right already', { ...RED, material: 'PLA', colourHex: '#000000' }],
])('leaves a tray that %s', async (_, facts) => {
  expect(await (await loaded(facts)).sent()).toBe(0);
});

it('waits for the spool to arrive, and for a print to end', async () => {
  const { fixture, report, sent } = await loaded({ loaded: false });
  expect(await sent()).toBe(0);
  fixture.startAtPanel('own.gcode');
  report({ loaded: true });
  expect(await sent()).toBe(0);
  await fixture.wait(100);
  expect(await sent()).toBe(1);
});

it('sends nothing while printer control is off, nor over what someone has set meanwhile', async () => {
  const { fixture, report, sent } = await loaded(RED, false);
  expect(await sent()).toBe(0);
  report({ ...RED, colourHex: '#00ff00' });
  fixture.shop.do({ type: 'settings.edit', printerControl: true });
  expect(await sent()).toBe(0);
});
