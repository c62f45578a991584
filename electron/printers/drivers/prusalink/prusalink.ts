/** The driver for PrusaLink: in the Buddy firmware (MINI, MK4, XL, CORE One), or on a Raspberry Pi (MK3). */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ControlParams } from '#shared/contract/controls.ts';
import { storageProblem } from '#shared/contract/printer-status.ts';
import {
  type Connect,
  type ConnectOptions,
  type Controls,
  type Driver,
  DriverError,
  type Upload,
} from '../driver.ts';
import { type HttpClient, type HttpMethod, optionalJson } from '../http.ts';
import { Poller, withLifetime } from '../poller.ts';
import { PrusaLinkClient } from './client.ts';
import { Files, repeat } from './files.ts';
import { Cameras, type Status, Version } from './messages.ts';
import { Reader } from './reader.ts';
import { StoredFiles } from './stored-files.ts';

const SNAPSHOT_INTERVAL_MS = 2000;
const MAX_SNAPSHOT_BYTES = 8 * 1024 * 1024;
/** The Pi refuses starts for the 11 s that it shows a result. Buddy gives up on a silent upload after 10 s. */
const WAIT_MS = 15_000;
const WAIT_POLL_MS = 500;

export const connectPrusaLink: Connect = (options) => withLifetime(options, open);

async function open(options: ConnectOptions): Promise<Driver> {
  const http = new PrusaLinkClient(options);
  const reader = new Reader(http, await http.get('/api/version', Version), options.identity);
  const hasCamera = optionalJson(await http.request('GET', '/api/v1/cameras'), Cameras) !== null;
  const files = new Files(http, reader);
  const stored = new StoredFiles(http, reader);
  const poller = new Poller(options, () => reader.read());
  const readUptime = () => (reader.isPi ? undefined : http.readUptime());
  await readUptime();
  await poller.status();

  async function status() {
    await readUptime();
    reader.expire();
    return poller.status();
  }

  /** Polls for as long as the status meets `condition`, but at most `WAIT_MS`. */
  async function waitWhile(condition: (status: Status) => boolean, signal: AbortSignal) {
    const isOver = () => signal.aborted || reader.status === null || !condition(reader.status);
    if (!isOver()) await repeat(() => poller.status(), isOver, WAIT_MS, WAIT_POLL_MS);
  }

  async function upload(file: Upload) {
    // The Pi would accept the file, and then fail to read it.
    if (reader.isPi && file.format === 'bgcode') throw new DriverError('unsupportedFile');
    const report = await status();
    const problem = storageProblem(report);
    if (problem !== null) throw new DriverError(problem.code);
    // Once the Pi has run out of space in an upload, it takes no other until it is restarted.
    if (file.sizeBytes > (report.storage?.freeBytes ?? Infinity)) throw new DriverError('storageFull');
    await waitWhile(({ transfer }) => transfer !== null, file.signal);
    if (reader.status?.transfer) throw new DriverError('busy');
    await files.upload(file);
    if (reader.isPi)
      await waitWhile(({ printer }) => ['FINISHED', 'STOPPED'].includes(printer.state), file.signal);
  }

  async function commandJob(method: HttpMethod, action = '') {
    await poller.status();
    if (reader.jobId === null) throw new DriverError('refused');
    http.check(await http.request(method, `/api/v1/job/${reader.jobId}${action}`), {
      404: 'refused',
      409: 'refused',
    });
    poller.refresh();
  }

  async function commandPrinter(part: 'tool' | 'bed' | 'printhead', json: object) {
    http.check(await http.request('POST', `/api/printer/${part}`, { json }), {
      400: 'refused',
      409: 'refused',
    });
    poller.refresh();
  }

  async function preheat({ nozzleC, bedC }: ControlParams<'preheat'>) {
    if (nozzleC !== undefined)
      await commandPrinter('tool', { command: 'target', targets: { tool0: nozzleC } });
    if (bedC !== undefined) await commandPrinter('bed', { command: 'target', target: bedC });
  }

  /** The controls that only the Pi has (`web/controls.py` in prusa3d/Prusa-Link). */
  const piControls: Omit<Controls, 'cancel'> = {
    'set-speed': ({ percent }) => commandPrinter('printhead', { command: 'speed', factor: percent }),
    preheat,
    'cool-down': () => preheat({ nozzleC: 0, bedC: 0 }),
    home: () => commandPrinter('printhead', { command: 'home' }),
  };

  return {
    info: reader.info,
    camera: hasCamera ? { kind: 'frames', open: (signal) => snapshots(http, signal) } : null,
    uptime: () => (http.startedAt === null ? null : { startedAt: http.startedAt }),
    status,
    upload: (file) => stored.giveWayTo(() => upload(file)),
    async start({ name }) {
      await files.start(name);
      poller.refresh();
    },
    controls: {
      pause: () => commandJob('PUT', '/pause'),
      get resume() {
        return reader.tracker.needsAttention ? undefined : () => commandJob('PUT', '/resume');
      },
      cancel: () => commandJob('DELETE'),
      ...(reader.isPi && piControls),
    },
    remove: (name) => stored.giveWayTo(() => files.remove(name)),
    describeFile: (name) => stored.describe(name),
    download: (name, signal) => stored.download(name, signal),
    findRun: (name) => Promise.resolve(reader.tracker.declined === name ? 'declined' : null),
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
