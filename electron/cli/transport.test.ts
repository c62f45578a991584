import { createServer } from 'node:http';
import type { RequestListener } from 'node:http';
import { createServer as createTcpServer } from 'node:net';
import type { Socket } from 'node:net';
import { describe, expect, it } from 'vitest';
import { freePorts } from '../test/support/free-ports.ts';
import { listen } from './testing/run-cli.ts';
import { createTransport, ResponseLostError, InvalidResponseError, NotSentError } from './transport.ts';
import type { HttpRequest, Limits } from './transport.ts';

const LIMITS: Limits = { idleTimeoutMs: 5_000, totalTimeoutMs: 10_000, bytes: 1024 };
const GET: HttpRequest = { method: 'GET', path: '/' };
const never = new AbortController().signal;

const web = (listener: RequestListener) => listen(createServer(listener));
const tcp = (onConnection: (socket: Socket) => void) =>
  listen(
    createTcpServer((socket) => {
      socket.on('error', () => undefined);
      onConnection(socket);
    }),
  );
const send = (port: number, limits: Partial<Limits> = {}, call = GET, signal = never) =>
  createTransport({ host: '127.0.0.1', port }, { ...LIMITS, ...limits })(call, signal);

describe('createTransport', () => {
  it('sends the request and returns the response', async () => {
    let received = '';
    const port = await web((request, response) => {
      void (async () => {
        for await (const chunk of request) received += String(chunk);
        const { 'content-type': type, 'idempotency-key': key, host } = request.headers;
        received += `${request.method ?? ''} ${request.url ?? ''} ${type ?? ''} ${String(key)} ${host ?? ''}`;
        response.writeHead(201).end('naïve');
      })();
    });
    const reply = await send(port, {}, { method: 'POST', path: '/a?b=%20', body: { id: 'ü' }, key: 'k 1' });
    expect(reply).toEqual({ status: 201, text: 'naïve' });
    expect(received).toBe(`{"id":"ü"}POST /a?b=%20 application/json k 1 127.0.0.1:${port}`);
  });

  it('reports not sent if the port is closed', async () => {
    const [port = 0] = await freePorts(1);
    await expect(send(port)).rejects.toThrow(NotSentError);
  });

  it('reports not sent if the host is invalid', async () => {
    const impossible = createTransport({ host: '\u{1f5a8}', port: 80 }, LIMITS)(GET, never);
    await expect(impossible).rejects.toThrow(NotSentError);
  });

  it('reports not sent if already aborted', async () => {
    const port = await web((_, response) => response.end('{}'));
    await expect(send(port, {}, GET, AbortSignal.abort())).rejects.toThrow(NotSentError);
  });

  it.each<[string, (socket: Socket) => void]>([
    ['closes immediately', (socket) => socket.end()],
    ['is reset after the request', (socket) => socket.once('data', () => socket.resetAndDestroy())],
    [
      'closes mid-response',
      (socket) => socket.once('data', () => socket.end('HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n[1')),
    ],
    [
      'is upgraded',
      (socket) =>
        socket.once('data', () =>
          socket.end('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: x\r\n\r\n'),
        ),
    ],
  ])('reports a lost response if the connection %s', async (_, onConnection) => {
    await expect(send(await tcp(onConnection))).rejects.toThrow(ResponseLostError);
  });

  it('times out on an idle connection', async () => {
    const port = await tcp((socket) => socket.resume());
    await expect(send(port, { idleTimeoutMs: 50 })).rejects.toThrow('no response within 0.05 s');
  });

  it('times out on a slow response', async () => {
    const port = await web((_, response) => {
      const drip = setInterval(() => response.write(' '), 10);
      response.once('close', () => clearInterval(drip));
    });
    await expect(send(port, { totalTimeoutMs: 500 })).rejects.toThrow('no complete response within 0.5 s');
  });

  it('reports a lost response if aborted in flight', async () => {
    const interruption = new AbortController();
    const port = await web(() => interruption.abort());
    await expect(send(port, {}, GET, interruption.signal)).rejects.toThrow(ResponseLostError);
  });

  it.each<[string, (socket: Socket) => void]>([
    ['sends an SMTP greeting', (socket) => socket.end('220 mail.example.com ESMTP\r\n')],
    ['responds with garbage', (socket) => socket.once('data', () => socket.end('nonsense\r\n\r\n'))],
    [
      'sends oversized headers',
      (socket) => socket.once('data', () => socket.write(`HTTP/1.1 200 OK\r\n${'a: b\r\n'.repeat(10_000)}`)),
    ],
    [
      'sends an oversized body',
      (socket) => socket.once('data', () => socket.write(`HTTP/1.1 200 OK\r\n\r\n${' '.repeat(5_000)}`)),
    ],
  ])('reports an invalid response if the server %s', async (_, onConnection) => {
    await expect(send(await tcp(onConnection))).rejects.toThrow(InvalidResponseError);
  });
});
