/** What the protocol servers have in common. They listen on loopback by default. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  type IncomingMessage,
  type RequestListener,
  type Server as HttpServer,
  createServer,
} from 'node:http';
import type { AddressInfo, Server, Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import type { SimulatedPrinter } from './printer.ts';

export const HOST = '127.0.0.1';

export type ServerOptions = Readonly<{
  /** The address to listen on, if not the printer's. Only the server of `DEFAULT_KIND` has to support it. */
  host?: string;
  /** 0 picks a free port. */
  port: number;
  secret: string;
  /** The serial number, or whatever else identifies a printer in the protocol. Clones have the same. */
  identity: string;
  name: string;
  /** The serial number of the server's processor, for protocols that report it. */
  cpuSerial?: string;
  /** Such as `MK4` or `P1S`, for protocols that report it. */
  model?: string;
  /** The filament changer, such as `happy-hare`, for protocols that have several. */
  changer?: string;
  /** How often the printer catches up with real time. With 0, only `printer.advance` moves it, and no answer is delayed. */
  tickMs?: number;
  /** Returns the current picture as a JPEG. Without it, the printer has no camera. */
  camera?: () => Uint8Array;
}>;

/** The printer's side of `Discovery.udp`. `answer` returns null for a query that the firmware ignores. */
export type Responder = Readonly<{
  port: number;
  group?: string;
  answer: (query: Buffer) => Buffer | string | null;
}>;

export interface PrinterServer {
  /** The address to give a driver. */
  readonly url: string;
  /**
   * How the printer answers a search. Only `discoverSimulator` opens these ports, since an answer cannot name a free
   * one.
   */
  readonly responders?: readonly Responder[];
  /** Stops listening and drops all connections. The printer goes on printing. */
  close(): Promise<void>;
}

export type Serve<S extends PrinterServer = PrinterServer> = (
  printer: SimulatedPrinter,
  options: ServerOptions,
) => Promise<S>;

/** Starts a TCP, TLS or HTTP server whose connections drop when the printer reboots. It closes without power or network. */
export async function listen(
  server: Server,
  printer: SimulatedPrinter,
  port: number,
  host = printer.address,
) {
  const sockets = new Set<Socket>();
  const drop = () => sockets.forEach((socket) => socket.destroy());
  server.on('connection', (socket) => {
    sockets.add(socket);
    socket.on('error', () => socket.destroy()).on('close', () => sockets.delete(socket));
  });
  await once(server.listen(port, host), 'listening');
  const bound = (server.address() as AddressInfo).port;
  let isOpen = true;
  const unsubscribe = printer.subscribe((event) => {
    const isReachable = printer.hasMains && printer.hasNetwork;
    if (event === 'rebooted' || isOpen !== isReachable) drop();
    if (isOpen === isReachable) return;
    isOpen = isReachable;
    if (isOpen) server.listen(bound, host);
    else server.close();
  });
  return {
    port: bound,
    drop,
    close: async () => {
      unsubscribe();
      drop();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

/** Like `setInterval`, but at a random phase, since real printers do not keep step. Returns a function that stops it. */
export function repeat(ms: number, run: () => void): () => void {
  let timer = setTimeout(() => {
    timer = setInterval(run, ms);
    run();
  }, Math.random() * ms);
  return () => clearTimeout(timer);
}

export type HttpCall = Readonly<{
  method: string;
  url: URL;
  headers: IncomingMessage['headers'];
  body: Buffer;
}>;

/** A body other than bytes is sent as JSON. */
export type HttpReply = Readonly<{ status: number; headers?: Record<string, string>; body?: unknown }>;

/** Answers 400 if `handle` throws. */
export function createHttpServer(
  handle: (call: HttpCall) => HttpReply | Promise<HttpReply>,
  create: (listener: RequestListener) => HttpServer = createServer,
): HttpServer {
  return create((request, response) => {
    const { method = 'GET', url = '/', headers } = request;
    buffer(request)
      .then(async (body) => {
        const reply = await handle({
          method,
          url: new URL(url, `http://${headers.host ?? HOST}`),
          headers,
          body,
        });
        response.writeHead(reply.status, { 'content-type': 'application/json', ...reply.headers });
        response.end(reply.body instanceof Uint8Array ? reply.body : JSON.stringify(reply.body));
      })
      .catch(() => response.writeHead(400).end());
  });
}

/** Reads a multipart upload. Throws unless it has a file in `fileField`. */
export async function readUpload({ headers, body }: HttpCall, fileField = 'file') {
  const message = new Response(new Uint8Array(body), {
    headers: { 'content-type': headers['content-type'] ?? '' },
  });
  // oxlint-disable-next-line typescript/no-deprecated -- It is discouraged because it buffers the body, which is in memory already.
  const form = await message.formData();
  const file = form.get(fileField);
  if (file === null || typeof file === 'string') throw new Error('The upload has no file.');
  const fields: Partial<Record<string, string>> = {};
  form.forEach((value, key) => {
    if (typeof value === 'string') fields[key] = value;
  });
  return { name: file.name, content: Buffer.from(await file.arrayBuffer()), fields };
}

/** Stores an uploaded file. Its content decides what a print of it extrudes. */
export function storeUpload(printer: SimulatedPrinter, name: string, content: Buffer) {
  const sha1 = createHash('sha1').update(content).digest('hex');
  return printer.store(name, { sizeBytes: content.length, sha1, content });
}
