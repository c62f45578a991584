/** Real workstation processes, driven through the HTTP API to connect printers and print on them. */
import { randomUUID } from 'node:crypto';
import { expect, onTestFinished } from 'vitest';
import { z } from 'zod';
import { PrinterStatus } from '#shared/contract/printer-status.ts';
import { RECORDS } from '#shared/contract/v2.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { fetchAsOwner } from './owner.ts';
import { type ShopOptions, startShop } from './shop-processes.ts';
import { until } from './until.ts';

export const PATIENT = { timeout: 30_000 };
export const SPOOL_MG = 1_000_000;
export const Written = z.object({ id: z.string() });

/** Starts a shop that stops when the test ends. Its requests skip the workstations in `frozen`. */
export async function openPrinterShop(options?: ShopOptions) {
  const shop = await startShop(options);
  onTestFinished(() => shop.stopAll());
  const frozen = new Set<number>();
  const running = () => shop.numbers.filter((number) => shop.isRunning(number) && !frozen.has(number));

  /** Retries while there is no leader. */
  async function send(method: string, path: string, body?: object, at = running()[0] ?? 1): Promise<unknown> {
    const headers = {
      'content-type': 'application/json',
      ...(path === '/commands' && { 'idempotency-key': randomUUID() }),
    };
    const init = {
      method,
      ...(body && { headers, body: body instanceof Buffer ? new Uint8Array(body) : JSON.stringify(body) }),
    };
    const response = await until(`${method} ${path}`, async () => {
      const answer = await fetchAsOwner(`${shop.url(at)}/api/v2${path}`, init);
      return answer.status < 503 && answer;
    });
    const text = await response.text();
    expect(response.ok, `${path}: ${text}`).toBe(true);
    return text && JSON.parse(text);
  }
  const execute = async (command: object) => Written.parse(await send('POST', '/commands', command)).id;
  const status = async (id: string, at?: number) =>
    PrinterStatus.parse(await send('GET', `/printers/${id}/status`, undefined, at));
  const expectRecord = (path: string, fields: object) =>
    expect.poll(() => send('GET', path), PATIENT).toMatchObject(fields);
  const expectStatus = async (id: string, fields: object) => {
    for (const at of running()) await expect.poll(() => status(id, at), PATIENT).toMatchObject(fields);
  };
  /** Reads both records each time, because a better reading can replace the one that ended the print. */
  const expectCharged = (print: string, spool: string) =>
    expect
      .poll(async () => {
        const { usedMg } = RECORDS.prints.parse(await send('GET', `/prints/${print}`));
        return usedMg + RECORDS.spools.parse(await send('GET', `/spools/${spool}`)).remainingMg;
      }, PATIENT)
      .toBe(SPOOL_MG);
  const ownerOf = async (id: string) => {
    const { owner } = await status(id);
    const number = shop.numbers.find((candidate) => shop.id(candidate) === owner);
    if (number === undefined) throw new Error(`Printer ${id} has no owner.`);
    return number;
  };
  async function connect(kind: DriverKind, url: string, secret: string) {
    const id = await execute({ type: 'printer.create', maker: 'Test', model: 'Box' });
    await send('PUT', `/printers/${id}/connection`, { kind, url, secret });
    return id;
  }

  /** Loads an idle printer with PLA, starts a file on it, and resolves once the print is recorded as running. */
  async function printFile(id: string, bytes: Buffer) {
    const product = { maker: 'Test', material: 'PLA', colour: 'Black' };
    const spool = await execute({
      type: 'spool.create',
      filament: { product },
      totalMg: SPOOL_MG,
      remainingMg: SPOOL_MG,
    });
    await execute({ type: 'spool.move', id: spool, printer: id });
    await execute({ type: 'printer.clear', id });
    const fileId = Written.parse(await send('POST', '/files?name=lid', bytes)).id;
    const job = await execute({ type: 'job.create', fileId, spool });
    await execute({ type: 'job.start', id: job, printer: id });
    await expectStatus(id, { state: 'printing' });
    const print = z.string().parse(RECORDS.printers.parse(await send('GET', `/printers/${id}`)).print);
    await expectRecord(`/prints/${print}`, { attempt: { state: 'printing' } });

    async function expectEnding(outcome: string) {
      await expectRecord(`/prints/${print}`, { outcome });
      const { usedMg } = RECORDS.prints.parse(await send('GET', `/prints/${print}`));
      if (outcome === 'done') expect(usedMg).toBeGreaterThan(0);
      await expectCharged(print, spool);
      await expectRecord(`/printers/${id}`, { state: 'plate' });
    }
    return { job, expectEnding };
  }
  return {
    shop,
    frozen,
    running,
    send,
    execute,
    expectRecord,
    expectCharged,
    connect,
    expectStatus,
    ownerOf,
    printFile,
  };
}
