/** Notifications received over D-Bus while the app's window is closed. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { todayRow } from '#renderer/test/support/pages.ts';
import { createShop } from '../support/shop-processes.ts';
import type { ShopProcesses } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import { RunningApp } from '../support/app-process.ts';
import { closeWindow, isWindowVisible } from '../../desktop/testing/main-process.ts';
import { finishPrint } from '../../desktop/testing/finish-print.ts';
import { NotificationService } from '../../desktop/testing/notification-service.ts';
import { startSessionBus } from '../../desktop/testing/session-bus.ts';
import type { SessionBus } from '../../desktop/testing/session-bus.ts';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { openPanel, type Panel } from '../../desktop/testing/status-notifier.ts';
import { cameraPicture } from '../../printers/simulator/camera.ts';
import { SimulatedPrinter } from '../../printers/simulator/printer.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '../support/owner.ts';

/** The desktop app. Workstations 2 and 3 are headless. */
const APP = 1;

let bus: SessionBus;
let desktop: NotificationService;
let panel: Panel;
let shop: ShopProcesses;
let app: RunningApp;

beforeAll(async () => {
  bus = await startSessionBus();
  desktop = await NotificationService.open(await bus.connect());
  panel = await openPanel(await bus.connect());
  shop = await createShop({
    apps: (number) => number === APP,
    env: () => ({ DBUS_SESSION_BUS_ADDRESS: bus.address }),
  });
  await shop.startAll();
  await shop.waitForLeader();
  const process = shop.process(APP);
  if (!(process instanceof RunningApp)) throw new Error('workstation 1 is not a desktop app');
  app = process;
  await closeWindow(app);
});
afterAll(async () => {
  await shop.stopAll();
  await bus.stop();
});

it('notifies of a print finished on another workstation and the resulting low spool', async () => {
  await finishPrint(shop.url(2));

  const finished = await desktop.waitForTitle('Print finished');
  expect(finished.body).toBe('bracket.gcode on MK4S-1');
  const low = await desktop.waitForTitle('Spool running low');
  expect(low.body).toMatch(/PLA Blue.*: 50 g of 1000 g left$/);
});

it('shows the window when a notification is clicked', async () => {
  expect(await isWindowVisible(app)).toBe(false);
  desktop.click(await desktop.waitForTitle('Print finished'));
  await until('the window', () => isWindowVisible(app));
  await closeWindow(app);
});

it('reports a paused printer, also in the tray, and leads to its reason and camera', async () => {
  const printer = new SimulatedPrinter();
  const server = await startSimulatedPrinter('moonraker', {
    printer,
    camera: () => cameraPicture(printer, '#ff6f1e'),
  });
  onTestFinished(() => server.close());
  printer.store('vase.gcode');
  printer.start('vase.gcode');
  printer.pause({ kind: 'runout', code: '', text: '' });
  await seedAsOwner(shop.url(2), [{ type: 'printer.create', id: 'Voron', maker: 'Voron', model: '2.4' }]);
  await fetchAsOwner(`${shop.url(2)}/api/v2/printers/Voron/connection`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ kind: 'moonraker', url: server.url, secret: server.secret }),
  });

  const notification = await desktop.waitForTitle('Voron: Out of filament');
  await (
    await panel.item()
  ).waitFor('the alert', ({ menu }) => menu.some((line) => line.includes('Voron: Out of filament')));
  desktop.click(notification);
  await until('the window', () => isWindowVisible(app));
  const page = await connectToPage(app);
  await todayRow(page, 'Voron Out of filament').getByRole('link', { name: 'Voron' }).click();
  const status = page.getByRole('region', { name: 'Status of Voron' });
  const picture = status.getByRole('img', { name: 'Camera picture of Voron' });
  await picture.evaluate((image: HTMLImageElement) => image.decode());
  await closeWindow(app);
});

it('notifies when quorum is lost, naming the missing workstations, and when it returns', async () => {
  await Promise.all([shop.kill(2), shop.kill(3)]);
  const lost = await desktop.waitForTitle('Read-only');
  expect(lost.body).toContain('Workstation 2');
  expect(lost.body).toContain('Workstation 3');
  await shop.startAll();
  await desktop.waitForTitle('Changes can be saved again');
});
