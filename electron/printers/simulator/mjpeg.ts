import type { ServerResponse } from 'node:http';

/** Sends the parts of an MJPEG stream until the viewer leaves. The caller writes the headers, which differ by firmware. */
export function sendFrames(
  response: ServerResponse,
  camera: () => Uint8Array,
  boundary: string,
  intervalMs: number,
): void {
  const send = () => {
    if (response.writableNeedDrain) return;
    const image = camera();
    const head = `${boundary}\r\nContent-Type: image/jpeg\r\nContent-Length: ${image.length}\r\n\r\n`;
    response.write(Buffer.concat([Buffer.from(head), image, Buffer.from('\r\n')]));
  };
  const timer = setInterval(send, intervalMs);
  response.on('close', () => clearInterval(timer));
  send();
}
