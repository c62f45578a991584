import { expect, it, onTestFinished } from 'vitest';
import { latchingFaults } from '#shared/domain/machines/status.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { faultsOf } from '../drivers/bambu/faults.ts';
import { DRIVERS } from '../drivers/drivers.ts';
import { openDriver } from '../drivers/testing/open-driver.ts';
import { RestartDetector } from './restarts.ts';
import { startSimulatedPrinter } from '../simulator/simulated-printers.ts';

async function setUp(kind: DriverKind) {
  const server = await startSimulatedPrinter(kind);
  onTestFinished(() => server.close());
  const detector = new RestartDetector();
  const { connect } = DRIVERS.get(kind) ?? expect.unreachable();
  /** Connects for a moment. */
  async function visit() {
    const { driver, disconnect } = await openDriver(connect, server);
    detector.observe(await driver.status(), driver.uptime?.() ?? null, performance.now(), () => 5_000);
    disconnect();
    detector.disconnected();
    return driver;
  }
  return { printer: server.printer, server, detector, visit };
}

it.each(['moonraker', 'prusalink', 'bambu'] as const)(
  'tells a restart from a reconnect on %s',
  async (kind) => {
    const { printer, detector, visit } = await setUp(kind);
    await visit();
    await visit();
    expect(detector.count).toBe(0);
    printer.reboot();
    await visit();
    await visit();
    expect(detector.count).toBe(1);
  },
);

it('learns from Moonraker of an unseen firmware restart, and the shutdown before it', async () => {
  const { printer, server, detector, visit } = await setUp('moonraker');
  expect((await visit()).lastShutdown).toBeUndefined();
  printer.store('own.gcode');
  printer.start('own.gcode');
  printer.halt();
  await fetch(`${server.url}/printer/firmware_restart`, {
    method: 'POST',
    headers: { 'x-api-key': server.secret },
  });
  expect((await visit()).lastShutdown).toMatchObject({ runId: '000001' });
  expect(detector.count).toBe(1);
});

it.each([
  ['0300-8008', true],
  ['0300-1E00-0001-0003', true],
  ['0300-9100-0001-0003', true],
  ['0300-804A', true],
  ['0300-0100-0003-000F', false],
  ['0300-4006', false],
  ['0700-8011', false],
  ['1800-9200-0002-0001', false],
])('Bambu Lab’s code %s holds the printer: %s', (code, holds) => {
  const faults = faultsOf([{ code, severity: 1 }]);
  expect(latchingFaults({ state: 'idle', faults })).toHaveLength(Number(holds));
});
