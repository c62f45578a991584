/** A real workstation that is shut down for a weekend. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { HOUR_MS } from '#shared/lib/time.ts';
import { openContacts } from '../../printers/outbox/outbox-file.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { withState } from '../golden/golden-data.ts';
import { createTempDir } from '../support/fixtures.ts';
import { openPrinterShop, PATIENT, SPOOL_MG } from '../support/printer-shop.ts';

const CLOCK = fileURLToPath(new URL('../support/clock-offset.cjs', import.meta.url));

it('records the weekend as a gap of a printer without a history, and of its spool', async () => {
  const clock = join(await createTempDir(), 'offset');
  const { shop, execute, connect, expectStatus } = await openPrinterShop({
    workstations: 1,
    env: () => ({ NODE_OPTIONS: `--require ${CLOCK}`, PRINTRAFT_CLOCK_FILE: clock }),
  });
  async function add(kind: 'moonraker' | 'prusalink') {
    const running = await startSimulatedPrinter(kind, { tickMs: 0 });
    onTestFinished(() => running.close());
    const id = await connect(kind, running.url, running.secret);
    await expectStatus(id, { state: 'idle' });
    return id;
  }
  const klipper = await add('moonraker');
  const prusa = await add('prusalink');
  const filament = { product: { maker: 'Test', material: 'PLA', colour: 'Black' } };
  const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.move', id: spool, printer: prusa });
  const contacts = async () => (await openContacts(shop.directory(1), console)).stored;
  await expect.poll(contacts, PATIENT).toMatchObject([{ printer: prusa, isOpen: false }]);
  const before = await contacts();

  await shop.kill(1);
  await writeFile(clock, String(62 * HOUR_MS));
  await shop.start(1);
  await expectStatus(klipper, { state: 'idle' });
  await expect.poll(contacts, PATIENT).toMatchObject([{ gap: { from: before[0]?.at }, isOpen: false }]);

  await shop.kill(1, 'SIGTERM');
  await withState(shop.directory(1), ({ shop: { journals, ledgers } }) => {
    const hours = [journals.get(prusa), ledgers.get(spool), journals.get(klipper)].map((book) =>
      (book?.rows ?? []).flatMap((row) => (row.kind === 'gap' ? Math.round(row.seconds / 360) / 10 : [])),
    );
    expect(hours).toEqual([[62], [62], []]);
  });
});
