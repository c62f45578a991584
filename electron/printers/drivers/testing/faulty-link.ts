/** A TCP proxy that makes a printer of any kind misbehave. */
import { once } from 'node:events';
import { type AddressInfo, type Socket, connect, createServer } from 'node:net';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';

/** `mute` delivers requests and loses the answers. `drip` sends an answer that never completes. */
export type LinkFault = 'hang' | 'mute' | 'slow' | 'drip' | 'garbage' | 'malformed' | 'endless' | 'redirect';

const OK = 'HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n';
const DELAY_MS = 20;

function* endless() {
  yield `${OK}"`;
  for (;;) yield 'x'.repeat(65_536);
}

/** Proxies the main port of `target` until the test ends. Setting `fault` also affects open connections. */
export async function startFaultyLink(target: string, fault: LinkFault | null = null) {
  const url = new URL(target);
  const { hostname, port } = url;
  /** What the printer has sent during `holdAnswers`. */
  let held: (() => void)[] | null = null;
  const link = {
    url: '',
    fault,
    /** Delivers nothing from the printer for this long, and then everything. */
    async holdAnswers(ms: number) {
      const waiting: (() => void)[] = (held = []);
      await sleep(ms);
      held = null;
      for (const send of waiting) send();
    },
  };
  const sockets = new Set<Socket>();

  const answers: Partial<Record<LinkFault, (client: Socket) => void>> = {
    garbage: (client) => client.end(Buffer.alloc(512, 0xff)),
    malformed: (client) => client.end(`${OK}{"result":[`),
    endless: (client) => Readable.from(endless()).pipe(client),
    redirect: (client) => client.end(`HTTP/1.1 307 Temporary Redirect\r\nLocation: ${target}\r\n\r\n`),
    drip(client) {
      client.write('HTTP/1.1 200 OK\r\nServer: ');
      const timer = setInterval(() => client.write('x'), DELAY_MS);
      client.on('close', () => clearInterval(timer));
    },
  };
  const deliver = (send: () => void) => {
    if (held) held.push(send);
    else if (link.fault === null) send();
    else if (link.fault === 'slow') setTimeout(send, DELAY_MS);
  };

  const server = createServer({ noDelay: true }, (client) => {
    const printer = connect({ host: hostname, port: Number(port), noDelay: true });
    for (const socket of [client, printer]) sockets.add(socket.on('error', () => socket.destroy()));
    client.on('close', () => printer.end());
    client.on('data', (data) => {
      const answer = link.fault && answers[link.fault];
      if (answer) answer(client.removeAllListeners('data'));
      else if (link.fault !== 'hang') printer.write(data);
    });
    printer.on('data', (data) => deliver(() => client.write(data)));
    printer.on('close', () => deliver(() => client.end()));
  }).listen(0, hostname);
  await once(server, 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  url.port = String((server.address() as AddressInfo).port);
  link.url = url.href;
  return link;
}
