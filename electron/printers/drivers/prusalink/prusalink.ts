/** The driver for PrusaLink: in the Buddy firmware (MINI, MK4, XL, CORE One), or on a Raspberry Pi (MK3). */
import { setTimeout as sleep } from 'node:timers/promises';
import type { PrinterInfo } from '../../../../shared/contract/printer-status.ts';
import { type Connect, type ConnectOptions, type Driver, DriverError } from '../driver.ts';
import { type HttpClient, type HttpMethod, optionalJson, parseJson } from '../http.ts';
import { Poller, withLifetime } from '../poller.ts';
import { PrusaLinkClient } from './client.ts';
import { Cameras, Info, Job, Status, StorageList, Version } from './messages.ts';
import { Tracker } from './tracker.ts';

const MMU_SLOTS = 5;
const SNAPSHOT_INTERVAL_MS = 2000;
const MAX_SNAPSHOT_BYTES = 8 * 1024 * 1024;

export const connectPrusaLink: Connect = (options) => withLifetime(options, open);

async function open(options: ConnectOptions): Promise<Driver> {
  const http = new PrusaLinkClient(options);
  const info = await identify(http, options.identity);
  const hasCamera = optionalJson(await http.request('GET', '/api/v1/cameras'), Cameras) !== null;
  let storage = optionalJson(await http.request('GET', '/api/v1/storage'), StorageList);
  const filePath = (name: string) => `/api/v1/files/${storage ?? 'usb'}/${encodeURIComponent(name)}`;

  async function readJob() {
    const response = http.check(await http.request('GET', '/api/v1/job'));
    return response.status === 204 ? null : parseJson(response.body, Job);
  }

  const tracker = new Tracker();
  const poller = new Poller(options, async () => {
    const status = await http.get('/api/v1/status', Status);
    storage ??= status.storage;
    return tracker.read(
      status,
      status.printer.state === 'IDLE' && status.job === null ? null : await readJob(),
    );
  });
  await poller.status();

  async function commandJob(method: HttpMethod, action = '') {
    const { runId } = await poller.status();
    if (runId === null) throw new DriverError('refused');
    http.check(await http.request(method, `/api/v1/job/${runId}${action}`), {
      404: 'refused',
      409: 'refused',
    });
    poller.refresh();
  }

  return {
    info,
    camera: hasCamera ? { kind: 'frames', open: (signal) => snapshots(http, signal) } : null,
    status: () => poller.status(),
    async upload(file) {
      // Polling does not notice if another printer takes the address between two reads.
      await identify(http, info.identity).catch((error: unknown) => {
        if (error instanceof DriverError) options.onLost(error);
        throw error;
      });
      const response = await http.request('PUT', filePath(file.name), { file, headers: { Overwrite: '?1' } });
      // 404 means that there is no USB drive.
      http.check(response, { 404: 'notReady' });
    },
    async start({ name }) {
      http.check(await http.request('POST', filePath(name)), { 404: 'fileMissing' });
      poller.refresh();
    },
    controls: {
      pause: () => commandJob('PUT', '/pause'),
      resume: () => commandJob('PUT', '/resume'),
      cancel: () => commandJob('DELETE'),
    },
    async remove(name) {
      const response = await http.request('DELETE', filePath(name));
      if (response.status !== 404) http.check(response);
    },
  };
}

async function identify(http: HttpClient, expected: string | null): Promise<PrinterInfo> {
  const version = await http.get('/api/version', Version);
  const response = await http.request('GET', '/api/v1/info');
  const info = response.status === 404 ? null : parseJson(http.check(response).body, Info);
  const identity = info?.serial ?? null;
  if (expected !== null && identity !== expected) throw new DriverError('identityChanged', identity ?? '');
  return {
    identity,
    fingerprint: null,
    name: info?.name ?? version.hostname,
    maker: 'Prusa',
    // Only the Pi reports a model, as in "PrusaLink I3MK3S".
    model: version.original?.match(/I3(MK\w+)/)?.[1]?.replace('MK25', 'MK2.5') ?? null,
    version: version.server ?? version.text,
    nozzleUm: info?.nozzle_diameter ?? version.nozzle_diameter,
    // Without an MMU the number is unknown: an XL has up to five tools.
    slots: info?.mmu ? MMU_SLOTS : null,
  };
}

async function* snapshots(http: HttpClient, signal: AbortSignal): AsyncIterable<Uint8Array> {
  const request = { headers: { Accept: 'image/*' }, maxBytes: MAX_SNAPSHOT_BYTES };
  while (!signal.aborted) {
    const { status, body } = http.check(await http.request('GET', '/api/v1/cameras/snap', request));
    // 204 means that the camera has not taken a picture yet.
    if (status === 200) yield body;
    await sleep(SNAPSHOT_INTERVAL_MS, undefined, { signal }).catch(() => undefined);
  }
}
