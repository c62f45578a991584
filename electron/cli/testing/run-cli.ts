/** Runs the CLI inside the test process. */
import { once } from 'node:events';
import type { AddressInfo, Server, Socket } from 'node:net';
import { PassThrough, Writable } from 'node:stream';
import { onTestFinished } from 'vitest';
import { run } from '../run.ts';

export type CliResult = Readonly<{ code: number | null; stdout: string; stderr: string }>;

/** Runs `printraft ...argv` with PRINTRAFT_HTTP set to `address` and `input` piped to stdin. */
export async function runCli(
  address: string,
  argv: readonly string[],
  input = '',
  env: Readonly<Record<string, string | undefined>> = {},
): Promise<CliResult> {
  const output = { stdout: '', stderr: '' };
  const capture = (name: keyof typeof output) =>
    new Writable({
      write(chunk: Buffer, _encoding, done) {
        output[name] += chunk.toString();
        done();
      },
    });
  const code = await run({
    argv,
    env: { PRINTRAFT_HTTP: address, PRINTRAFT_RUNTIME_DIR: process.env['PRINTRAFT_RUNTIME_DIR'], ...env },
    stdin: new PassThrough().end(input),
    stdout: capture('stdout'),
    stderr: capture('stderr'),
    interruption: new AbortController(),
  });
  return { code, ...output };
}

/** Listens on 127.0.0.1 until the test ends. Resolves with the port. */
export async function listen(server: Server): Promise<number> {
  const sockets = new Set<Socket>();
  server.on('connection', (socket) => sockets.add(socket));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  return (server.address() as AddressInfo).port;
}
