/** Klipper printers, through Moonraker. Status is pushed over a WebSocket; files and commands go over HTTP. */
import type { PrinterProblemCode } from '#shared/domain/printers/connection-schema.ts';
import {
  type CameraSource,
  type Connect,
  type ConnectOptions,
  type Controls,
  type Driver,
  DriverError,
} from '../driver.ts';
import { END_PROMPT, heatCommands } from '../gcode.ts';
import { DEFAULT_TIMEOUT_MS, HttpClient, parseJson } from '../http.ts';
import { withLifetime } from '../poller.ts';
import { receiving } from '../reception.ts';
import { SAFE_NAME } from './changers/changer.ts';
import { mapReplacedBy, restoreToolMap, sendToolMap } from './changers/tool-map.ts';
import { describeFile, download } from './files.ts';
import { listRuns } from './history.ts';
import { underAcceptedHost } from './host-name.ts';
import { Host } from './host.ts';
import { marksOf } from './marks.ts';
import {
  DatabaseItem,
  History,
  KlipperInfo,
  ServerInfo,
  SystemInfo,
  type Webcam,
  Webcams,
} from './messages.ts';
import { excludeCommand, readLayout } from './objects.ts';
import { type Expectation, sendChecked } from './refusals.ts';
import { Tracker } from './tracker.ts';
import { pastRun, shutdownFault } from './outcomes.ts';
import { upload } from './upload.ts';
import { optional, watch } from './watch.ts';

/** Klipper answers a pause or cancel only after the running G-code command, which may be a heat-up. */
const COMMAND_TIMEOUT_FACTOR = 60;
const API_PORT = '7125';

/** The messages that prove that a command was not carried out. */
const REFUSALS: readonly (readonly [string, PrinterProblemCode])[] = [
  ['SD busy', 'busy'],
  ['Unable to open file', 'fileMissing'],
  ['Klippy Host not connected', 'notReady'],
];

export const connectMoonraker: Connect = (options) =>
  underAcceptedHost(options, (url) => withLifetime({ ...options, url }, open));

async function open(options: ConnectOptions): Promise<Driver> {
  const { secret, timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  const http = new HttpClient(options, secret === '' ? {} : { 'X-Api-Key': secret });
  const { awaitsKlipper, ...description } = await describe(http, options.identity);
  const host = new Host(http);
  const tracker = new Tracker(host, () => performance.now());
  const status = await watch(http, host, tracker, awaitsKlipper ? untilKlipperRuns(options) : options);
  if (options.signal.aborted) throw new DriverError('notReady');
  const { nozzles, trays } = tracker.report();
  const history = await optional(http, '/server/history/list?limit=50', History);
  const halted = history?.jobs.find((job) => job.status === 'klippy_shutdown');
  const lastShutdown = halted?.job_id
    ? { runId: halted.job_id, fault: shutdownFault(halted, await host.readConsole()) }
    : undefined;

  async function request(action: string, limitMs: number) {
    const response = await http.request('POST', `/printer/print/${action}`, { timeoutMs: limitMs });
    const refusal = REFUSALS.find(([message]) => response.body.includes(`"${message}"`));
    http.check(response, { [response.status]: refusal?.[1] });
  }

  const command = (
    action: string,
    hasWorked: Expectation['hasWorked'],
    limitMs = timeoutMs * COMMAND_TIMEOUT_FACTOR,
  ) => sendChecked(tracker, status, () => request(action, limitMs), { hasWorked });

  const run = async (script: string, limitMs: number) =>
    http.check(await http.request('POST', '/printer/gcode/script', { json: { script }, timeoutMs: limitMs }));

  const mapped = { run, status, changer: () => tracker.changer, timeoutMs };

  async function post(path: string, json?: object) {
    const response = await http.request('POST', path, {
      json,
      timeoutMs: timeoutMs * COMMAND_TIMEOUT_FACTOR,
    });
    http.check(response, { 400: 'refused', 503: 'notReady' });
  }
  function script(...lines: string[]) {
    const json = { script: lines.join('\n') };
    return sendChecked(tracker, status, () => post('/printer/gcode/script', json), json);
  }

  return {
    ...description,
    // Without trays, one extruder may still be fed by an unknown changer with any number of slots.
    info: { ...description.info, nozzleUm: nozzles[0]?.diameterUm ?? null, slots: trays.length || null },
    lastShutdown,
    get commands() {
      return host.commands;
    },
    uptime: () => ({ startedAt: host.startedAt }),
    status,
    upload: (file) => receiving(options.reception, () => upload(http, file)),
    async start({ name, trays }) {
      // The last print's prompt would cover Klipper's screens during this one.
      if (tracker.console.prompt?.isObsolete && tracker.report().state === 'idle')
        await run(END_PROMPT, timeoutMs).catch(() => undefined);
      await sendToolMap(mapped, trays);
      // Klipper would throw a paused print away, and hold the start back until a running command ends.
      const { state, busyWith } = tracker.report();
      if (state === 'off') throw new DriverError('switchedOff');
      if (state === 'busy' || state === 'paused') throw new DriverError('busy', busyWith?.text);
      await command(`start?filename=${encodeURIComponent(name)}`, ({ file }) => file === name, timeoutMs);
    },
    mapReplacedBy: (trays) => mapReplacedBy(tracker.changer, trays),
    restoreMap: (map) => restoreToolMap(mapped, map),
    async setTray(setting) {
      const { changer } = tracker;
      const tray = changer?.trays[setting.slot - 1];
      const isSettable = tray?.external === false && tray.tag === null && SAFE_NAME.test(setting.material);
      const lines = isSettable ? changer?.describe?.(setting).join('\n') : undefined;
      if (!lines) throw new DriverError('refused');
      await run(lines, timeoutMs);
    },
    controls: {
      pause: () => command('pause', ({ state }) => state !== 'printing'),
      resume: () => command('resume', ({ state }) => state !== 'paused'),
      cancel() {
        tracker.noteCancel();
        return command('cancel', ({ state }) => state !== 'printing' && state !== 'paused');
      },
      get 'skip-objects'() {
        const skip: Controls['skip-objects'] = async ({ objects }) => script(...objects.map(excludeCommand));
        return tracker.fittings.canSkip ? skip : undefined;
      },
      'set-speed': ({ percent }) => script(`M220 S${percent}`),
      preheat: ({ nozzleC, bedC }) =>
        script(...heatCommands({ nozzleC, bedC: tracker.fittings.limits.bedC > 0 ? bedC : undefined })),
      'close-prompt': () => script(END_PROMPT),
      'cool-down': () => script('TURN_OFF_HEATERS'),
      home: () => script('G28'),
      get 'set-light'(): Controls['set-light'] {
        const { light } = tracker.fittings;
        return light ? ({ on }) => script(light.command(on)) : undefined;
      },
      'restart-firmware': () => post('/printer/firmware_restart'),
      // Unlike a script with `M112`, it does not wait for the running command.
      'emergency-stop': () => post('/printer/emergency_stop'),
    },
    layout: () => readLayout(http),
    async remove(name) {
      const response = await http.request('DELETE', `/server/files/gcodes/${encodeURIComponent(name)}`);
      const gone =
        response.status === 404 || (response.status === 400 && response.body.includes('Invalid file path'));
      if (!gone) http.check(response, { 403: 'busy' });
    },
    async findRun(name) {
      const response = await http.request('GET', '/server/history/list?limit=50');
      if (response.status === 404) return null;
      const job = parseJson(http.check(response).body, History).jobs.findLast(
        ({ filename }) => filename === name,
      );
      return job ? pastRun(job, await host.readConsole()) : null;
    },
    listRuns: (limit) => listRuns(http, host, tracker, limit),
    describeFile: (name) => describeFile(http, name),
    download: (name, signal) => download(http, name, signal),
  };
}

/** Only Klipper knows the host name. Connecting again has it checked before the printer counts as usable. */
const untilKlipperRuns = (options: ConnectOptions): ConnectOptions => ({
  ...options,
  onReport(report) {
    if (['offline', 'off', 'error'].includes(report.state)) options.onReport(report);
    else options.onLost(new DriverError('notReady'));
  },
});

type Description = Pick<Driver, 'info' | 'camera'> & Readonly<{ awaitsKlipper: boolean }>;

async function describe(http: HttpClient, expected: string | null): Promise<Description> {
  const server = await http.get('/server/info', ServerInfo);
  const [instance, klipper, cameras, system] = await Promise.all([
    optional(http, '/server/database/item?namespace=moonraker&key=instance_id', DatabaseItem),
    optional(http, '/printer/info', KlipperInfo),
    optional(http, '/server/webcams/list', Webcams),
    optional(http, '/machine/system_info', SystemInfo),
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
      marks: marksOf(klipper, system),
      name,
      maker: null,
      model: null,
      version: server.moonraker_version,
      nozzleUm: null,
      slots: null,
    },
    awaitsKlipper: klipper === null && server.klippy_state !== 'ready',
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
