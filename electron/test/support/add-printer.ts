import { until } from './until.ts';
import { fetchAsOwner } from './owner.ts';

/**
 * Adds a printer through `/api/v1` with an idempotency key, so it is safe to retry. Resolves with the HTTP
 * status and rejects on a network error.
 */
export async function addPrinter(url: string, id: string): Promise<number> {
  const response = await fetchAsOwner(`${url}/api/v1/printers`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': `add ${id}` },
    body: JSON.stringify({ id, company: 'Prusa', model: 'MK4S' }),
  });
  return response.status;
}

/** Retries until the printer is added, since a workstation may have no leader just after startup. */
export async function addPrinterWithRetry(url: string, id: string): Promise<void> {
  await until(`printer ${id}`, async () => (await addPrinter(url, id).catch(() => 0)) === 201);
}
