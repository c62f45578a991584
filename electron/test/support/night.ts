/** A self-clearing printer that is left alone with a job, on a built workstation. Call these inside a test. */
import { expect } from 'vitest';
import { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { openPrinterShop, PATIENT, SPOOL_MG, Written } from './printer-shop.ts';

/** `starts` lists the prints that the printer itself has begun. */
type Target = Readonly<{ url: string; secret: string; starts: () => Promise<readonly unknown[]> }>;

const Prints = z.object({ items: z.array(RECORDS.prints) });

/** A part of 1 mm. Its end code is like that of PrusaSlicer's Ender-3 profile, which turns some of the motors off. */
const PART = Buffer.from(`G90
M83
M140 S30
G28
${[0.5, 1].map((z) => `;LAYER_CHANGE\nG1 Z${z} F6000\nG1 X10 Y10\nG1 X30 E1\nG1 Y30 E1`).join('\n')}
G1 E-1 F3600
G1 Z3 F6000 ; Move print head up
G1 X5 Y40 ; present print
M140 S0 ; turn off heatbed
M104 S0 ; turn off temperature
M84 X Y E ; disable motors
; filament used [mm] = 4
; filament used [g] = 0.01
; filament_type = PLA
; printer_model = Box
`);

/** Needs every axis homed, which on Klipper none is after the end code. */
export const KLIPPER_SNIPPET =
  'TEMPERATURE_WAIT SENSOR=heater_bed MAXIMUM=28\nG1 X20 Y50\nG1 Z{max_layer_z + 1}\nG1 Y0\nRESPOND MSG=pushed';
/** Leaves the bed on at 25 °C. */
export const MARLIN_SNIPPET = 'M190 R25\nG0 Y0';

/** Queues the copies, and confirms the plate once. */
async function beginNight(kind: DriverKind, printer: Target, ejectSnippet: string, copies: number) {
  const shop = await openPrinterShop({ workstations: 1 });
  const { send, execute } = shop;
  const id = await shop.connect(kind, printer.url, printer.secret);
  await shop.expectStatus(id, { state: 'idle' });
  await execute({
    type: 'printer.edit',
    id,
    autoDispatch: true,
    selfClearing: true,
    clears: 'plate',
    ejectSnippet,
  });
  const filament = { product: { material: 'PLA', colour: 'Black' } };
  const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.move', id: spool, printer: id });
  const fileId = Written.parse(await send('POST', '/files?name=part.gcode', PART)).id;
  const job = await execute({ type: 'job.create', fileId, copies });
  await execute({ type: 'printer.clear', id });
  const prints = async () => Prints.parse(await send('GET', '/prints')).items;
  /** Waits until so many copies are done. A failure shows what the shop is waiting for. */
  const expectDone = (count: number) =>
    expect
      .poll(async () => {
        const { done } = RECORDS.jobs.parse(await send('GET', `/jobs/${job}`));
        return (
          done >= count ||
          JSON.stringify([done, await send('GET', '/dispatch'), await send('GET', '/attention')])
        );
      }, PATIENT)
      .toBe(true);
  return { ...shop, id, job, prints, expectDone };
}

export async function printFiveCopies(kind: DriverKind, printer: Target, snippet: string): Promise<void> {
  const { id, job, prints, expectDone, expectRecord } = await beginNight(kind, printer, snippet, 5);
  for (const count of [1, 2, 3, 4, 5]) await expectDone(count);
  await expectRecord(`/jobs/${job}`, { goodParts: 5, failed: 0 });
  await expectRecord(`/printers/${id}`, { cycles: 5 });
  const ejected = { outcome: 'done', attempt: { ejection: { cleared: true } } };
  expect(await prints()).toMatchObject(Array.from({ length: 5 }, () => ejected));
  expect(await printer.starts()).toHaveLength(5);
}

/** @param reason part of what the printer says about `snippet` */
export async function stopForFailedEjection(
  kind: DriverKind,
  printer: Target,
  snippet: string,
  reason: string,
) {
  const night = await beginNight(kind, printer, snippet, 2);
  const { id, job, send, execute, prints, expectDone, expectRecord } = night;
  await expectDone(1);
  const row: unknown = expect.objectContaining({
    subject: expect.objectContaining({ id }) as unknown,
    severity: expect.not.stringMatching('notice') as unknown,
    action: 'clearPlate',
  });
  await expectRecord('/attention', { items: expect.arrayContaining([row]) as unknown });
  expect(JSON.stringify(await send('GET', '/attention'))).toContain(reason);
  await expectRecord(`/printers/${id}`, { state: 'plate' });
  await expectRecord(`/jobs/${job}`, { goodParts: 1, failed: 0, running: 0, held: false });
  const failureReason: unknown = expect.stringContaining(reason);
  expect(await prints()).toMatchObject([
    { outcome: 'done', failureReason, attempt: { ejection: { cleared: false } } },
  ]);
  expect(await printer.starts()).toHaveLength(1);

  // The plate was all that kept the next copy from starting.
  await execute({ type: 'printer.clear', id, after: (await prints())[0]?.id });
  await expectDone(2);
  expect(await printer.starts()).toHaveLength(2);
}
