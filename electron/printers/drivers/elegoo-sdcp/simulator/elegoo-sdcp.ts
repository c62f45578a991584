/** A Centauri Carbon's three servers: the WebSocket, files and the camera. */
import { createServer, type Server } from 'node:http';
import { type WebSocket, WebSocketServer } from 'ws';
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
} from '../../../simulator/server.ts';
import { Firmware } from './firmware.ts';
import { Piece, Request } from './requests.ts';

const BRAND_ID = '979d4C788A4a78bC777A870F1A02867A';
const MAX_CLIENTS = 5;
const CAMERA_PLACES = 4;
/** How long a camera connection that was closed keeps its place, on the printer's clock. */
const LEAK_MS = 60_000;
const FRAME_INTERVAL_MS = 500;
const TOO_MANY = 'HTTP/1.1 500 Internal Server Error\r\nContent-Length: 15\r\n\r\ntoo many client';

export interface SdcpServer extends PrinterServer {
  readonly firmware: Firmware;
  /** Each request that the sources do not show. One on the WebSocket has crashed the printer. */
  readonly violations: readonly string[];
}

function parseRequest(text: string) {
  try {
    return Request.parse(JSON.parse(text)).Data;
  } catch {
    return null;
  }
}

class Sdcp {
  readonly firmware: Firmware;
  readonly violations: string[] = [];
  readonly #printer: SimulatedPrinter;
  readonly #identity: string;
  readonly #clients = new Set<WebSocket>();
  #pushed = '';

  constructor(printer: SimulatedPrinter, options: ServerOptions) {
    this.#printer = printer;
    this.#identity = options.identity;
    this.firmware = new Firmware(printer, options, (ErrorCode) => {
      for (const client of this.#clients) this.#send(client, 'error', { Data: { ErrorCode } });
    });
  }

  socketServer(): Server {
    const sockets = new WebSocketServer({ noServer: true, path: '/websocket' });
    const server = createHttpServer((call) => this.answer(call));
    return server.on('upgrade', (request, socket, head) => {
      if (!this.#printer.powered) socket.destroy();
      else if (this.#clients.size >= MAX_CLIENTS) socket.end(TOO_MANY);
      else sockets.handleUpgrade(request, socket, head, (client) => this.#accept(client));
    });
  }

  /** An idle printer pushes nothing, except that its print has ended. */
  push(): void {
    this.firmware.checkUpload();
    const Status = this.firmware.status();
    const summary = JSON.stringify(Status.PrintInfo);
    if (summary === this.#pushed) return;
    this.#pushed = summary;
    for (const client of this.#clients) this.#send(client, 'status', { Status });
  }

  async answer(call: HttpCall): Promise<HttpReply> {
    const { method, url } = call;
    if (method === 'GET' && url.pathname.startsWith('/local/')) {
      const file = this.#printer.files.get(decodeURIComponent(url.pathname.slice('/local/'.length)));
      if (file === undefined) return { status: 404 };
      const body = file.content ?? Buffer.alloc(file.sizeBytes, '\n');
      return {
        status: 200,
        headers: { 'content-type': 'text/plain', 'content-length': `${body.length}` },
        body,
      };
    }
    const isUpload = method === 'POST' && url.pathname === '/uploadFile/upload';
    const upload = isUpload ? await readUpload(call, 'File').catch(() => null) : null;
    const piece = Piece.safeParse(upload?.fields).data;
    if (upload === null || piece === undefined) {
      this.violations.push(`${method} ${url.pathname}`);
      return { status: isUpload ? 400 : 404 };
    }
    const message = this.firmware.receive(upload.name, upload.content, piece);
    const failure = { code: '111111', messages: [{ field: 'common_field', message }], data: null };
    const body = message === 0 ? { code: '000000', messages: null, data: {} } : failure;
    return { status: 200, body: { ...body, success: message === 0 } };
  }

  #accept(client: WebSocket): void {
    this.#clients.add(client);
    client.on('close', () => this.#clients.delete(client)).on('error', () => client.terminate());
    client.on('message', (data: Buffer) => this.#receive(client, data.toString()));
    const isQuiet = ['paused', 'cancelled', 'failed'].includes(this.#printer.run?.state ?? '');
    if (!isQuiet) this.#send(client, 'attributes', { Attributes: this.firmware.attributes() });
  }

  #receive(client: WebSocket, text: string): void {
    if (text === 'ping') return client.send('pong');
    const command = parseRequest(text);
    if (command !== null && command.Cmd === this.firmware.quirks.ignores) return;
    const Data = command && this.firmware.execute(command);
    if (command === null || Data === null) {
      this.violations.push(text);
      return this.#printer.reboot();
    }
    const { Cmd, RequestID } = command;
    this.#send(client, 'response', { Cmd, Data, RequestID });
    if (Cmd === 0 || (Cmd === 512 && this.#printer.active))
      this.#send(client, 'status', { Status: this.firmware.status() });
    if (Cmd === 1) this.#send(client, 'attributes', { Attributes: this.firmware.attributes() });
  }

  #send(client: WebSocket, topic: 'status' | 'attributes' | 'response' | 'error', content: object): void {
    const body = { ...content, MainboardID: this.#identity, TimeStamp: Math.floor(this.#printer.now / 1000) };
    const frame = topic === 'status' || topic === 'attributes' ? body : { Id: BRAND_ID, Data: body };
    const text = JSON.stringify({ ...frame, Topic: `sdcp/${topic}/${this.#identity}` });
    client.send(this.firmware.quirks.prefixesFrames ? `${text.length}${text}` : text);
  }
}

/** Once its places are taken, it answers with headers and no pictures. */
function cameraServer(printer: SimulatedPrinter, { camera }: ServerOptions, { quirks }: Firmware): Server {
  let places: { freeAt: number }[] = [];
  return createServer((request, response) => {
    if (camera === undefined || request.url !== '/video') {
      response.writeHead(404).end();
      return;
    }
    if (quirks.cameraIsOff) {
      response.writeHead(503).end('not ready');
      return;
    }
    response.writeHead(200, { 'content-type': 'multipart/x-mixed-replace; boundary=--foo' }).flushHeaders();
    places = places.filter(({ freeAt }) => freeAt > printer.now);
    if (places.length >= CAMERA_PLACES) return;
    const place = { freeAt: Infinity };
    places.push(place);
    response.on('close', () => (place.freeAt = printer.now + LEAK_MS));
    sendFrames(response, camera, '--foo', FRAME_INTERVAL_MS);
  });
}

/** `options.port` is for the WebSocket. The other two ports are always chosen freely, and appear in the URL. */
export async function serveElegooSdcp(
  printer: SimulatedPrinter,
  options: ServerOptions,
): Promise<SdcpServer> {
  const sdcp = new Sdcp(printer, options);
  const { firmware, violations } = sdcp;
  const socket = await listen(sdcp.socketServer(), printer, options.port);
  const fileServer = createHttpServer((call) => sdcp.answer(call));
  const files = await listen(fileServer, printer, 0);
  const camera = await listen(cameraServer(printer, options, firmware), printer, 0);
  const servers = [socket, files, camera];
  const unsubscribe = printer.subscribe(() => {
    // The servers run on the printer itself.
    if (printer.powered) sdcp.push();
    else for (const server of servers) server.drop();
  });
  const answer = (query: Buffer) =>
    query.toString() === 'M99999' ? JSON.stringify({ Id: BRAND_ID, Data: firmware.identification() }) : null;
  return {
    url: `ws://${printer.address}:${socket.port}?http=${files.port}&camera=${camera.port}`,
    responders: [{ port: 3000, answer }],
    firmware,
    violations,
    close: async () => {
      unsubscribe();
      await Promise.all(servers.map((server) => server.close()));
    },
  };
}
