/** A real workstation, and simulated printers that clear their own plate. `test:real` does the same on real programs. */
import { expect, it, onTestFinished } from 'vitest';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { KLIPPER_SNIPPET, MARLIN_SNIPPET, printFiveCopies, stopForFailedEjection } from '../support/night.ts';

async function simulate(kind: 'moonraker' | 'octoprint') {
  const simulated = await startSimulatedPrinter(kind, { printMs: 1000, tickMs: 50 });
  onTestFinished(() => simulated.close());
  const { printer } = simulated;
  printer.machine.coolingMs = 200;
  return { ...simulated, starts: () => Promise.resolve(printer.starts) };
}

it('prints five copies on Klipper, whose end code forgets where the axes are', async () => {
  const klipper = await simulate('moonraker');
  await printFiveCopies('moonraker', klipper, KLIPPER_SNIPPET);
  expect(klipper.printer.machine.position).toMatchObject({ Y: 0, Z: 2 });
  expect(klipper.printer.machine.homed.size).toBe(0);
});

it('prints five copies on Marlin, whose ejection leaves the bed on', async () => {
  await printFiveCopies('octoprint', await simulate('octoprint'), MARLIN_SNIPPET);
});

it.each([
  ['moonraker', 'EJECT_PART', 'EJECT_PART'],
  ['moonraker', 'G4 P1000\nG1 Y999', 'Move out of range'],
  ['octoprint', 'EJECT_PART', 'EJECT_PART'],
] as const)(
  'keeps the parts and stops on %s when %j fails',
  async (kind, snippet, reason) => {
    await stopForFailedEjection(kind, await simulate(kind), snippet, reason);
  },
  120_000,
);
