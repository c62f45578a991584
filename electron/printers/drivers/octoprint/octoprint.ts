/** The driver for OctoPrint 1.x and 2.0. */
import { type CameraSource, type Connect, type ConnectOptions, type Driver, DriverError } from '../driver.ts';
import { HttpClient, type StatusProblems, optionalJson, parseJson } from '../http.ts';
import { Poller, withLifetime } from '../poller.ts';
import { CurrentProfile, Job, LastPrint, Printer, Settings, UploadedPath, Version } from './messages.ts';
import { watchPushes } from './push.ts';
import { Tracker } from './tracker.ts';

/** The model in a profile that nobody has edited. */
const PLACEHOLDER_MODEL = 'Generic RepRap Printer';

/** Passing through a buffer replaces lone surrogates, which `encodeURIComponent` refuses. */
const filePath = (path: string) =>
  `/api/files/local/${Buffer.from(path).toString().split('/').map(encodeURIComponent).join('/')}`;

export const connectOctoPrint: Connect = (options) => withLifetime(options, open);

async function open(options: ConnectOptions): Promise<Driver> {
  const http = new HttpClient(options, options.secret === '' ? {} : { 'X-Api-Key': options.secret });
  const description = await describe(http);

  async function lastPrintSucceeded(name: string) {
    const response = await http.request('GET', filePath(name));
    return response.status === 404 ? null : parseJson(http.check(response).body, LastPrint);
  }

  const tracker = new Tracker(lastPrintSucceeded);
  const poller = new Poller(options, async () => {
    const response = await http.request('GET', '/api/printer');
    const printer = response.status === 409 ? null : parseJson(http.check(response).body, Printer);
    await tracker.read(await http.get('/api/job', Job), printer);
    return tracker.report;
  });
  await poller.status();
  void watchPushes(http, options, ({ history, current = history, event }) => {
    if (current && tracker.push(current)) poller.publish(tracker.report);
    else if (current || (event && tracker.event(event))) poller.refresh();
  });

  async function command(path: string, json: object, problems: StatusProblems = { 409: 'refused' }) {
    http.check(await http.request('POST', path, { json }), problems);
    poller.refresh();
  }

  async function remove(name: string) {
    const response = await http.request('DELETE', filePath(name));
    if (response.status !== 404) http.check(response);
  }

  return {
    ...description,
    status: () => poller.status(),
    async upload(file) {
      const response = await http.request('POST', '/api/files/local', { file, form: {} });
      const path = parseJson(http.check(response).body, UploadedPath);
      if (path === file.name) return;
      // OctoPrint renamed the file, so nobody else would know what to delete.
      if (path !== null) await remove(path);
      throw new DriverError('badResponse', path ?? '');
    },
    start({ name }) {
      // OctoPrint also answers "already printing" while it is not connected to the printer.
      const conflict = ['offline', 'error'].includes(tracker.report.state) ? 'notReady' : 'busy';
      return command(
        filePath(name),
        { command: 'select', print: true },
        { 404: 'fileMissing', 409: conflict },
      );
    },
    controls: {
      pause: () => command('/api/job', { command: 'pause', action: 'pause' }),
      resume: () => command('/api/job', { command: 'pause', action: 'resume' }),
      cancel: () => command('/api/job', { command: 'cancel' }),
    },
    remove,
    async findRun(name) {
      // The history counts a cancel as a failure, so what the driver saw comes first.
      const { file, outcome } = await poller.status();
      if (file === name && outcome !== null) return { outcome, filamentUsedMm: null };
      const success = await lastPrintSucceeded(name);
      return success === null ? null : { outcome: success ? 'done' : 'failed', filamentUsedMm: null };
    },
  };
}

/** OctoPrint reports no identity, but another instance at the same address refuses the key. */
async function describe(http: HttpClient): Promise<Pick<Driver, 'info' | 'camera'>> {
  const version = await http.get('/api/version', Version);
  // These imitate enough of OctoPrint to look idle, but not to track a print.
  if (version.text !== null && /Moonraker|PrusaLink/.test(version.text))
    throw new DriverError('badResponse', version.text);
  const profile = optionalJson(await http.request('GET', '/api/printerprofiles'), CurrentProfile);
  const settings = optionalJson(await http.request('GET', '/api/settings'), Settings);
  return {
    info: {
      identity: null,
      fingerprint: null,
      name: settings?.appearance?.name ?? null,
      maker: null,
      model: profile?.model === PLACEHOLDER_MODEL ? null : (profile?.model ?? null),
      version: version.text ?? version.server,
      nozzleUm: profile?.extruder?.nozzleDiameter ?? null,
      slots: profile?.extruder?.count ?? null,
    },
    camera: cameraOf(settings?.webcam ?? null, http.url('/')),
  };
}

/**
 * Prefers the stream, whose address is meant for browsers. The snapshot's is meant for OctoPrint itself, and OctoPi
 * serves it on loopback only.
 */
export function cameraOf(webcam: Settings['webcam'], base: URL): CameraSource | null {
  if (webcam === null || webcam.webcamEnabled === false) return null;
  for (const [kind, address] of [
    ['mjpeg', webcam.streamUrl],
    ['snapshot', webcam.snapshotUrl],
  ] as const) {
    if (address === null || !URL.canParse(address, base.href)) continue;
    const url = new URL(address, base);
    if (!/^https?:$/.test(url.protocol) || url.pathname.endsWith('.m3u8')) continue;
    if (['localhost', '127.0.0.1', '[::1]'].includes(url.hostname)) url.hostname = base.hostname;
    return { kind, url: url.href };
  }
  return null;
}
