/** A scripted RTSP camera, for what a real server would not do. */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { onTestFinished } from 'vitest';

/** One keyframe from x264: 48×32 pixels of `testsrc2` in the High profile. */
export const [SEQUENCE, PICTURE, SLICE] = [
  'Z2QACqzZTWwEQAAAAwBAAAAMg8SJZYA=',
  'aOvg5LIs',
  'ZYiEAP/b5ZW7BqWrnXFve0PJRxVjsu7vFRvxH3OzD+7JinGVAYPfjY8n6uZdSO8lVA34gxgRJ3phcKuX4U7tIgn9kG5/LfschPaLX/5M5LEY6xpmcuGTx9ALL50vUZC+/XRewFQOv7eOYVcX1TdjU5DYb6CD8XXcaBnV9zx7TESNswpxekW9Hi4mZ7+Pe4qi1mhxAzT7F3JPdSi1X1uTpDq2jKMjpRX//4A1JJp8asA36/kebpT8i2Co1fs8VsrQoF221/wabiC1rW9uDoSnYP9HyCWZ0ANaxFUwZp17Auv3hIixX/7IvVBM15L7F1DpBpRqQWM1ibOD22goMvgz5/HEXPBMXDUjIx8MBeJOOYYTqoShy+z+XUxCtFyPDUTntmck9jgebamJ1+mL62j7K3IN5H0BYJn9',
].map((text) => Buffer.from(text, 'base64')) as [Buffer, Buffer, Buffer];

const SDP = `v=0\r\nm=audio 0 RTP/AVP 8\r\na=control:audio\r\nm=video 0 RTP/AVP 96\r\na=rtpmap:96 H264/90000\r\na=fmtp:96 sprop-parameter-sets=${SEQUENCE.toString('base64')},${PICTURE.toString('base64')}\r\na=control:video\r\n`;

export function rtpPacket(sequence: number, payload: Uint8Array, marker = true): Buffer {
  return Buffer.concat([
    Buffer.of(0x80, marker ? 0xe0 : 0x60, sequence >> 8, sequence),
    Buffer.alloc(8),
    payload,
  ]);
}

export const interleaved = (packet: Buffer): Buffer =>
  Buffer.concat([Buffer.of(0x24, 0, packet.length >> 8, packet.length), packet]);

/** @param play is called once the client has asked for the video */
export async function serveRtsp(play: (socket: Socket) => unknown, sdp = SDP) {
  const requests: string[] = [];
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.on('close', () => sockets.delete(socket)).on('error', () => undefined));
    socket.on('data', (chunk: Buffer) => {
      const [method = '', url = ''] = chunk.toString().split(' ');
      const { pathname, search } = new URL(url);
      requests.push(`${method} ${pathname}${search}`);
      const body = method === 'DESCRIBE' ? sdp : '';
      socket.write(
        `RTSP/1.0 200 OK\r\nSession: 1;timeout=1\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
      );
      if (method === 'PLAY') play(socket);
    });
  }).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(server, 'listening');
  return { url: `rtsp://127.0.0.1:${(server.address() as AddressInfo).port}/live`, requests, sockets };
}
