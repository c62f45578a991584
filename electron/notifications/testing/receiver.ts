import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import type { Message } from '../messages.ts';

export const SIGNING_SECRET = `whsec_${btoa('a signing secret for tests')}`;

type Received = Readonly<{
  path?: string;
  headers: IncomingHttpHeaders;
  body: string;
  bytes: Buffer;
  json: Message;
}>;

/** Records HTTP requests until the test ends. Change its answer at will; with a `status` of null, it never answers. */
export async function startReceiver(status: number | null = 204) {
  const receiver = {
    url: '',
    status,
    headers: {},
    body: '',
    takesPhotos: true as boolean | 'slowly',
    requests: [] as Received[],
  };
  const server = createServer((request, response) => {
    buffer(request).then(
      (bytes) => {
        const body = bytes.toString();
        const isJson = request.headers['content-type'] === 'application/json';
        receiver.requests.push({
          path: request.url,
          headers: request.headers,
          body,
          bytes,
          json: (isJson ? JSON.parse(body) : {}) as Message,
        });
        if (!isJson && receiver.takesPhotos === 'slowly') return;
        if (!isJson && !receiver.takesPhotos) response.writeHead(413).end();
        else if (receiver.status !== null)
          response.writeHead(receiver.status, receiver.headers).end(receiver.body);
      },
      () => response.destroy(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  receiver.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return receiver;
}
