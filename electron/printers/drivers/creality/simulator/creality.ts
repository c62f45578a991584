/** Serves a simulated printer as a Creality K1C, or another `model`, on stock firmware. */
import { createHash } from 'node:crypto';
import { createServer } from 'node:http';
import { decode, encode } from 'dns-packet';
import { type WebSocket, WebSocketServer } from 'ws';
import { readJson } from '../../../../platform/json.ts';
import { sendFrames } from '../../../simulator/mjpeg.ts';
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import {
  createHttpServer,
  type HttpCall,
  type HttpReply,
  listen,
  type PrinterServer,
  readUpload,
  type ServerOptions,
  storeUpload,
} from '../../../simulator/server.ts';
import { Request } from './commands.ts';
import { Firmware } from './firmware.ts';

const HEARTBEAT_MS = 5000;
const FRAME_INTERVAL_MS = 200;
const ALL_TYPES = '_services._dns-sd._udp.local';

interface Settings {
  /** The MAC address of the interface in use. */
  mac: string;
  /** Closes the connection that has sent a start, as a K1 may. */
  closesOnStart: boolean;
  maxClients: number;
  servesFiles: boolean;
  /** What is stored of an upload, given the file and the whole request body. With null, nothing is. */
  stores: (content: Buffer, body: Buffer) => Buffer | null;
}

export interface CrealityServer extends PrinterServer {
  readonly firmware: Firmware;
  readonly settings: Settings;
  /** The requests that no source shows. Each also stops the firmware. */
  readonly violations: readonly string[];
  /** Sends a frame to every client. */
  send(frame: object | string): void;
}

type Context = Readonly<{
  printer: SimulatedPrinter;
  firmware: Firmware;
  settings: Settings;
  reject: (request: string) => void;
}>;

function serveSocket(socket: WebSocket, { firmware, settings, reject }: Context): void {
  const send = (frame: object) => socket.send(JSON.stringify(frame));
  let unanswered = 0;
  const heartbeat = setInterval(() => {
    if (++unanswered > 3) socket.terminate();
    else send({ ModeCode: 'heart_beat' });
  }, HEARTBEAT_MS);
  socket.on('close', () => clearInterval(heartbeat)).on('error', () => socket.terminate());
  socket.on('message', (data: Buffer, isBinary) => {
    const text = data.toString();
    if (text === 'ok') {
      unanswered = 0;
      return;
    }
    const request = isBinary ? undefined : Request.safeParse(readJson(text)).data;
    if (request === undefined) return reject(text);
    if ('ModeCode' in request) {
      unanswered = 0;
      return socket.send('ok');
    }
    if (request.method === 'get') return firmware.answer(request.params).forEach(send);
    if (settings.closesOnStart && /printprt:|multiColorPrint/.test(text)) socket.terminate();
    firmware.run(request.params);
  });
  send(firmware.status());
}

async function serveWeb(
  call: HttpCall,
  { printer, firmware, settings, reject }: Context,
): Promise<HttpReply> {
  const route = `${call.method} ${decodeURIComponent(call.url.pathname)}`;
  const headers = { date: new Date(printer.now).toUTCString() };
  if (route === 'GET /info')
    return { status: 200, headers, body: { mac: settings.mac, model: firmware.model } };
  if (route.startsWith('GET /downloads/')) {
    const content =
      settings.servesFiles && printer.files.get(route.replace('GET /downloads/gcode/', ''))?.content;
    if (!content) return { status: 404 };
    return { status: 200, headers: { 'content-length': String(content.length) }, body: content };
  }
  const upload = route.startsWith('POST /upload/') ? await readUpload(call) : null;
  if (upload === null || route !== `POST /upload/${upload.name}` || upload.name.includes(' ')) {
    // A browser may ask for anything.
    if (call.method !== 'GET') reject(route);
    return { status: 404 };
  }
  // The answer is the same if nothing was stored.
  const content = settings.stores(upload.content, call.body);
  if (content !== null) storeUpload(printer, upload.name, content);
  return { status: 200, body: { code: 200, message: 'OK' } };
}

const createCamera = ({ camera }: ServerOptions, firmware: Firmware) =>
  createServer((request, response) => {
    if (camera === undefined || firmware.status().webrtcSupport === 1 || request.url !== '/?action=stream') {
      response.writeHead(404).end();
      return;
    }
    response.writeHead(200, { 'content-type': 'multipart/x-mixed-replace;boundary=boundarydonotcross' });
    sendFrames(response, camera, '--boundarydonotcross', FRAME_INTERVAL_MS);
  });

/** Answers directly only if the question asks for that. */
function announce(query: Buffer, serial: string): Buffer | null {
  const isDirect = query.readUInt16BE(query.length - 2) === 0x8001;
  if (!isDirect || decode(query).questions?.[0]?.name !== ALL_TYPES) return null;
  const data = `_Creality-${serial}._udp.local`;
  return encode({
    type: 'response',
    flags: 0x400,
    answers: [{ type: 'PTR', name: ALL_TYPES, ttl: 10, data }],
  });
}

/** `options.port` is for the WebSocket. The other two ports are always chosen freely, and appear in the URL. */
export async function serveCreality(
  printer: SimulatedPrinter,
  options: ServerOptions,
): Promise<CrealityServer> {
  const digits = createHash('sha1').update(options.identity).digest('hex').toUpperCase();
  const settings: Settings = {
    mac: `FCEE28${digits.slice(0, 6)}`,
    closesOnStart: false,
    maxClients: Infinity,
    servesFiles: true,
    stores: (content) => content,
  };
  const server = createServer((_request, response) => response.writeHead(404).end());
  const sockets: WebSocketServer = new WebSocketServer({
    server,
    verifyClient: (_client, accept) =>
      accept(printer.powered && sockets.clients.size < settings.maxClients, 503),
  });
  const send = (frame: object | string) => {
    for (const client of sockets.clients)
      client.send(typeof frame === 'string' ? frame : JSON.stringify(frame));
  };
  const violations: string[] = [];
  const reject = (request: string) => {
    violations.push(request);
    printer.halt({ kind: 'firmware', code: '', text: `Unknown request: ${request.slice(0, 200)}` });
  };
  const firmware = new Firmware(printer, options, send);
  const context = { printer, firmware, settings, reject };
  // `listen` reports the errors of the server.
  sockets.on('connection', (socket) => serveSocket(socket, context)).on('error', () => undefined);

  const main = await listen(server, printer, options.port);
  const web = await listen(
    createHttpServer((call) => serveWeb(call, context)),
    printer,
    0,
  );
  const camera = await listen(createCamera(options, firmware), printer, 0);
  const unsubscribe = printer.subscribe((event) => {
    if (event === 'paused' && printer.fault?.kind === 'runout' && firmware.isPrintingAir) printer.finish();
    else firmware.notice(event);
    // The servers run on the printer itself.
    if (!printer.powered) for (const listener of [main, web, camera]) listener.drop();
  });
  return {
    url: `ws://${printer.address}:${main.port}?http=${web.port}&camera=${camera.port}`,
    responders: [
      { port: 5353, group: '224.0.0.251', answer: (query) => announce(query, digits.slice(0, 14)) },
    ],
    firmware,
    settings,
    violations,
    send,
    close: async () => {
      unsubscribe();
      await Promise.all([main, web, camera].map((listener) => listener.close()));
    },
  };
}
