/** The driver for OctoPrint 1.x and 2.0. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { z } from 'zod';
import { type PrinterReport, unknownTray } from '#shared/contract/printer-status.ts';
import { NO_MARKS } from '#shared/domain/machines/schema.ts';
import { within } from '../../../platform/deadline.ts';
import {
  type CameraSource,
  type Connect,
  type ConnectOptions,
  type Controls,
  type Driver,
  DriverError,
  type Upload,
} from '../driver.ts';
import { END_PROMPT, heatCommands } from '../gcode.ts';
import { HttpClient, type StatusProblems, optionalJson, parseJson } from '../http.ts';
import { Poller, withLifetime } from '../poller.ts';
import { cancelObjects, coolCommands, limitsOf, readLayout } from './controls.ts';
import {
  CancelledObjects,
  CancellingError,
  ConnectionState,
  CurrentProfile,
  FileDetails,
  FreeBytes,
  Job,
  LastPrint,
  MAX_TOOLS,
  Printer,
  type Profile,
  SerialPort,
  Settings,
  UploadedPath,
  Version,
} from './messages.ts';
import { watchPushes } from './push.ts';
import { describeFile, download, filePath, listRuns } from './records.ts';
import { isIntact } from './stored-file.ts';
import { IN_PRINT } from './terminal.ts';
import { Tracker } from './tracker.ts';

/** The model in a profile that nobody has edited. */
const PLACEHOLDER_MODEL = 'Generic RepRap Printer';
/** Leaves time for the answer within the 2 s that `onAlive` allows. */
const POLL_MS = 1800;
/** The profile and the free space are read with every so many polls, and when they are known to have changed. */
const POLLS_PER_PROFILE = 5;
const POLLS_PER_STORAGE = 30;
const POLLS_PER_OBJECTS = 3;
/** A print's progress is pushed twice a second. While that goes on, one poll in so many is enough. */
const POLLS_WHILE_PUSHED = 5;
const RECENT_PUSH_MS = 1000;
/** How long the first report waits for the terminal, without which a printer in use would look idle. */
const TERMINAL_WAIT_MS = 2000;
/** How far the terminal, which is pushed twice a second, may be behind. */
const TERMINAL_LAG_MS = 1200;
/** What Marlin says first after a reset. Opening the serial port usually causes one. */
const FIRMWARE_START = /^(?:Recv:|<<<) start\s*$/;
const CONFLICTS: Partial<Record<PrinterReport['state'], DriverError['code']>> = {
  off: 'switchedOff',
  offline: 'notReady',
  error: 'notReady',
};

export const connectOctoPrint: Connect = (options) => withLifetime(options, open);

async function open(options: ConnectOptions): Promise<Driver> {
  const headers: Record<string, string> = options.secret === '' ? {} : { 'X-Api-Key': options.secret };
  const http = new HttpClient(options, headers);
  /** Null if this version lacks the resource, or the key's user may not read it. */
  const optional = async <T>(path: string, schema: z.ZodType<T>) =>
    optionalJson(await http.request('GET', path), schema);
  const version = await readVersion(http);
  const settings = await optional('/api/settings', Settings);
  const { identity, name } = identityOf(settings);
  if (options.identity !== null && options.identity !== identity)
    throw new DriverError('identityChanged', name ?? '');

  // Only an open socket shows that the same server still answers at this address.
  const server = { hasSocket: false, hasTerminal: false, isChecked: true, pushedState: '' };
  async function checkServer() {
    if (server.isChecked) return;
    server.isChecked = true;
    const now = identityOf(await optional('/api/settings', Settings));
    if (now.identity !== identity || now.name !== name)
      throw new DriverError('identityChanged', now.name ?? '');
  }

  let profile = null as Profile | null;
  let storage: PrinterReport['storage'] = null;
  const pollsUntil = { profile: 0, storage: 0, objects: 0, port: 0 };
  /**
   * The last serial port. OctoPrint forgets it when it disconnects, and would then try every port, even another
   * printer's.
   */
  let port = null as z.output<typeof SerialPort> | null;
  async function readMachine() {
    if (--pollsUntil.profile <= 0) {
      pollsUntil.profile = POLLS_PER_PROFILE;
      profile = (await optional('/api/printerprofiles', CurrentProfile)) ?? profile;
    }
    if (--pollsUntil.port <= 0) {
      pollsUntil.port = POLLS_PER_STORAGE;
      port = (await optional('/api/connection', SerialPort)) ?? port;
    }
    if (--pollsUntil.storage <= 0) {
      pollsUntil.storage = POLLS_PER_STORAGE;
      // The free space comes with a list of all files, which can be too long to read. Version 1.11 fails to filter it.
      const freeBytes = await optional('/api/files/local', FreeBytes).catch(() => null);
      if (freeBytes === null) pollsUntil.storage *= 10;
      storage = freeBytes === null ? null : { state: 'ready', freeBytes };
    }
  }

  async function lastPrint(name: string) {
    const response = await http.request('GET', filePath(name));
    return response.status === 404 ? null : parseJson(http.check(response).body, LastPrint);
  }

  const tracker = new Tracker({
    lastPrint,
    cancellingError: () => optional('/api/printer/error', CancellingError),
  });
  const report = (): PrinterReport => ({
    ...tracker.report,
    ...extrudersOf(profile),
    storage,
    limits: limitsOf(profile),
    speedPercent: tracker.terminal.speedPercent,
    complaints: server.hasTerminal ? tracker.complaints : null,
  });
  /** The Cancel Objects plugin pushes nothing when an object is cancelled, and forgets its list at the end. */
  async function readObjects() {
    const { file, outcome } = tracker.report;
    if (file === null || outcome !== null) pollsUntil.objects = 0;
    else if (settings?.plugins?.cancelobject && --pollsUntil.objects <= 0) {
      pollsUntil.objects = POLLS_PER_OBJECTS;
      const response = await http
        .request('POST', '/api/plugin/cancelobject', { json: { command: 'objlist' } })
        .catch(() => null);
      const objects = response && optionalJson(response, CancelledObjects);
      if (objects) tracker.cancelledObjects = objects;
    }
  }

  let onPushedRest: (() => void) | undefined;
  async function read() {
    await checkServer();
    await readMachine();
    await readObjects();
    const response = await http.request('GET', '/api/printer');
    const printer = response.status === 409 ? null : parseJson(http.check(response).body, Printer);
    options.onAlive();
    const job = await http.get('/api/job', Job);
    // A print's outcome must come with its last complaints, which may still be on their way.
    if (job.state === 'Operational' && server.hasTerminal && IN_PRINT.test(server.pushedState))
      await within(TERMINAL_LAG_MS, new Promise<void>((resolve) => (onPushedRest = resolve)), null);
    // Version 2.0 can go on saying "Starting" for a whole print. Only the connection's state is never a stale copy.
    const connection = job.state.startsWith('Starting')
      ? await optional('/api/connection', ConnectionState)
      : null;
    await tracker.read(job, printer, connection?.startsWith('Printing'));
    return report();
  }
  let pushedAt = -Infinity;
  let pollsWhilePushed = 0;
  const maySkipPoll = () =>
    performance.now() - pushedAt < RECENT_PUSH_MS &&
    tracker.report.state === 'printing' &&
    !settings?.plugins?.cancelobject &&
    ++pollsWhilePushed % POLLS_WHILE_PUSHED !== 0;
  const poller = new Poller({ pollMs: POLL_MS, ...options }, read, maySkipPoll);
  function status() {
    server.isChecked &&= server.hasSocket;
    pollsUntil.profile = 0;
    return poller.status();
  }

  /** OctoPrint gives no uptime, so only a restart during this connection is known. */
  let startedAt = -Infinity;
  await new Promise<void>((resolve) => {
    const { terminal } = tracker;
    void sleep(TERMINAL_WAIT_MS, undefined, { signal: options.signal }).then(resolve, resolve);
    void watchPushes(http, options, {
      onPush({ history, current = history, event }) {
        options.onAlive();
        server.hasSocket = true;
        if (history) terminal.reset();
        const { outcome, filePosition } = tracker.report;
        const byte = outcome === null ? (filePosition?.byte ?? 0) : 0;
        for (const line of current?.logs ?? []) terminal.read(line, history ? null : byte);
        if (
          event?.type === 'Connected' ||
          (!history && current?.logs?.some((line) => FIRMWARE_START.test(line)))
        )
          startedAt = performance.now();
        if (event?.type === 'Connected') pollsUntil.port = 0;
        if (current?.markings) tracker.markings = current.markings;
        if (current) {
          pushedAt = performance.now();
          server.pushedState = current.state.text;
          if (!IN_PRINT.test(server.pushedState)) onPushedRest?.();
          server.hasTerminal ||= current.logs !== null;
          resolve();
        }
        if (current && tracker.push(current)) poller.publish(report());
        else if (current || (event && tracker.event(event))) poller.refresh();
        else if (event && /^(PrinterProfile|Connected$)/.test(event.type)) void status();
      },
      onClose() {
        server.hasSocket = false;
        server.hasTerminal = false;
        server.isChecked = false;
        terminal.reset();
        resolve();
      },
    });
  });
  await poller.status();

  async function command(path: string, json: object, problems: StatusProblems = { 409: 'refused' }) {
    http.check(await http.request('POST', path, { json }), problems);
    poller.refresh();
  }

  const queue = (...commands: string[]) => command('/api/printer/command', { commands }, { 409: 'notReady' });
  /** OctoPrint only queues commands, so a refusal is read from the terminal. One that takes long counts as accepted. */
  async function gcode(...commands: string[]) {
    const { awaited } = tracker.terminal;
    const complaint = new Promise<string | null>((resolve) => {
      for (const sent of commands)
        awaited.set(sent, (text) => {
          if (text !== null || sent === commands.at(-1)) resolve(text);
        });
    });
    try {
      await queue(...commands);
      const reason = server.hasTerminal ? await within(TERMINAL_LAG_MS, complaint, null) : null;
      if (reason !== null) throw new DriverError('refused', reason);
    } finally {
      for (const sent of commands) awaited.delete(sent);
    }
  }

  /** File contents are kept out of recordings. */
  const downloads = new HttpClient({ ...options, onTraffic: undefined }, headers);
  async function verify(file: Upload) {
    const details = await optional(filePath(file.name), FileDetails);
    if (await isIntact(downloads, file, details ?? { size: null, hash: null })) return;
    await remove(file.name);
    throw new DriverError('fileDiffers');
  }

  async function remove(name: string) {
    const response = await http.request('DELETE', filePath(name));
    pollsUntil.storage = 0;
    if (response.status !== 404) http.check(response);
  }

  return {
    info: {
      identity,
      fingerprint: null,
      marks: { ...NO_MARKS, name },
      name,
      maker: null,
      model: profile?.model === PLACEHOLDER_MODEL ? null : (profile?.model ?? null),
      version,
      nozzleUm: profile?.extruder?.nozzleDiameter ?? null,
      slots: profile?.extruder?.count ?? null,
    },
    camera: cameraOf(settings?.webcam ?? null, http.url('/')),
    uptime: () => ({ startedAt }),
    status,
    async upload(file) {
      const response = await http.request('POST', '/api/files/local', { file, form: {} });
      const path = parseJson(http.check(response).body, UploadedPath);
      pollsUntil.storage = 0;
      if (path === file.name) return verify(file);
      // OctoPrint renamed the file, so nobody else would know what to delete.
      if (path !== null) await remove(path);
      throw new DriverError('badResponse', path ?? '');
    },
    async start({ name }) {
      const { state, busyWith } = tracker.report;
      // OctoPrint would accept the start, and begin whenever the firmware is free.
      if (busyWith !== null) throw new DriverError('busy', busyWith.text);
      // OctoPrint also answers "already printing" while it is not connected to the printer.
      const conflict = CONFLICTS[state] ?? 'busy';
      await command(
        filePath(name),
        { command: 'select', print: true },
        { 404: 'fileMissing', 409: conflict },
      );
    },
    controls: {
      pause: () => command('/api/job', { command: 'pause', action: 'pause' }),
      async resume() {
        const { awaitsPerson, activity } = tracker.terminal;
        // OctoPrint would ignore the command, because it has not paused the print.
        if (awaitsPerson && server.pushedState === 'Printing')
          throw new DriverError('refused', activity?.text);
        await command('/api/job', { command: 'pause', action: 'resume' });
      },
      get 'close-prompt'(): Controls['close-prompt'] {
        const { terminal } = tracker;
        const prompt = terminal.idlePrompt;
        if (prompt === null) return undefined;
        return async () => {
          // Marlin's prompts can only be answered, which might start something.
          if (prompt.isKlipper) await gcode(END_PROMPT);
          terminal.forgetPrompt();
          poller.publish(report());
        };
      },
      cancel: () => command('/api/job', { command: 'cancel' }),
      ...(settings?.plugins?.cancelobject && {
        async 'skip-objects'({ objects }) {
          await cancelObjects(http, objects);
          pollsUntil.objects = 0;
          poller.refresh();
        },
      }),
      'set-speed': ({ percent }) => gcode(`M220 S${percent}`),
      preheat: ({ nozzleC, bedC }) =>
        gcode(...heatCommands({ nozzleC, bedC: limitsOf(profile).bedC > 0 ? bedC : undefined })),
      'cool-down': () => gcode(...coolCommands(profile)),
      home: () => gcode('G28'),
      // Opening the serial port resets the board.
      'restart-firmware': () => command('/api/connection', { command: 'connect', ...port }),
      // OctoPrint sends it ahead of its queue, and then closes the port.
      'emergency-stop': () => queue('M112'),
    },
    layout: () => readLayout(http),
    remove,
    async findRun(name) {
      // The history counts a cancel as a failure, so what the driver saw comes first.
      const { file, outcome: seen, faults } = await poller.status();
      let outcome = file === name ? seen : null;
      if (outcome === null) {
        const last = await lastPrint(name);
        if (last === null) return null;
        outcome = last.success ? 'done' : 'failed';
      }
      // After an error OctoPrint has forgotten the file, but gives the reason until it is reconnected.
      const fault = outcome === 'failed' && (file ?? name) === name ? faults[0]?.text : undefined;
      return { outcome, filamentUsedMm: null, ...(fault && { fault }) };
    },
    listRuns: (limit) => listRuns(http, limit, tracker.markings, tracker.report),
    // The printer's own card cannot be read, and a file of the same name in OctoPrint is another one.
    async describeFile(name) {
      if (name !== tracker.cardFile) return describeFile(http, name);
      const sizeBytes = tracker.report.filePosition?.sizeBytes ?? null;
      return { sizeBytes, estimateSeconds: null, filaments: [], thumbnail: null };
    },
    async download(name, signal) {
      if (name === tracker.cardFile) throw new DriverError('fileMissing');
      return download(http, name, signal);
    },
  };
}

/** The bundled discovery plugin makes up the id when it first runs. */
const identityOf = (settings: Settings | null) => ({
  identity: settings?.plugins?.discovery?.upnpUuid ?? null,
  name: settings?.appearance?.name ?? null,
});

async function readVersion(http: HttpClient): Promise<string | null> {
  const { text, server } = await http.get('/api/version', Version);
  // These servers imitate enough of OctoPrint to look idle, but not to track a print.
  if (text !== null && /Moonraker|PrusaLink/.test(text)) throw new DriverError('badResponse', text);
  return text ?? server;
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

/** OctoPrint knows only what its printer profile says, and always feeds tool n from its own extruder. */
function extrudersOf(profile: Profile | null): Pick<PrinterReport, 'nozzles' | 'trays'> {
  if (!profile?.extruder) return { nozzles: [], trays: [] };
  const { count, nozzleDiameter, sharedNozzle } = profile.extruder;
  const tools = Array.from({ length: Math.min(count ?? 1, MAX_TOOLS) }, (_, tool) => tool);
  const trays = tools.map((tool) => ({
    ...unknownTray(tool + 1, `T${tool}`),
    nozzles: [sharedNozzle ? 0 : tool],
  }));
  return {
    nozzles: (sharedNozzle ? [0] : tools).map(() => ({ diameterUm: nozzleDiameter, type: null, side: null })),
    trays: tools.length > 1 ? trays : [],
  };
}
