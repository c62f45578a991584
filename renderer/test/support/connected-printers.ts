/** Sets up simulated printers in a running shop. `url` is any workstation's. */
import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import type { RunningPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';

/** Adds a sample file to the library and returns its id. */
export async function uploadSample(url: string, name: string, ...tags: string[]): Promise<string> {
  const query = new URLSearchParams([['name', name], ...tags.map((tag) => ['tag', tag])]);
  const body = await readFile(samplePath(name));
  const response = await fetchAsOwner(`${url}/api/v2/files?${query.toString()}`, { method: 'POST', body });
  return z.object({ id: z.string() }).parse(await response.json()).id;
}

/** Connects an idle printer and waits for its first report. */
export async function connectPrinter(
  url: string,
  id: string,
  kind: DriverKind,
  running: RunningPrinter,
): Promise<void> {
  const response = await fetchAsOwner(`${url}/api/v2/printers/${id}/connection`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ kind, url: running.url, secret: running.secret }),
  });
  if (!response.ok) throw new Error(await response.text());
  await waitForPrinter(url, id, 'idle');
}

export async function waitForPrinter(url: string, id: string, state: PrinterStatus['state']): Promise<void> {
  const deadline = Date.now() + 30_000;
  for (;;) {
    const status: unknown = await (await fetchAsOwner(`${url}/api/v2/printers/${id}/status`)).json();
    if (PrinterStatus.safeParse(status).data?.state === state) return;
    if (Date.now() > deadline) throw new Error(`${id} is not ${state}: ${JSON.stringify(status)}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}
