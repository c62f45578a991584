/** The camera: JPEG images over TLS in the A1 and P1 series, and RTSP over TLS in the others (OpenBambuAPI, video.md). */
import { networkError } from '../address.ts';
import { type CameraSource, DriverError } from '../driver.ts';
import type { Print } from './messages.ts';
import { isA1OrP1 } from './status.ts';
import { type Endpoint, openTls, USER } from './tls.ts';

const HEADER_BYTES = 16;
const MAX_FRAME_BYTES = 4 * 1024 * 1024;
const JPEG_START = 0xffd8;

/** @param port overrides the usual one, as behind a proxy */
export function cameraOf(printer: Endpoint, port: number | null, status: () => Print): CameraSource {
  const endpoint = (usual: number, signal: AbortSignal) => ({
    ...printer,
    port: port ?? usual,
    signal: AbortSignal.any([printer.signal, signal]),
  });
  if (isA1OrP1(status())) return { kind: 'frames', open: (signal) => readFrames(endpoint(6000, signal)) };
  return {
    kind: 'rtsp',
    isOff: () => status().ipcam?.rtsp_url === 'disable',
    async open(signal) {
      // The host that the printer names may be that of its other network.
      const [, digits, path] =
        /^rtsps:\/\/[^/]*?(?::(\d{1,5}))?(\/[!-~]+)$/.exec(status().ipcam?.rtsp_url ?? '') ?? [];
      const stream = endpoint(Number(digits ?? 322), signal);
      const url = `rtsps://${stream.hostname}:${stream.port}${path ?? '/streaming/live/1'}`;
      return { socket: (await openTls(stream)).socket, url, login: `${USER}:${printer.secret}` };
    },
  };
}

function loginPacket(secret: string): Buffer {
  const packet = Buffer.alloc(80);
  packet.writeUInt32LE(0x40, 0);
  packet.writeUInt32LE(0x3000, 4);
  packet.write(USER, 16, 32);
  packet.write(secret, 48, 32);
  return packet;
}

/** Yields images until the endpoint's signal aborts. */
async function* readFrames(endpoint: Endpoint): AsyncGenerator<Uint8Array> {
  const { socket } = await openTls(endpoint);
  const timer = setTimeout(() => socket.destroy(new DriverError('timeout')), endpoint.timeoutMs);
  try {
    socket.write(loginPacket(endpoint.secret));
    let pending = Buffer.alloc(0);
    for await (const chunk of socket as AsyncIterable<Buffer>) {
      pending = Buffer.concat([pending, chunk]);
      while (pending.length >= HEADER_BYTES + 2) {
        const size = pending.readUInt32LE(0);
        if (size < 2 || size > MAX_FRAME_BYTES || pending.readUInt16BE(HEADER_BYTES) !== JPEG_START)
          throw new DriverError('badResponse');
        if (pending.length < HEADER_BYTES + size) break;
        timer.refresh();
        yield pending.subarray(HEADER_BYTES, HEADER_BYTES + size);
        pending = pending.subarray(HEADER_BYTES + size);
      }
    }
    throw new DriverError('unreachable');
  } catch (error) {
    if (!endpoint.signal.aborted) throw networkError(error);
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
