/** A simulated Moonraker, with the quirks of the recorded one. */
import { isDeepStrictEqual } from 'node:util';
import { type WebSocket, WebSocketServer } from 'ws';
import { z } from 'zod';
import { CommandError } from '../../../simulator/machine.ts';
import type { PrinterEvent, Run, SimulatedPrinter } from '../../../simulator/printer.ts';
import {
  type HttpCall,
  type HttpReply,
  type PrinterServer,
  type Serve,
  type ServerOptions,
  createHttpServer,
  listen,
} from '../../../simulator/server.ts';
import { ApiError } from './api-error.ts';
import { SimulatedEquipment } from './changers/equipment.ts';
import { commandObjects, type Macros, runKlipperCommand, usualMacros } from './commands.ts';
import { SimulatedConsole } from './console.ts';
import { SimulatedFiles } from './files.ts';
import {
  type Objects,
  type Outage,
  historyJob,
  isRunningCommand,
  jobStatus,
  klipperObjects,
  klipperState,
  lastCounted,
} from './klipper.ts';
import { NO_RHYTHM, type Rhythm, startRhythm } from './rhythm.ts';

export interface MoonrakerServer extends PrinterServer {
  readonly equipment: SimulatedEquipment;
  readonly console: SimulatedConsole;
  /** It begins with `START_PRINT` and `END_PRINT`, which are also called `PRINT_START` and `PRINT_END`. */
  readonly macros: Macros;
  /** `cancelsOnError` is Mainsail's `on_error_gcode: CANCEL_PRINT`. `damage` changes an upload as it is stored. */
  readonly settings: { cancelsOnError: boolean; damage: ((content: Buffer) => Buffer) | null };
  /** Kills Klipper, and with it any print. Moonraker and its sockets stay up. */
  stopKlipper(): void;
  startKlipper(): void;
}

export const serveMoonraker: Serve<MoonrakerServer> = async (printer, options) => {
  const moonraker = new Moonraker(printer, options);
  const server = createHttpServer(async (call) => {
    const reply = await moonraker.answer(call);
    return { ...reply, headers: { date: new Date(printer.now).toUTCString(), ...reply.headers } };
  });
  const { port, close } = await listen(server, printer, options.port, options.host);
  new WebSocketServer({ server, path: '/websocket' }).on('connection', (socket) => moonraker.accept(socket));
  const unsubscribe = printer.subscribe((event) => moonraker.push(event));
  const stopListening = printer.machine.listen(
    (text, isCommand) => isCommand || moonraker.console.respond(text),
  );
  return {
    url: `http://${printer.address}:${port}`,
    equipment: moonraker.equipment,
    console: moonraker.console,
    macros: moonraker.macros,
    settings: moonraker.settings,
    stopKlipper: () => moonraker.stopKlipper(),
    startKlipper: () => moonraker.startKlipper(),
    close() {
      unsubscribe();
      stopListening();
      moonraker.rhythm.stop();
      if (printer.active) {
        jobStatus.set(printer.active, 'interrupted');
        lastCounted.set(printer.active, printer.active.commandedMm);
      }
      return close();
    },
  };
};

const VERSION = 'v0.10.0 (simulated)';
const FILES = '/server/files/gcodes/';
const CONFIG = '/server/files/config/';
const SNAPSHOT = '/webcam/?action=snapshot';
const INVALID_PARAMS = -32602;
const START_ERRORS = { busy: 'SD busy', fileMissing: 'Unable to open file', notReady: 'Unknown' };

const Params = z.object({
  /** Fields by object. Null means all. */
  objects: z.record(z.string(), z.array(z.string()).nullable()).default({}),
  filename: z.string().default(''),
  script: z.string().default(''),
  limit: z.coerce.number().default(50),
  start: z.coerce.number().default(0),
  api_key: z.string().default(''),
});
type Params = z.output<typeof Params>;
const RpcRequest = z.object({ id: z.number(), method: z.string(), params: Params.prefault({}) });

interface Client {
  authorized: boolean;
  subscription: { objects: Params['objects']; sent: Objects } | null;
}

const UNKNOWN_HOST: HttpReply = {
  status: 401,
  body: {
    error: {
      code: 401,
      message: 'Unauthorized',
      traceback: 'HTTP 401: Unauthorized (Unauthorized Host domain)',
    },
  },
};

class Moonraker {
  readonly equipment: SimulatedEquipment;
  readonly console: SimulatedConsole;
  readonly rhythm: Rhythm;
  readonly macros = usualMacros();
  readonly settings: MoonrakerServer['settings'] = { cancelsOnError: false, damage: null };
  readonly #printer: SimulatedPrinter;
  readonly #options: ServerOptions;
  readonly #files: SimulatedFiles;
  readonly #clients = new Map<WebSocket, Client>();
  #klipperRuns = true;
  #discarding = false;
  #outage: Outage | null;
  /** The print as of the last change, because the printer forgets it when it is switched off. */
  #lastRun: Run | null;

  constructor(printer: SimulatedPrinter, options: ServerOptions) {
    this.#printer = printer;
    this.#options = options;
    this.rhythm =
      options.tickMs === 0
        ? NO_RHYTHM
        : startRhythm((statistics) => this.#notify('notify_proc_stat_update', [statistics]));
    this.equipment = new SimulatedEquipment(printer, options.changer);
    this.console = new SimulatedConsole(printer, (line) => this.#notify('notify_gcode_response', [line]));
    this.#files = new SimulatedFiles(printer, {
      damage: (content) => this.settings.damage?.(content) ?? content,
      klipperRuns: () => this.#klipperRuns,
      onChange: (action, path) =>
        this.#notify('notify_filelist_changed', [{ action, item: { path, root: 'gcodes' } }]),
    });
    printer.firmware = {
      run: (_, line) =>
        this.equipment.run(line) ? undefined : runKlipperCommand(printer, this.macros, line),
      keepsHeaters: true,
      // A changer looks for the filament whenever it loads a tool.
      pausesOnChange: options.changer === undefined,
    };
    this.#outage = printer.powered ? null : { wasPrinting: false };
    this.#lastRun = printer.run;
    if (printer.active) lastCounted.delete(printer.active);
  }

  /** Unlike the real one, it does not accept `localhost`. */
  #isOwnHost(host: string): boolean {
    return (
      /^[\d.]+$|^\[/.test(host) ||
      host.replace(/\.(local|internal)$/, '') === this.#options.name.toLowerCase()
    );
  }

  async answer(call: HttpCall): Promise<HttpReply> {
    const { pathname, search, searchParams } = call.url;
    const { camera, secret } = this.#options;
    if (camera && pathname + search === SNAPSHOT)
      return { status: 200, headers: { 'content-type': 'image/jpeg' }, body: camera() };
    if (secret === '' && !this.#isOwnHost(call.url.hostname)) return UNKNOWN_HOST;
    try {
      if (secret !== '' && call.headers['x-api-key'] !== secret) throw new ApiError(401, 'Unauthorized');
      if (pathname === '/server/files/upload') return { status: 201, body: await this.#files.upload(call) };
      if (['GET', 'HEAD'].includes(call.method) && pathname.startsWith(FILES)) {
        const body = this.#files.read(decodeURIComponent(pathname.slice(FILES.length)));
        const headers = { 'content-type': 'application/octet-stream', 'content-length': String(body.length) };
        return { status: 200, headers, body };
      }
      const config = pathname.startsWith(CONFIG) && this.equipment.file(pathname.slice(CONFIG.length));
      if (config)
        return { status: 200, headers: { 'content-type': 'text/plain' }, body: Buffer.from(config) };
      const json = call.body.length > 0 ? (JSON.parse(call.body.toString()) as object) : {};
      const objects = Object.fromEntries(
        [...searchParams].map(([name, fields]) => [name, fields === '' ? null : fields.split(',')]),
      );
      const result =
        call.method === 'DELETE' && pathname.startsWith(FILES)
          ? this.#files.remove(decodeURIComponent(pathname.slice(FILES.length)))
          : await this.#invoke(
              pathname.slice(1).replaceAll('/', '.'),
              Params.parse({ ...Object.fromEntries(searchParams), objects, ...json }),
            );
      return { status: 200, body: { result } };
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      // The message is the HTTP status's reason, which cannot have several lines.
      const message = error.message.includes('\n') ? 'Unknown' : error.message;
      return {
        status: error.code,
        body: { error: { code: error.code, message, traceback: '' } },
      };
    }
  }

  accept(socket: WebSocket): void {
    const client: Client = { authorized: this.#options.secret === '', subscription: null };
    const respond = async (data: Buffer) => {
      const { id, method, params } = RpcRequest.parse(JSON.parse(data.toString()));
      try {
        send(socket, { id, result: await this.#invokeAs(client, method, params) });
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        send(socket, { id, error: { code: error.code, message: error.message } });
      }
    };
    this.#clients.set(socket, client);
    socket.on('close', () => this.#clients.delete(socket));
    socket.on('error', () => socket.terminate());
    socket.on('message', (data: Buffer) => void respond(data).catch(() => socket.terminate()));
  }

  /** Tells the clients what has changed. */
  push(event: PrinterEvent): void {
    this.equipment.handle(event);
    this.console.follow(event);
    if (this.#printer.powered === (this.#outage !== null)) return this.#followPower();
    const { run, halted } = this.#printer;
    this.#lastRun = run;
    const isCancelledByError =
      event === 'ended' &&
      run?.state === 'failed' &&
      this.settings.cancelsOnError &&
      !halted &&
      this.#klipperRuns;
    if (isCancelledByError) jobStatus.set(run, 'cancelled');
    for (const [socket, { subscription }] of this.#clients) {
      if (subscription === null || this.#discarding) continue;
      const { status, eventtime } = this.#query(subscription.objects);
      const changes = changedFields(subscription.sent, status);
      subscription.sent = status;
      if (Object.keys(changes).length > 0)
        send(socket, { method: 'notify_status_update', params: [changes, eventtime] });
    }
    if (event === 'halted') this.#notify('notify_klippy_shutdown');
    if (run === null || (event !== 'started' && event !== 'ended')) return;
    if (jobStatus.has(run) && !isCancelledByError) return;
    if (halted) jobStatus.set(run, 'klippy_shutdown');
    else if (!this.#klipperRuns) jobStatus.set(run, 'klippy_disconnect');
    this.#notify('notify_history_changed', [
      { action: event === 'started' ? 'added' : 'finished', job: historyJob(this.#printer, run) },
    ]);
  }

  /** The printer is on a `[power]` device with `restart_klipper_when_powered`. */
  #followPower(): void {
    this.#notify('notify_power_changed', [this.#powerDevice()]);
    if (this.#printer.powered) {
      this.#outage = null;
      this.stopKlipper();
      return this.startKlipper();
    }
    const run = this.#lastRun;
    this.#outage = { run, wasPrinting: run?.state === 'interrupted' };
    // A host without power records nothing.
    if (run?.state === 'interrupted' && this.#printer.hasMains) jobStatus.set(run, 'klippy_shutdown');
    this.push('halted');
  }

  #powerDevice() {
    const status = this.#printer.powered ? 'on' : 'off';
    return { device: 'printer', status, locked_while_printing: false, type: 'tasmota' };
  }

  stopKlipper(): void {
    this.#klipperRuns = false;
    this.console.respond('// Klipper state: Disconnect');
    for (const client of this.#clients.values()) client.subscription = null;
    this.#notify('notify_klippy_disconnected');
    this.#printer.fail();
    this.#printer.resetFirmware();
  }

  startKlipper(): void {
    this.#klipperRuns = true;
    this.#lastRun = null;
    this.#outage &&= { wasPrinting: false };
    this.console.follow('changed');
    this.equipment.handle('rebooted');
    this.#notify('notify_klippy_ready');
  }

  #notify(method: string, params?: unknown[]): void {
    for (const [socket, { authorized }] of this.#clients) if (authorized) send(socket, { method, params });
  }

  #invokeAs(client: Client, method: string, params: Params): unknown {
    if (method === 'server.connection.identify') {
      client.authorized ||= params.api_key === this.#options.secret;
      if (!client.authorized) throw new ApiError(INVALID_PARAMS, 'Invalid API Key');
      return { connection_id: this.#clients.size };
    }
    if (!client.authorized) throw new ApiError(INVALID_PARAMS, 'Unauthorized');
    if (method !== 'printer.objects.subscribe' || !this.#klipperRuns) return this.#invoke(method, params);
    // Moonraker pushes nothing while it replaces a subscription.
    client.subscription = null;
    return this.#atNextTick(() => {
      const result = this.#query(params.objects);
      client.subscription = { objects: params.objects, sent: result.status };
      return result;
    });
  }

  #atNextTick(read: () => unknown): unknown {
    const tick = this.rhythm.nextTick();
    if (tick === undefined) return read();
    return tick.then(() => {
      if (!this.#klipperRuns) throw new ApiError(503, 'Klippy Disconnected');
      return read();
    });
  }

  /** Runs a method. Its HTTP path is its name with slashes for dots. */
  #invoke(method: string, { objects, filename, limit, start, script }: Params): unknown {
    const printer = this.#printer;
    const { name, identity, camera, cpuSerial } = this.#options;
    if (method.startsWith('printer.') && !this.#klipperRuns)
      throw new ApiError(503, 'Klippy Host not connected');
    switch (method) {
      case 'server.info':
        return {
          klippy_connected: this.#klipperRuns,
          klippy_state: this.#klipperRuns ? klipperState(printer, this.#outage).state : 'disconnected',
          moonraker_version: VERSION,
          api_version: [1, 5, 0],
          api_version_string: '1.5.0',
        };
      case 'server.database.item':
        return { namespace: 'moonraker', key: 'instance_id', value: identity };
      case 'machine.system_info':
        return { system_info: { cpu_info: { serial_number: cpuSerial ?? '' }, network: {} } };
      case 'server.webcams.list':
        return {
          webcams: camera
            ? [
                {
                  name,
                  enabled: true,
                  service: 'mjpegstreamer-adaptive',
                  stream_url: '',
                  snapshot_url: SNAPSHOT,
                },
              ]
            : [],
        };
      case 'server.history.list': {
        const runs = printer.history.toReversed().slice(start, limit > 0 ? start + limit : undefined);
        return { count: runs.length, jobs: runs.map((run) => historyJob(printer, run)) };
      }
      case 'server.files.metadata':
        return this.#files.metadata(filename);
      case 'server.files.directory':
        return this.#files.directory();
      case 'server.gcode_store':
        return { gcode_store: this.console.lines };
      case 'machine.device_power.devices':
        return { devices: [this.#powerDevice()] };
      case 'printer.emergency_stop':
        if (!printer.halted && printer.powered)
          printer.halt({ kind: 'firmware', code: '', text: 'Shutdown due to webhooks request' });
        return 'ok';
      case 'printer.info':
        return { ...klipperState(printer, this.#outage), hostname: name };
      case 'printer.gcode.help':
        return commandObjects(this.macros, this.equipment.commands).help;
      case 'printer.objects.list':
        return { objects: Object.keys(this.#objects()) };
      case 'printer.objects.query':
        return this.#atNextTick(() => this.#query(objects));
      case 'printer.print.start':
        this.console.command(`SDCARD_PRINT_FILE FILENAME="${filename}"`);
        return isRunningCommand(printer)
          ? this.#whenFree(() => this.#start(filename))
          : this.#start(filename);
      case 'printer.gcode.script':
        this.console.command(script);
        if (/^M112\b/im.test(script)) return this.#invoke('printer.emergency_stop', Params.parse({}));
        return this.#whenFree(() => this.#runScript(script));
      case 'printer.print.pause':
        return this.#whenFree(() => printer.pause());
      case 'printer.print.resume':
        return this.#whenFree(() => printer.active && printer.machine.type('RESUME'));
      case 'printer.print.cancel':
        return this.#whenFree(() => printer.cancel());
      case 'printer.firmware_restart':
        this.stopKlipper();
        this.startKlipper();
        return 'ok';
      default:
        throw new ApiError(404, 'Not Found');
    }
  }

  #start(filename: string): 'ok' {
    const printer = this.#printer;
    // Klipper throws a paused print away, and only the history tells.
    this.#discarding = printer.run?.state === 'paused';
    if (this.#discarding) printer.cancel();
    this.#discarding = false;
    // Klipper itself knows nothing of prompts.
    if (printer.task?.kind === 'question') printer.task = null;
    const result = printer.start(filename);
    if (result !== 'started' && result !== 'ignored') throw new ApiError(400, START_ERRORS[result]);
    return 'ok';
  }

  /**
   * A command waits for the running G-code command, and answers "ok" even if it does not apply. So a cancel cannot
   * interrupt a wait, and takes effect before the file's next line.
   */
  #whenFree(command: () => void): Promise<'ok'> {
    const printer = this.#printer;
    return new Promise((resolve, reject) => {
      const attempt = () => {
        if (printer.run?.state === 'preparing' || isRunningCommand(printer)) return;
        unsubscribe();
        try {
          command();
          resolve('ok');
        } catch (error) {
          reject(error instanceof Error ? error : new Error(String(error)));
        }
      };
      const unsubscribe = printer.subscribe(attempt);
      attempt();
    });
  }

  /** An unknown command is no error. */
  #runScript(script: string): void {
    try {
      for (const line of script.split('\n')) this.#printer.machine.type(line);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      this.console.error(error.message);
      throw new ApiError(400, error.message);
    } finally {
      this.push('changed');
    }
  }

  #objects(): Objects {
    const own = klipperObjects(this.#printer, this.#outage, this.console.workSeconds);
    const { objects, settings, config } = commandObjects(this.macros, this.equipment.commands);
    const configfile = { config, settings: { ...(own.configfile?.settings as object), ...settings } };
    return this.equipment.extend({ ...own, ...objects, configfile });
  }

  #query(wanted: Params['objects']) {
    const objects = this.#objects();
    const status: Objects = {};
    for (const [name, fields] of Object.entries(wanted)) {
      const object = objects[name] ?? {};
      status[name] = fields
        ? Object.fromEntries(fields.map((field) => [field, object[field] ?? null]))
        : object;
    }
    return { eventtime: (this.#printer.now - this.#printer.bootedAt + 1) / 1000, status };
  }
}

function send(socket: WebSocket, message: object): void {
  socket.send(JSON.stringify({ jsonrpc: '2.0', ...message }));
}

function changedFields(before: Objects, after: Objects): Objects {
  const changes: Objects = {};
  for (const [name, fields] of Object.entries(after)) {
    for (const [field, value] of Object.entries(fields)) {
      if (!isDeepStrictEqual(value, before[name]?.[field])) (changes[name] ??= {})[field] = value;
    }
  }
  return changes;
}
