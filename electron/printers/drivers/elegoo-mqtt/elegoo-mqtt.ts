/**
 * The Elegoo Centauri Carbon 2 in LAN Only mode. It sends only what one of these does:
 * - ELEGOO-3D/elegoo-link, the maker's SDK: discovery, registration, status, Canvas, upload, download, start, pause, stop
 * - bjan/pycentauri: resume, heaters, light, history, listing and deleting files, and the pace of requests
 * - danielcherubini/elegoo-homeassistant (`docs/CC2_PROTOCOL.md`): a file's details
 */
import { ELEGOO_MQTT_START_OPTIONS } from '#shared/drivers/elegoo-mqtt.ts';
import { resolveStartOptions } from '#shared/drivers/start-options.ts';
import { networkError } from '../address.ts';
import {
  type Connect,
  type ConnectOptions,
  type Controls,
  type Driver,
  DriverError,
  type StartRequest,
  STOCK_NOZZLE_UM,
} from '../driver.ts';
import { DEFAULT_TIMEOUT_MS, encodePath, HttpClient } from '../http.ts';
import { withLifetime } from '../poller.ts';
import { receiving } from '../reception.ts';
import { slotMap } from './canvas.ts';
import { DISCOVERY_PORT } from './discovery.ts';
import { Attributes, FileDetails, FileList, METHOD } from './messages.ts';
import type { Priority } from './pacer.ts';
import { descriptionOf, runsOf } from './records.ts';
import type { Session } from './session.ts';
import { Watch } from './watch.ts';
import { findSerial, getSystemInfo, sendFile } from './web.ts';

/** The password of a printer without an access code. */
const DEFAULT_PASSWORD = '123456';
/** The least time between two requests, which must arrive 2 s apart. `pollMs` overrides it. */
const GAP_MS = 2050;
/** A start that has waited longer, as in a frozen process, is not sent. */
const MAX_START_WAIT_MS = 5000;
const FILES_PER_PAGE = 200;
const MAX_FILES = 5000;

function parseAddress(address: string) {
  if (!URL.canParse(address)) throw new DriverError('unreachable');
  const { hostname, port, searchParams } = new URL(address);
  const portOf = (name: string, usual: number) => Number(searchParams.get(name) ?? usual);
  return {
    port: Number(port || 1883),
    discoveryPort: portOf('discovery', DISCOVERY_PORT),
    webUrl: `http://${hostname}:${portOf('http', 80)}`,
    cameraUrl: `http://${hostname}:${portOf('camera', 8080)}/?action=stream`,
  };
}

/** Firmware before 02.01 does not answer a deletion. */
function canDelete(version: string | null): boolean {
  const [major = 0, minor = 0] = version?.match(/\d+/g)?.map(Number) ?? [];
  return major > 2 || (major === 2 && minor >= 1);
}

async function start({ session, tracker }: Watch, request: StartRequest): Promise<void> {
  const options = resolveStartOptions(ELEGOO_MQTT_START_OPTIONS, null, request.options);
  const askedAt = performance.now();
  const params = () => {
    if (tracker.report().state !== 'idle' || performance.now() - askedAt > MAX_START_WAIT_MS)
      throw new DriverError('busy');
    const config = {
      delay_video: options.timelapse === 'on',
      printer_check: options.bedLevelling === 'on',
      print_layout: options.plateSide === 'smooth' ? 'B' : 'A',
      bedlevel_force: false,
      slot_map: slotMap(tracker.canvas, request.trays),
    };
    request.ensureInTime?.();
    return { storage_media: 'local', filename: request.name, config };
  };
  await session.request({ method: METHOD.start, params, priority: 'print' });
}

function controlsOf(watch: Watch): Controls {
  const send = async (priority: Priority, method: number, params: object = {}) => {
    await watch.session.request({ method, params: () => params, priority });
    watch.refresh(METHOD.status, 'status');
  };
  return {
    pause: () => send('print', METHOD.pause),
    resume: () => send('print', METHOD.resume),
    cancel: () => send('print', METHOD.stop),
    preheat: ({ nozzleC, bedC }) => send('setting', METHOD.heat, { extruder: nozzleC, heater_bed: bedC }),
    'cool-down': () => send('setting', METHOD.heat, { extruder: 0, heater_bed: 0 }),
    'set-light': ({ on }) => send('setting', METHOD.light, { power: Number(on) }),
  };
}

/** Firmware that does not know the method has no record of anything. */
const readHistory = ({ session }: Watch) =>
  session.request({ method: METHOD.history, priority: 'background' }).catch((error: unknown) => {
    if (networkError(error).code !== 'unsupportedControl') throw error;
    return { history_task_list: [] };
  });

/** The printer has no single code for a missing file. */
function asMissing(error: unknown): never {
  throw networkError(error).code === 'refused' ? new DriverError('fileMissing') : error;
}

async function isListed(session: Session, name: string, offset = 0): Promise<boolean> {
  const params = () => ({ storage_media: 'local', offset, limit: FILES_PER_PAGE });
  const page = FileList.safeParse(
    await session.request({ method: METHOD.files, params, priority: 'status' }),
  );
  if (!page.success || offset > MAX_FILES) throw new DriverError('badResponse');
  const { file_list: files, total } = page.data;
  if (files.some(({ filename }) => filename === name)) return true;
  const next = offset + files.length;
  return next > offset && next < (total ?? 0) && isListed(session, name, next);
}

async function remove({ session, tracker }: Watch, name: string): Promise<void> {
  const params = () => {
    const { state, file, outcome } = tracker.report();
    // Deleting the file of a print can end it. One that has just begun has no name yet.
    if ((file === name && outcome === null) || (state === 'busy' && tracker.needsStatus))
      throw new DriverError('busy');
    return { storage_media: 'local', file_path: [name] };
  };
  try {
    await session.request({ method: METHOD.deleteFiles, params, priority: 'status' });
  } catch (error) {
    // No source says which code means that the file was already gone.
    if (networkError(error).code === 'timeout' || (await isListed(session, name))) throw error;
  }
}

async function open(options: ConnectOptions): Promise<Driver> {
  const { port, discoveryPort, webUrl, cameraUrl } = parseAddress(options.url);
  const { timeoutMs = DEFAULT_TIMEOUT_MS, pollMs: gapMs = GAP_MS } = options;
  const password = options.secret || DEFAULT_PASSWORD;
  const web = { ...options, url: webUrl, password, timeoutMs };
  const http = new HttpClient(web, { 'X-Token': password });
  const serial = await findSerial(http, web, discoveryPort);
  if (options.signal.aborted) throw new DriverError('unreachable');
  const watch = new Watch({ ...options, port, serial, password, timeoutMs, gapMs });
  const { hostname: name, machine_model: model, software_version } = Attributes.parse(await watch.open());
  const version = software_version.ota_version;
  const slots = watch.tracker.report().trays.at(-1)?.slot ?? null;
  const mayBePrinting = () => !['idle', 'error'].includes(watch.tracker.report().state);

  return {
    info: {
      identity: serial,
      fingerprint: null,
      name,
      maker: 'Elegoo',
      model,
      version,
      nozzleUm: STOCK_NOZZLE_UM,
      slots,
    },
    camera: watch.tracker.status.external_device.camera === 0 ? null : { kind: 'mjpeg', url: cameraUrl },
    controls: controlsOf(watch),
    status: () => watch.status(),
    start: (request) => start(watch, request),
    ...(canDelete(version) && { remove: (file) => remove(watch, file) }),
    async upload(file) {
      await receiving(options.reception, () => sendFile(web, file));
      // Some firmware is said to ignore the MD5, and some does not describe its files.
      const { size } = FileDetails.parse(await watch.fileDetails(file.name, 'status').catch(() => ({})));
      if (size !== null && size !== file.sizeBytes) throw new DriverError('fileDiffers');
    },
    async findRun(file) {
      const outcome = runsOf(await readHistory(watch), mayBePrinting()).find(
        (run) => run.file === file,
      )?.outcome;
      return outcome === undefined || outcome === 'interrupted'
        ? (outcome ?? null)
        : { outcome, filamentUsedMm: null };
    },
    async listRuns(limit) {
      const result = await readHistory(watch);
      const isPrinting = mayBePrinting();
      const clock = await getSystemInfo(http, password).catch(() => undefined);
      return runsOf(result, isPrinting, clock).reverse().slice(0, limit);
    },
    describeFile: (file) => watch.fileDetails(file, 'background').then(descriptionOf, asMissing),
    async download(file, signal) {
      const path = `/download?X-Token=${encodeURIComponent(password)}&file_name=${encodePath(file)}`;
      return { fileName: file.slice(file.lastIndexOf('/') + 1), ...(await http.download(path, { signal })) };
    },
  };
}

export const connectElegooMqtt: Connect = (options) => withLifetime(options, open);
