/** Connecting simulated printers through the UI. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { SSDP_GROUP } from '#electron/printers/discovery/announcements.ts';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { hasFocus, tabTo } from '../support/keyboard.ts';
import {
  button,
  dialogOf,
  expectFieldError,
  expectText,
  fieldOf,
  fill,
  openByButton,
  openByMenu,
  printerOf,
  submit,
  valuesOf,
  waitForDetached,
} from '../support/pages.ts';

const fixture = setupE2e([{ type: 'printer.create', id: 'XL-1', maker: 'Prusa', model: 'XL' }]);

const simulate: typeof startSimulatedPrinter = async (...args) => {
  const printer = await startSimulatedPrinter(...args);
  onTestFinished(() => printer.close());
  return printer;
};

const expectStatus = (id: string, expected: object) =>
  expect
    .poll(async (): Promise<unknown> =>
      (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/printers/${id}/status`)).json(),
    )
    .toMatchObject(expected);

/** Returns a function that reads everything the page has written to its storage since. */
async function recordStorage(page: Page): Promise<() => Promise<string>> {
  const writes = await page.evaluateHandle(() => {
    const texts: string[] = [];
    for (const [prototype, name] of [
      [Storage.prototype, 'setItem'],
      [IDBObjectStore.prototype, 'put'],
    ] as const) {
      const original = Reflect.get(prototype, name) as (...args: unknown[]) => unknown;
      Reflect.set(prototype, name, function (this: unknown, ...args: unknown[]) {
        texts.push(JSON.stringify(args));
        return original.apply(this, args);
      });
    }
    return texts;
  });
  return async () => (await writes.jsonValue()).join();
}

async function pictureWidth(page: Page, printer: string): Promise<number> {
  const camera = page.locator('.camera[data-place=page]');
  // A camera loads only while it is in view, and the rest of the page may still be moving it.
  await camera.scrollIntoViewIfNeeded();
  const picture = camera.getByRole('img', { name: `Camera picture of ${printer}` });
  return picture.evaluateAll(([image]: HTMLImageElement[]) => image?.naturalWidth ?? 0);
}

it('adds a connected printer by keyboard, never stores its key, and shows its camera', async () => {
  const page = await fixture().ui.open(1);
  const jpeg = await page.screenshot({ type: 'jpeg' });
  const { url, secret } = await simulate('bambu', { model: 'P1S', camera: () => jpeg });
  const stored = await recordStorage(page);
  const { keyboard } = page;
  const activate = async (name: string) => {
    await tabTo(page, name);
    await keyboard.press('Enter');
  };
  await activate('Add printer');
  const dialog = dialogOf(page, 'Add printer');
  await hasFocus(fieldOf(dialog, 'Brand'));
  for (const text of ['Bambu', url, 'wrong']) {
    await keyboard.type(text);
    await keyboard.press('Tab');
  }
  await activate('Add printer');
  await expectText(dialog, 'The printer rejected');
  await fill(dialog, { Name: 'Panda', ID: 'P1S-1', 'Access code': secret });
  await activate('Add printer');
  await waitForDetached(dialog);
  await expectStatus('P1S-1', { state: 'idle' });
  expect(await stored()).toContain('Panda');
  expect(await stored()).not.toContain(secret);

  await printerOf(page, 'Panda').getByRole('link', { name: 'Panda' }).click();
  await expect.poll(() => pictureWidth(page, 'Panda')).toBeGreaterThan(0);

  await page.evaluate(() => (location.hash = '#/printers'));
  await page.getByRole('button', { name: 'Cameras' }).press('Enter');
  const enlarge = printerOf(page, 'Panda').getByRole('button', { name: 'Enlarge: Camera picture of Panda' });
  await enlarge.press('Enter');
  await page.getByRole('dialog').getByRole('img', { name: 'Camera picture of Panda' }).waitFor();
  await page.keyboard.press('Escape');
  await expect.poll(() => enlarge.evaluate((button) => button === document.activeElement)).toBe(true);
  // The view is remembered.
  await page.getByRole('button', { name: 'Tiles' }).press('Enter');
});

it('needs only a brand, an address and a key, and numbers printers of one model', async () => {
  const page = await fixture().ui.open(1);
  for (const name of ['P1S', 'P1S 2']) {
    const { url, secret } = await simulate('bambu', { model: 'P1S' });
    const dialog = await openByButton(page, 'Add printer', 'Add printer');
    await fill(dialog, { Brand: 'bambu', Address: url, 'Access code': secret });
    expect(await dialog.locator('input:visible, select:visible').count()).toBe(3);
    await submit(dialog, 'Add printer');
    await printerOf(page, name).waitFor();
  }
  const printers: unknown = await (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/printers`)).json();
  expect(printers).toHaveProperty(
    'items',
    expect.arrayContaining([expect.objectContaining({ name: 'P1S 2', maker: 'Bambu Lab', model: 'P1S' })]),
  );
});

it('asks for Klipper’s key only once the printer does', async () => {
  const { url, secret } = await simulate('moonraker', { secret: 'open-sesame' });
  const dialog = await openByButton(await fixture().ui.open(1), 'Add printer', 'Add printer');
  await fill(dialog, { Brand: 'Voron (Klipper)', Address: url, ID: 'V-1' });
  expect(await fieldOf(dialog, 'API key').count()).toBe(0);
  await button(dialog, 'Add printer').click();
  await fill(dialog, { 'API key': secret });
  await submit(dialog, 'Add printer');
  await expectStatus('V-1', { state: 'idle' });
  const response = await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/printers/V-1`);
  expect(await response.json()).toMatchObject({ maker: 'Voron' });
});

it('does not add a printer again under its host name', async () => {
  const { url } = await simulate('moonraker', { secret: '' });
  const page = await fixture().ui.open(1);
  const dialog = await openByButton(page, 'Add printer', 'Add printer');
  await fill(dialog, { Brand: 'Voron (Klipper)', Address: url, ID: 'Lefty' });
  await submit(dialog, 'Add printer');
  await expect
    .poll(async (): Promise<unknown> =>
      (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/printers/Lefty`)).json(),
    )
    .toMatchObject({ connection: { identified: true } });
  await openByButton(page, 'Add printer', 'Add printer');
  await fill(dialog, { Brand: 'Voron (Klipper)', Address: url.replace('127.0.0.1', 'localhost') });
  await button(dialog, 'Add printer').click();
  await expectText(dialog, 'This is Lefty, which you already have.');
  expect(await button(dialog, 'Add it anyway').count()).toBe(0);
});

it('shows a PNG camera whose password is in its address, and hides that password', async () => {
  const page = await fixture().ui.open(1);
  const png = await page.screenshot({ type: 'png' });
  const path = '/snap.cgi?user=ada&password=open@sesame';
  const camera = createServer((request, response) => response.end(request.url === path ? png : ''));
  onTestFinished(() => camera.close().closeAllConnections());
  await once(camera.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${(camera.address() as AddressInfo).port}`;
  const { url, secret } = await simulate('prusalink');
  const adding = await openByButton(page, 'Add printer', 'Add printer');
  await fill(adding, { Brand: 'prusalink', Address: url, Password: secret });
  await adding.getByText('Advanced connection settings').click();
  await fill(adding, { 'Camera address': origin + path, Manufacturer: 'Prusa', Model: 'MK4', ID: 'MK4-9' });
  await submit(adding, 'Add printer');

  const dialog = await openByMenu(
    printerOf(page, 'MK4-9'),
    'MK4-9',
    'Edit connection',
    'Connection for MK4-9',
  );
  expect(await fieldOf(dialog, 'Camera address').inputValue()).toBe(`${origin}/***`);
  await submit(dialog, 'Save');

  await printerOf(page, 'MK4-9').getByRole('link').first().click();
  await expect.poll(() => pictureWidth(page, 'MK4-9')).toBeGreaterThan(0);
  const get = (route: string) => fetchAsOwner(`${fixture().shop.url(1)}/api/v2/${route}`);
  expect((await get('printers/MK4-9/camera')).headers.get('content-type')).toBe('image/png');
  for (const route of ['printers', 'activity', 'export'])
    expect(await (await get(route)).text()).not.toContain('sesame');
  await page.evaluate(() => (location.hash = '#/printers'));
});

it('connects an existing printer, trusts its replacement and disconnects it', async () => {
  const original = await startSimulatedPrinter('prusalink');
  const { url, secret } = original;
  const page = await fixture().ui.open(1);
  const open = (item: string) => openByMenu(printerOf(page, 'XL-1'), 'XL-1', item, 'Connection for XL-1');
  const dialog = await open('Connect');
  await fill(dialog, { Brand: 'prusalink', Address: 'not an address', Password: secret });
  await button(dialog, 'Save').click();
  await expectFieldError(dialog, 'Address', 'Enter an IP address or host name');
  await fill(dialog, { Address: url });
  await submit(dialog, 'Save');
  await expectStatus('XL-1', { state: 'idle' });

  const record = async () => (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/printers/XL-1`)).text();
  await expect.poll(record).toContain(original.identity);
  await original.close();
  await expectStatus('XL-1', { state: 'offline' });
  await simulate('prusalink', { port: Number(new URL(url).port), secret });
  await open('Edit connection');
  await button(dialog, 'Test connection').click();
  await expectText(dialog, 'A different printer');
  await dialog.getByRole('checkbox', { name: 'I replaced or reset this printer' }).check();
  await submit(dialog, 'Save');
  await expectStatus('XL-1', { state: 'idle' });

  await open('Edit connection');
  await submit(await openByButton(dialog, 'Disconnect', 'Disconnect XL-1?'), 'Disconnect');
  await expectStatus('XL-1', { problem: { code: 'notConnected' } });
});

it('keeps the connection for another try if only the printer could be saved', async () => {
  const page = await fixture().ui.open(1);
  const add = async (id: string, address: string) => {
    const dialog = await openByButton(page, 'Add printer', 'Add printer');
    await fill(dialog, { Brand: 'bambu', Address: address, 'Access code': '12345678' });
    await fill(dialog, { 'Serial number': 'SAME', Manufacturer: 'Bambu Lab', Model: 'A1', ID: id });
    await button(dialog, 'Add printer').click();
    await submit(dialog, 'Add it anyway');
  };
  await add('A1-1', '127.0.0.1:1');
  await add('A1-2', '127.0.0.1:2');
  const dialog = dialogOf(page, 'Connection for A1-2');
  await expectText(dialog, 'The printer was added, but', 'A1-1');
  expect(await fieldOf(dialog, 'Access code').inputValue()).toBe('12345678');
  await dialog.getByText('Advanced connection settings').click();
  await fill(dialog, { 'Serial number': 'OTHER' });
  await submit(dialog, 'Save');
  await expectStatus('A1-2', { problem: { code: 'unreachable' } });
});

it('changes start options without the key, and shows the defaults of the model', async () => {
  const { url, secret } = await simulate('bambu', { model: 'P2S' });
  const page = await fixture().ui.open(1);
  const adding = await openByButton(page, 'Add printer', 'Add printer');
  await fill(adding, { Brand: 'bambu', Address: url, 'Access code': secret });
  await fill(adding, { ID: 'P2S-1' });
  await submit(adding, 'Add printer');
  await expectStatus('P2S-1', { state: 'idle' });

  const open = () => openByMenu(printerOf(page, 'P2S-1'), 'P2S-1', 'Edit connection', 'Connection for P2S-1');
  const dialog = await open();
  await dialog.getByText('Start options').click();
  await expectText(fieldOf(dialog, 'Bed levelling'), 'Default (Automatic)');
  expect(await fieldOf(dialog, 'Nozzle offset calibration').count()).toBe(0);
  await fill(dialog, { Timelapse: 'on', 'Flow calibration': 'off' });
  await submit(dialog, 'Save');
  const record = async () => (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/printers/P2S-1`)).text();
  await expect.poll(record).toContain('timelapse');

  await open();
  await dialog.getByText('Start options').click();
  expect(await valuesOf(dialog, ['Timelapse'])).toEqual({ Timelapse: 'on' });
  await fill(dialog, { Timelapse: '', 'Bed levelling': 'on' });
  await submit(dialog, 'Save');
  const response = await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/printers/P2S-1`);
  expect(await response.json()).toHaveProperty('connection.startOptions', {
    bedLevelling: 'on',
    flowCalibration: 'off',
  });
  await expectStatus('P2S-1', { state: 'idle' });
});

it.runIf(process.platform === 'linux')('offers a printer that announces itself', async () => {
  const socket = createSocket('udp4').bind(0, '127.0.0.9');
  await once(socket, 'listening');
  socket.setMulticastInterface('127.0.0.1');
  const notify = `NOTIFY * HTTP/1.1\r\nNT: urn:bambulab-com:device:3dprinter:1\r\nUSN: 01P00A1\r\nDevName.bambu.com: Attic\r\n\r\n`;
  const timer = setInterval(() => socket.send(notify, 2021, SSDP_GROUP), 200);
  onTestFinished(() => {
    clearInterval(timer);
    socket.close();
  });
  const dialog = await openByButton(await fixture().ui.open(1), 'Add printer', 'Add printer');
  await dialog.getByRole('button', { name: 'Attic' }).click();
  await hasFocus(fieldOf(dialog, 'Access code'));
  expect(await valuesOf(dialog, ['Address', 'Serial number'])).toEqual({
    Address: 'mqtts://127.0.0.9',
    'Serial number': '01P00A1',
  });
});
