/** Klipper printers, through Moonraker. Status is pushed over a WebSocket; files and commands go over HTTP. */
import type { z } from 'zod';
import type { PrinterProblemCode } from '../../../../shared/domain/printers/connection.ts';
import { type CameraSource, type Connect, type ConnectOptions, type Driver, DriverError } from '../driver.ts';
import { DEFAULT_TIMEOUT_MS, HttpClient, optionalJson, parseJson } from '../http.ts';
import { Poller, withLifetime } from '../poller.ts';
import { Equipment } from './changers/equipment.ts';
import { sendToolMap } from './changers/tool-map.ts';
import {
  DatabaseItem,
  History,
  HistoryChange,
  KlipperInfo,
  Metadata,
  ObjectList,
  QueryResult,
  RawStatus,
  ServerInfo,
  Uploaded,
  type Webcam,
  Webcams,
} from './messages.ts';
import { openRpc } from './rpc.ts';
import { Tracker, pastRun } from './tracker.ts';

/** Changes are pushed, so polling only has to notice a printer that hangs. */
const POLL_MS = 5000;
/** Klipper answers a pause or cancel only after the running G-code command, which may be a heat-up. */
const COMMAND_TIMEOUT_FACTOR = 60;
const API_PORT = '7125';
const CLIENT = { client_name: 'PrintRaft', version: '1', type: 'desktop', url: 'about:blank' };

/** The messages that prove that a command was not carried out. */
const REFUSALS: readonly (readonly [string, PrinterProblemCode])[] = [
  ['SD busy', 'busy'],
  ['Unable to open file', 'fileMissing'],
  ['Klippy Host not connected', 'notReady'],
];

export const connectMoonraker: Connect = (options) => withLifetime(options, open);

async function open(options: ConnectOptions): Promise<Driver> {
  const { secret, timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  const http = new HttpClient(options, secret === '' ? {} : { 'X-Api-Key': secret });
  const description = await describe(http, options.identity);
  const tracker = new Tracker();
  const poller = await watch(http, tracker, options);
  const { nozzles, trays } = tracker.report();

  async function command(action: string, limitMs = timeoutMs * COMMAND_TIMEOUT_FACTOR) {
    const response = await http.request('POST', `/printer/print/${action}`, { timeoutMs: limitMs });
    const refusal = REFUSALS.find(([message]) => response.body.includes(`"${message}"`));
    http.check(response, { [response.status]: refusal?.[1] });
  }

  const run = async (script: string, limitMs: number) =>
    http.check(await http.request('POST', '/printer/gcode/script', { json: { script }, timeoutMs: limitMs }));

  return {
    ...description,
    // Without trays, one extruder may still be fed by an unknown changer with any number of slots.
    info: { ...description.info, nozzleUm: nozzles[0]?.diameterUm ?? null, slots: trays.length || null },
    status: () => poller.status(),
    async upload(file) {
      if (file.format !== 'gcode') throw new DriverError('unsupportedFile');
      const response = await http.request('POST', '/server/files/upload', { file, form: { root: 'gcodes' } });
      // Moonraker may name the cause only in its traceback.
      if (response.body.includes('No space left')) throw new DriverError('storageFull');
      const { item } = parseJson(http.check(response, { 403: 'busy' }).body, Uploaded);
      // The file may grow, because Moonraker can add object labels to it.
      if (item.path !== file.name || (item.size ?? Infinity) < file.sizeBytes)
        throw new DriverError('badResponse');
    },
    async start({ name, trays }) {
      await sendToolMap(
        { run, status: () => poller.status(), changer: () => tracker.changer, timeoutMs },
        trays,
      );
      await command(`start?filename=${encodeURIComponent(name)}`, timeoutMs);
    },
    controls: {
      pause: () => command('pause'),
      resume: () => command('resume'),
      cancel: () => command('cancel'),
    },
    async remove(name) {
      const response = await http.request('DELETE', `/server/files/gcodes/${encodeURIComponent(name)}`);
      const gone =
        response.status === 404 || (response.status === 400 && response.body.includes('Invalid file path'));
      if (!gone) http.check(response, { 403: 'busy' });
    },
    async findRun(name) {
      const response = await http.request('GET', '/server/history/list?limit=50');
      if (response.status === 404) return null;
      const job = parseJson(http.check(response).body, History).jobs.find(
        ({ filename }) => filename === name,
      );
      return job ? pastRun(job) : null;
    },
  };
}

async function optional<T>(http: HttpClient, path: string, schema: z.ZodType<T>): Promise<T | null> {
  return optionalJson(await http.request('GET', path), schema);
}

async function describe(http: HttpClient, expected: string | null): Promise<Pick<Driver, 'info' | 'camera'>> {
  const server = await http.get('/server/info', ServerInfo);
  const [instance, klipper, cameras] = await Promise.all([
    optional(http, '/server/database/item?namespace=moonraker&key=instance_id', DatabaseItem),
    optional(http, '/printer/info', KlipperInfo),
    optional(http, '/server/webcams/list', Webcams),
  ]);
  const name = klipper?.hostname ?? null;
  // The host name stands in for a missing instance id, but is known only while Klipper runs.
  const identity = instance?.value ?? name;
  if (expected !== null && expected !== identity && expected !== name) {
    throw new DriverError(identity === null ? 'notReady' : 'identityChanged');
  }
  return {
    info: {
      identity: expected ?? identity,
      fingerprint: null,
      name,
      maker: null,
      model: null,
      version: server.moonraker_version,
      nozzleUm: null,
      slots: null,
    },
    camera: cameraOf(cameras?.webcams ?? [], http.url('/')),
  };
}

/** A relative address is served by the web interface, not on Moonraker's own port. */
export function cameraOf(webcams: readonly Webcam[], api: URL): CameraSource | null {
  const base = new URL(api);
  if (base.port === API_PORT) base.port = '';
  for (const { enabled, service, stream_url, snapshot_url } of webcams) {
    const kind = service?.includes('mjpeg') && stream_url !== null ? 'mjpeg' : 'snapshot';
    const address = kind === 'mjpeg' ? stream_url : snapshot_url;
    if (enabled === false || address === null || !URL.canParse(address, base.href)) continue;
    const url = new URL(address, base);
    if (['localhost', '127.0.0.1', '[::1]'].includes(url.hostname)) url.hostname = base.hostname;
    if (/^https?:$/.test(url.protocol)) return { kind, url: url.href };
  }
  return null;
}

/** Subscribes to Klipper's objects, and resolves after the first report. */
async function watch(http: HttpClient, tracker: Tracker, options: ConnectOptions): Promise<Poller> {
  const { secret, pollMs = POLL_MS } = options;
  const poller = new Poller({ ...options, pollMs }, read);
  let subscribed = false;
  let reported = false;

  const call = await openRpc(http.url('/websocket'), options, (method, param) => {
    switch (method) {
      case 'notify_status_update': {
        const changes = RawStatus.safeParse(param).data;
        if (changes === undefined) return options.onLost(new DriverError('badResponse'));
        if (subscribed) tracker.update(changes);
        break;
      }
      case 'notify_history_changed':
        tracker.job = HistoryChange.safeParse(param).data?.job ?? null;
        break;
      case 'notify_klippy_disconnected':
        subscribed = false;
        tracker.reset();
        break;
      case 'notify_klippy_ready':
      case 'notify_klippy_shutdown':
        // A restart of Klipper ends the subscription, although the socket stays open.
        subscribed = false;
        if (reported) poller.refresh();
        return;
      default:
        return;
    }
    if (reported) poller.publish(tracker.report());
  });

  /** Uses the socket, so that the answer is ordered with the pushed changes. Returns false if Klipper is away. */
  async function load(verb: 'query' | 'subscribe'): Promise<boolean> {
    if (verb === 'subscribe') {
      const objects = (await optional(http, '/printer/objects/list', ObjectList))?.objects ?? [];
      const equipment = await Equipment.find(http, objects);
      tracker.findSensors(objects);
      tracker.equip(equipment);
    }
    const { result, error } = await call(`printer.objects.${verb}`, { objects: tracker.fields });
    if (error) return false;
    const status = QueryResult.safeParse(result).data?.status;
    if (status === undefined) throw new DriverError('badResponse');
    tracker.update(status);
    return true;
  }

  async function read() {
    subscribed = (subscribed && (await load('query'))) || (await load('subscribe'));
    if (!subscribed) tracker.reset();
    const { file, runId, outcome } = tracker.report();
    if (file !== null && runId === null) {
      const known = tracker.job;
      const history = await optional(http, '/server/history/list?limit=1', History);
      if (tracker.job === known) tracker.job = history?.jobs[0] ?? null;
    }
    if (file !== null && outcome === null && tracker.estimate?.file !== file) {
      const metadata = await optional(
        http,
        `/server/files/metadata?filename=${encodeURIComponent(file)}`,
        Metadata,
      );
      tracker.estimate = { file, seconds: metadata?.estimated_time ?? null };
    }
    reported = true;
    return tracker.report();
  }

  const { error } = await call('server.connection.identify', {
    ...CLIENT,
    ...(secret !== '' && { api_key: secret }),
  });
  if (/Unauthorized|API Key/i.test(error?.message ?? ''))
    throw new DriverError(secret === '' ? 'keyMissing' : 'wrongKey');
  await poller.status();
  return poller;
}
