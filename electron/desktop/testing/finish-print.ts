/** Uses /api/v1 to finish a print that leaves its spool low. */
import { fetchAsOwner } from '../../test/support/owner.ts';

async function send(url: string, method: 'POST' | 'PATCH', path: string, body: object): Promise<void> {
  const response = await fetchAsOwner(`${url}/api/v1/${path}`, {
    method,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
}

/**
 * Finishes J-1 (`bracket.gcode` on MK4S-1), leaving 50 g of 1000 g on S-0001.
 * @param url base URL of a workstation
 */
export async function finishPrint(url: string): Promise<void> {
  await send(url, 'POST', 'printers', { id: 'MK4S-1', company: 'Prusa', model: 'MK4S' });
  const spool = { id: 'S-0001', type: 'PLA', color: 'Blue' };
  await send(url, 'POST', 'filaments', {
    ...spool,
    total_weight_in_grams: 1000,
    remaining_weight_in_grams: 300,
  });
  const job = { id: 'J-1', printer_id: 'MK4S-1', filament_id: 'S-0001', filepath: 'bracket.gcode' };
  await send(url, 'POST', 'jobs', { ...job, print_weight_in_grams: 250 });
  await send(url, 'PATCH', 'jobs/J-1/status', { status: 'Running' });
  await send(url, 'PATCH', 'jobs/J-1/status', { status: 'Done' });
}
