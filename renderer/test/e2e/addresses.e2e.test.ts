/** Printers that move to other addresses, or cannot be told apart. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { encode } from 'dns-packet';
import { expect, it, onTestFinished } from 'vitest';
import { GROUP } from '#electron/cluster/discovery/dns.ts';
import {
  type RunningPrinter,
  startSimulatedPrinter,
} from '#electron/printers/simulator/simulated-printers.ts';
import { connectPrinter, waitForPrinter } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  expectText,
  fieldOf,
  printerOf,
  submit,
  waitForDetached,
  openPanel,
} from '../support/pages.ts';

const fixture = setupE2e(
  ['Open', 'Locked', 'Left', 'Right'].map((id) => ({
    type: 'printer.create',
    id,
    maker: 'Voron',
    model: '2.4',
  })),
);

const simulate: typeof startSimulatedPrinter = async (...args) => {
  const printer = await startSimulatedPrinter(...args);
  onTestFinished(() => printer.close());
  return printer;
};

/** Announces a printer by mDNS until the test ends. */
async function announce(kind: string, { url, identity }: RunningPrinter): Promise<void> {
  const name = `Printer._${kind}._tcp.local`;
  const packet = encode({
    type: 'response',
    answers: [
      { type: 'SRV', name, ttl: 120, data: { port: Number(new URL(url).port), target: 'pi.local' } },
      { type: 'TXT', name, data: [`uuid=${identity}`] },
    ],
  });
  const socket = createSocket({ type: 'udp4', reuseAddr: true }).bind(5353);
  await once(socket, 'listening');
  socket.setMulticastInterface('127.0.0.1');
  const timer = setInterval(() => socket.send(packet, 5353, GROUP), 500);
  onTestFinished(() => {
    clearInterval(timer);
    socket.close();
  });
}

it('offers new addresses, and asks for the key of a printer that cannot prove who it is', async () => {
  const url = fixture().shop.url(1);
  for (const [id, kind, secret] of [
    ['Open', 'moonraker', ''],
    ['Locked', 'octoprint', 'the-key'],
  ] as const) {
    const old = await simulate(kind, { secret });
    await connectPrinter(url, id, kind, old);
    await announce(kind, await simulate(kind, { secret, identity: old.identity }));
    await old.close();
  }
  const page = await fixture().ui.open(1);
  const offer = button(page, 'Use this address');
  await openPanel(page, 'Open');
  await offer.click();
  await waitForPrinter(url, 'Open', 'idle');

  await openPanel(page, 'Locked');
  await offer.click();
  const dialog = dialogOf(page, 'Connection for Locked');
  await button(dialog, 'Save').click();
  await expectText(dialog, 'Locked was not recognised at that address.');
  await fieldOf(dialog, 'API key').fill('the-key');
  await submit(dialog, 'Save');
  await waitForPrinter(url, 'Locked', 'idle');
  expect(await offer.count()).toBe(0);
});

it('warns of clones, and asks about both when one has restarted', async () => {
  const clone = { identity: 'clone' };
  const left = await simulate('moonraker', clone);
  const right = await simulate('moonraker', clone);
  await connectPrinter(fixture().shop.url(1), 'Left', 'moonraker', left);
  await connectPrinter(fixture().shop.url(1), 'Right', 'moonraker', right);
  const page = await fixture().ui.open(1);
  const confirm = button(page, 'Confirm address');
  await expectText(await openPanel(page, 'Left'), 'Cannot be told from Right.');
  expect(await confirm.count()).toBe(0);

  // A restart shows only in an uptime that has had time to grow.
  await sleep(5_000);
  right.printer.reboot();
  await confirm.waitFor();
  await confirm.click();
  await waitForDetached(confirm);
  await expectText(printerOf(page, 'Right'), 'Address in doubt');
});
