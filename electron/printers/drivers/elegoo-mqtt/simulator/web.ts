/** A Centauri Carbon 2's web server, which tells its serial number and takes files. */
import { createHash } from 'node:crypto';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { sumBy } from '#shared/lib/arrays.ts';
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import { HOST, type HttpReply, storeUpload } from '../../../simulator/server.ts';
import type { Firmware } from './firmware.ts';
import { ChunkHeaders } from './requests.ts';

const MAX_CHUNK_BYTES = 1024 * 1024;

/** How printers differ. Tests may change these at any time. */
export type WebQuirks = {
  /** Everything but an upload gets 404, as elegoo-homeassistant found. */
  onlyUploads?: boolean;
  /** The last byte of each upload gets lost, which the printer notices by the MD5 or does not. */
  damage?: 'noticed' | 'unnoticed';
};

type Web = Readonly<{
  printer: SimulatedPrinter;
  firmware: Firmware;
  serial: string;
  password: string;
  quirks: WebQuirks;
}>;

const failure = (error_code: number): HttpReply => ({ status: 200, body: { error_code } });

export function createWebServer({ printer, firmware, serial, password, quirks }: Web): Server {
  /** An upload belongs to its connection. */
  const uploads = new WeakMap<Socket, Buffer[]>();

  function receiveChunk({ headers, socket }: IncomingMessage, body: Buffer): HttpReply | null {
    const fields = ChunkHeaders.safeParse(headers).data;
    const [first = 0, last = 0, total = 0] = fields?.['content-range'].match(/\d+/g)?.map(Number) ?? [];
    if (!fields || body.length > MAX_CHUNK_BYTES || body.length !== last - first + 1) return null;
    const chunks = first === 0 ? [] : (uploads.get(socket) ?? []);
    if (sumBy(chunks, 'length') !== first) return failure(9000);
    uploads.set(socket, [...chunks, body]);
    if (last + 1 === total) {
      const content = Buffer.concat([...chunks, body], quirks.damage ? total - 1 : total);
      const isIntact = createHash('md5').update(content).digest('hex') === fields['x-file-md5'];
      if (!isIntact && quirks.damage !== 'unnoticed') return failure(9004);
      const result = storeUpload(printer, fields['x-file-name'], content);
      if (result !== 'stored') return failure(result === 'inUse' ? 9001 : 9002);
    }
    return { status: 200, body: { error_code: 0, offset: last } };
  }

  /** Returns null for a request that no source shows. */
  function route(request: IncomingMessage, body: Buffer): HttpReply | null {
    const { pathname, searchParams } = new URL(request.url ?? '', `http://${HOST}`);
    const call = `${request.method ?? ''} ${pathname}`;
    if (call === 'PUT /upload')
      return request.headers['x-token'] === password ? receiveChunk(request, body) : { status: 401 };
    if (call !== 'GET /system/info' && call !== 'GET /download') return null;
    if (quirks.onlyUploads) return { status: 404 };
    if (searchParams.get('X-Token') !== password) return { status: 401 };
    if (call === 'GET /system/info')
      return { status: 200, body: { error_code: 0, system_info: { sn: serial } } };
    const content = printer.files.get(searchParams.get('file_name') ?? '')?.content;
    return content ? { status: 200, body: content } : { status: 404 };
  }

  return createServer((request, response) => {
    if (!printer.powered) {
      request.destroy();
      return;
    }
    buffer(request).then(
      (body) => {
        const reply = route(request, body);
        if (reply === null) firmware.reject(`${request.method ?? ''} ${request.url ?? ''}`);
        response.statusCode = reply?.status ?? 400;
        response.setHeader('Date', new Date(printer.now).toUTCString());
        response.end(reply?.body instanceof Uint8Array ? reply.body : JSON.stringify(reply?.body));
      },
      () => response.destroy(),
    );
  });
}
