import { once } from 'node:events';
import { type RequestListener, createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import type { Upload } from '../../../printers/drivers/driver.ts';
import { HttpClient } from '../../../printers/drivers/http.ts';

function clientOf(url: string, timeoutMs?: number) {
  const lifetime = new AbortController();
  onTestFinished(() => lifetime.abort());
  return new HttpClient({ url, secret: 's3cret', loopbackOnly: true, signal: lifetime.signal, timeoutMs });
}

async function serve(listener: RequestListener, timeoutMs?: number) {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return clientOf(`http://localhost:${(server.address() as AddressInfo).port}/prefix/`, timeoutMs);
}

const upload = (source: Readable, sizeBytes: number, signal = new AbortController().signal): Upload => ({
  name: 'a.gcode',
  format: 'gcode',
  sizeBytes,
  open: () => Promise.resolve(source),
  onProgress: () => undefined,
  signal,
});

function* endless() {
  for (;;) yield Buffer.alloc(65_536);
}

describe('HttpClient', () => {
  it('keeps the path prefix, and reuses the connection for reads', async () => {
    const http = await serve(({ url, socket }, response) =>
      response.end(JSON.stringify([url, socket.remotePort])),
    );
    const first = await http.get('/api?a=1', z.unknown());
    expect(first).toContain('/prefix/api?a=1');
    expect(await http.get('/api?a=1', z.unknown())).toEqual(first);
  });

  it('repeats a read whose reused connection was closed, but never a command', async () => {
    const seen: unknown[] = [];
    const http = await serve((request, response) =>
      seen.push(request.method) % 2 === 0 ? response.destroy() : response.end(),
    );
    await http.request('GET', '/');
    await http.request('GET', '/');
    await expect(http.request('POST', '/')).rejects.toMatchObject({ code: 'unreachable' });
    expect(seen).toEqual(['GET', 'GET', 'GET', 'POST']);
  });

  it.each<[string, string, RequestListener]>([
    ['a redirect', 'redirected', (_, response) => response.writeHead(302, { location: '/' }).end()],
    ['a web page', 'badResponse', (_, response) => response.end('<html>')],
    ['another protocol', 'badResponse', ({ socket }) => socket.end('SSH-2.0\r\n')],
    ['an endless body', 'badResponse', (_, response) => Readable.from(endless()).pipe(response)],
    ['a server error', 'badResponse', (_, response) => response.writeHead(500).end()],
    ['half a body', 'unreachable', (_, response) => response.write('{', () => response.destroy())],
  ])('reports %s as %s', async (_, code, listener) => {
    await expect((await serve(listener)).get('/', z.object({}))).rejects.toMatchObject({ code });
  });

  it('times out on a response that trickles', async () => {
    const http = await serve((_, response) => {
      const timer = setInterval(() => response.write(' '), 5);
      response.on('close', () => clearInterval(timer));
    });
    await expect(http.request('GET', '/', { timeoutMs: 50 })).rejects.toMatchObject({ code: 'timeout' });
  });

  it("removes the secret from the printer's message", async () => {
    const http = await serve((_, response) => response.writeHead(403).end('{"error":"Bad key s3cret"}'));
    await expect(http.get('/', z.unknown())).rejects.toMatchObject({ code: 'wrongKey', detail: 'Bad key …' });
  });

  it.each(['192.0.2.1', '0.0.0.0', '[2001:db8::1]', '[::ffff:192.0.2.1]'])(
    'refuses %s if limited to loopback',
    async (host) => {
      await expect(clientOf(`http://${host}`).request('GET', '/')).rejects.toMatchObject({
        code: 'loopbackOnly',
      });
    },
  );

  it('gives up on a stalled upload and closes the file', async () => {
    const http = await serve(() => undefined);
    const source = Readable.from(endless());
    await expect(
      http.request('PUT', '/', { file: upload(source, 1e10), timeoutMs: 50 }),
    ).rejects.toMatchObject({ code: 'timeout' });
    await expect.poll(() => source.destroyed).toBe(true);
  });

  it('waits while a slow printer reads an upload from the socket buffers', async () => {
    const http = await serve(
      (request, response) => request.resume().on('end', () => setTimeout(() => response.end(), 700)),
      100,
    );
    const file = upload(Readable.from([Buffer.alloc(4e6)]), 4e6);
    expect(await http.request('PUT', '/', { file })).toMatchObject({ status: 200 });
  });

  it('closes a file that opens after the upload was aborted', async () => {
    const http = await serve(() => undefined);
    const source = Readable.from(endless());
    const cancel = new AbortController();
    const sent = http.request('PUT', '/', {
      file: { ...upload(source, 1e10, cancel.signal), open: () => sleep(20, source) },
    });
    cancel.abort();
    await expect(sent).rejects.toMatchObject({ code: 'unreachable' });
    await expect.poll(() => source.destroyed).toBe(true);
  });

  it('returns a refusal that arrives during an upload', async () => {
    const http = await serve((_, response) => response.writeHead(507).end());
    expect(await http.request('PUT', '/', { file: upload(Readable.from(endless()), 1e10) })).toMatchObject({
      status: 507,
    });
  });

  it('does not complete the upload of a truncated file', async () => {
    const http = await serve((request, response) => request.resume().on('end', () => response.end()));
    const file = upload(Readable.from([Buffer.alloc(9)]), 10);
    await expect(http.request('POST', '/', { file, form: {} })).rejects.toMatchObject({
      code: 'fileMissing',
    });
  });
});

describe('a download', () => {
  const read = async (http: HttpClient, signal?: AbortSignal) =>
    buffer((await http.download('/a', { signal })).stream);

  it('waits for a slow reader, without a time limit and without buffering the file', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    let sent = () => Infinity;
    const http = await serve(({ socket }, response) => {
      sent = () => socket.bytesWritten;
      Readable.from(endless()).pipe(response);
    }, 400);
    const { stream, sizeBytes } = await http.download('/a', {});
    await once(stream, 'readable');
    while (stream.readableLength < stream.readableHighWaterMark) await sleep(5);
    vi.advanceTimersByTime(600);
    await sleep(600);
    expect([sizeBytes, sent() < 50e6]).toEqual([null, true]);
    let received = 0;
    for await (const chunk of stream) if ((received += (chunk as Buffer).length) > 60e6) break;
    expect(received).toBeGreaterThan(60e6);
  });

  it.each<[string, RequestListener]>([
    ['fileMissing', (_, response) => response.writeHead(404).end()],
    ['redirected', (_, response) => response.writeHead(302).end()],
    ['badResponse', (_, response) => response.writeHead(206).end('G28')],
    [
      'unreachable',
      (_, response) =>
        response.writeHead(200, { 'content-length': 9 }).write('G28', () => response.destroy()),
    ],
    ['timeout', (_, response) => response.writeHead(200).write('G28')],
    ['timeout', () => undefined],
  ])('fails as %s', async (code, listener) => {
    await expect(read(await serve(listener, code === 'timeout' ? 100 : undefined))).rejects.toMatchObject({
      code,
    });
  });

  it('fails if it is aborted, also without a length', async () => {
    const http = await serve(({ socket }) => socket.write('HTTP/1.0 200 OK\r\n\r\nG28'));
    await expect(read(http, AbortSignal.timeout(100))).rejects.toMatchObject({ code: 'unreachable' });
  });
});
