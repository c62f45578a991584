/** Serves a simulated printer over OctoPrint's REST API and push socket. */
import { randomUUID } from 'node:crypto';
import { type WebSocket, WebSocketServer } from 'ws';
import { z } from 'zod';
import { MARLIN } from '../../../simulator/marlin.ts';
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import {
  type HttpCall,
  type HttpReply,
  type PrinterServer,
  type ServerOptions,
  createHttpServer,
  listen,
  readUpload,
  storeUpload,
} from '../../../simulator/server.ts';
import { OctoPrintHost, type OctoPrintVersion, fileLocation } from './host.ts';

export type OctoPrintOptions = ServerOptions &
  Readonly<{
    version?: OctoPrintVersion;
    /** False imitates a proxy that does not pass WebSockets on. */
    push?: boolean;
    /** Imitates a race in 2.0.3, after which the job says "Starting" in place of "Printing". */
    staysStarting?: boolean;
    /** Changes each upload before it is stored, as a plugin or a bad disk would. */
    preprocess?: (content: Buffer) => Buffer;
  }>;

const FILES = '/api/files/local/';
const DOWNLOADS = '/downloads/files/local/';
const Command = z.object({
  command: z.string(),
  action: z.string().optional(),
  print: z.boolean().optional(),
  cancelled: z.int().optional(),
});
const Gcode = z.object({ commands: z.array(z.string()) });
const commandOf = ({ body }: HttpCall) => Command.parse(JSON.parse(body.toString()));

const ok = (body: unknown): HttpReply => ({ status: 200, body });
const refuse = (status: number, error: string): HttpReply => ({ status, body: { error } });
const DONE: HttpReply = { status: 204 };
const NOT_FOUND = refuse(404, 'The requested URL was not found on the server.');
const NOT_OPERATIONAL = refuse(409, 'Printer is not operational');
const UNSUPPORTED = refuse(400, 'The simulation does not support this command');

export async function serveOctoPrint(
  printer: SimulatedPrinter,
  options: OctoPrintOptions,
): Promise<PrinterServer> {
  const {
    version = '1.11.8',
    push = true,
    preprocess = (content: Buffer) => content,
    secret,
    camera,
  } = options;
  const host = new OctoPrintHost(printer, version);
  printer.firmware = MARLIN;
  const stopListening = printer.machine.listen((text, isCommand) => host.log(text, isCommand));
  const session = randomUUID();
  const profile = () => {
    const { nozzles, slots } = printer;
    const count = Math.max(nozzles.length, slots.length);
    return {
      current: true,
      model: options.model ?? 'Generic RepRap Printer',
      extruder: {
        count,
        nozzleDiameter: (nozzles[0]?.diameterUm ?? 400) / 1000,
        sharedNozzle: count > nozzles.length,
      },
    };
  };
  const webcam = {
    webcamEnabled: true,
    streamUrl: '',
    snapshotUrl: camera ? '/webcam/?action=snapshot' : '',
  };

  // An empty identity imitates a server whose discovery plugin is turned off.
  const plugins = {
    cancelobject: {},
    ...(options.identity !== '' && { discovery: { upnpUuid: options.identity } }),
  };

  const routes: Partial<Record<string, (call: HttpCall) => HttpReply | Promise<HttpReply>>> = {
    'GET /api/version': () => ok({ api: '0.1', server: version, text: `OctoPrint ${version} (simulated)` }),
    'POST /api/login': () => ok({ name: '_api', session }),
    'GET /api/printerprofiles': () => ok({ profiles: { _default: profile() } }),
    'GET /api/settings': () => ok({ appearance: { name: options.name }, webcam, plugins }),
    'GET /api/printer': () =>
      host.operational ? ok({ state: host.state, temperature: host.temperatures }) : NOT_OPERATIONAL,
    'GET /api/printer/error': () => ok(host.lastError),
    'GET /api/files/local': () => {
      const files = [...printer.files.values()];
      const { freeBytes: free, settings } = printer;
      return ok({ files: files.map((file) => host.describeFile(file)), free, total: settings.capacityBytes });
    },
    'GET /api/job'() {
      const { text, error } = host.state;
      const state = options.staysStarting && text === 'Printing' ? 'Starting' : text;
      return ok({ ...host.job, state, error: error || undefined });
    },
    'GET /api/connection': () => ok({ current: { state: host.state.text } }),
    'POST /api/plugin/cancelobject'(call) {
      const { command, cancelled = -1 } = commandOf(call);
      if (command !== 'cancel') return ok({ list: host.objects });
      printer.skipObject(host.objects[cancelled]?.object ?? '');
      return DONE;
    },
    'POST /api/printer/command'({ body }) {
      if (!host.operational) return NOT_OPERATIONAL;
      for (const line of Gcode.parse(JSON.parse(body.toString())).commands) printer.machine.type(line);
      printer.advance(0);
      return DONE;
    },
    'POST /api/job': (call) => commandJob(printer, host, call),
    'POST /api/files/local': (call) => upload(printer, host, call, preprocess),
    'POST /api/connection'(call) {
      host.connected = commandOf(call).command === 'connect';
      // Opening or closing the serial port resets the firmware.
      printer.halted = false;
      host.deselected = printer.run;
      host.waiting = null;
      if (!printer.fail()) printer.fault = null;
      for (const line of ['M104 S0', 'M140 S0', 'M220 S100']) printer.machine.type(line);
      return DONE;
    },
  };
  function answer(call: HttpCall) {
    const { pathname } = call.url;
    if (camera && pathname === '/webcam/')
      return { ...ok(camera()), headers: { 'content-type': 'image/jpeg' } };
    if (secret !== '' && call.headers['x-api-key'] !== secret)
      return refuse(403, "You don't have the permission to access the requested resource.");
    if (pathname.startsWith(FILES)) return handleFile(printer, host, call);
    if (pathname.startsWith(DOWNLOADS)) return download(printer, call);
    return routes[`${call.method} ${pathname}`]?.(call) ?? NOT_FOUND;
  }
  const server = createHttpServer(async (call) => {
    const reply = await answer(call);
    return { ...reply, headers: { date: new Date(printer.now).toUTCString(), ...reply.headers } };
  });
  const { port, close } = await listen(server, printer, options.port);
  const unsubscribe = printer.subscribe(() => {
    host.logState();
    const name = host.waiting;
    if (name === null || printer.task !== null) return;
    host.waiting = null;
    printer.start(name);
  });
  if (push) {
    new WebSocketServer({ server, path: '/sockjs/websocket' }).on('connection', (socket) => {
      socket.on('error', () => socket.terminate());
      socket.send(JSON.stringify({ connected: { version } }));
      socket.once('message', (data: Buffer) => {
        if (data.includes(`"_api:${session}"`)) pushChanges(printer, host, socket);
      });
    });
  }
  return {
    url: `http://${printer.address}:${port}`,
    close() {
      unsubscribe();
      stopListening();
      return close();
    },
  };
}

function pushChanges(printer: SimulatedPrinter, host: OctoPrintHost, socket: WebSocket): void {
  const send = (message: object) => socket.send(JSON.stringify(message));
  // During a print, an earlier `M221` has long scrolled out of the terminal.
  let flow = printer.active ? printer.flow : 1;
  const flowLines = () =>
    flow === printer.flow ? [] : [`Send: M221 S${Math.round((flow = printer.flow) * 100)}`];
  let speed = printer.active ? printer.speed : 1;
  const speedLines = () =>
    speed === printer.speed ? [] : [`Send: M220 S${Math.round((speed = printer.speed) * 100)}`];
  let logged = 0;
  const newLines = () => {
    const lines = host.linesSince(logged);
    logged = host.logged;
    return lines;
  };
  const current = () => ({
    ...host.job,
    state: host.state,
    logs: [...flowLines(), ...speedLines(), ...newLines(), ...host.terminal],
    markings: host.markings,
    temps: host.operational ? [{ time: Math.floor(printer.now / 1000), ...host.temperatures }] : [],
  });
  send({ history: current() });
  const unsubscribe = printer.subscribe((change) => {
    for (const event of host.events(change)) send({ event });
    send({ current: current() });
  });
  socket.on('close', unsubscribe);
}

function commandJob(printer: SimulatedPrinter, host: OctoPrintHost, call: HttpCall): HttpReply {
  const { command, action } = commandOf(call);
  if (!host.operational) return NOT_OPERATIONAL;
  if (command === 'start') {
    // Succeeds, and does nothing, if no file is selected.
    const result = host.selected && printer.start(host.selected.file.name);
    return result === 'busy'
      ? refuse(409, "Printer already has an active print job, did you mean 'restart'?")
      : DONE;
  }
  if (command === 'cancel' && host.waiting !== null) {
    host.waiting = null;
    return DONE;
  }
  if (!printer.active)
    return refuse(409, `Printer is neither printing nor paused, '${command}' command cannot be performed`);
  if (command === 'cancel') printer.cancel();
  else if (command === 'restart') return printer.restartPrint() ? DONE : refuse(409, 'Printer is not paused');
  else if (command === 'pause' && (action === 'pause' || action === 'resume')) printer[action]();
  else return UNSUPPORTED;
  return DONE;
}

async function upload(
  printer: SimulatedPrinter,
  host: OctoPrintHost,
  call: HttpCall,
  preprocess: (content: Buffer) => Buffer,
): Promise<HttpReply> {
  const { name, content, fields } = await readUpload(call);
  if (!/\.(gcode|gco|g)$/i.test(name)) return refuse(415, 'Could not upload file, invalid type');
  const path = (fields.path ? `${fields.path}/` : '') + name.replaceAll('&', '');
  const result = storeUpload(printer, path, preprocess(content));
  if (result === 'inUse') return refuse(409, 'Trying to overwrite file that is currently being printed');
  if (result === 'storageFull') return refuse(500, 'No space left on device');
  const effectivePrint = fields.print === 'true' && host.operational && printer.start(path) === 'started';
  return {
    status: 201,
    body: { done: true, effectivePrint, effectiveSelect: false, files: { local: fileLocation(path) } },
  };
}

function download(printer: SimulatedPrinter, { url, headers }: HttpCall): HttpReply {
  const content = printer.files.get(decodeURIComponent(url.pathname.slice(DOWNLOADS.length)))?.content;
  if (!content) return NOT_FOUND;
  const [, first = 0, last = Infinity] = /^bytes=(\d+)-(\d+)$/.exec(headers.range ?? '') ?? [];
  const body = content.subarray(Number(first), Number(last) + 1);
  return {
    status: body.length < content.length ? 206 : 200,
    headers: { 'content-type': 'text/plain', 'content-length': String(body.length) },
    body,
  };
}

function handleFile(printer: SimulatedPrinter, host: OctoPrintHost, call: HttpCall): HttpReply {
  const name = decodeURIComponent(call.url.pathname.slice(FILES.length));
  if (call.method === 'POST') {
    const { command, print } = commandOf(call);
    if (command !== 'select' || !print) return UNSUPPORTED;
    if (host.state.text === 'Operational' && printer.task !== null && printer.files.has(name)) {
      host.waiting = name;
      return DONE;
    }
    const result = host.connected && host.waiting === null ? printer.start(name) : 'notReady';
    if (result === 'busy' || result === 'notReady')
      return refuse(409, 'Printer is already printing, cannot select a new file');
    return result === 'fileMissing' ? NOT_FOUND : DONE;
  }
  const file = printer.files.get(name);
  if (file === undefined) return NOT_FOUND;
  if (call.method !== 'DELETE') return ok(host.describeFile(file));
  return printer.remove(name) === 'inUse'
    ? refuse(409, 'Trying to delete a file that is currently in use')
    : DONE;
}
