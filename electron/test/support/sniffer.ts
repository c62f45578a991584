/** Captures every packet on a switch. Uses Python because Node has no raw sockets. */
import { spawnSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import type { Switch } from '../../cluster/discovery/testing/namespaces.ts';
import { RunningProcess } from './running-process.ts';
import { until } from './until.ts';

const LISTEN = `
import socket, sys
tap = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
tap.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 24)
with open(sys.argv[1], 'wb') as out:
    print('ready', flush=True)
    while True:
        out.write(tap.recv(65535))
        out.flush()
`;

/** Whether Python is available. */
export const canSniff = spawnSync('python3', ['--version']).status === 0;
if (!canSniff) console.warn('NOT TESTED: packet capture requires python3.');

/** Resolves once capturing has started. `upTo` waits for `text` to appear and returns the capture. */
export async function sniff(
  lan: Switch,
  file: string,
): Promise<Readonly<{ upTo: (text: string) => Promise<Buffer> }>> {
  const tap = new RunningProcess('ip', ['netns', 'exec', lan.namespace, 'python3', '-c', LISTEN, file]);
  await tap.waitForOutput(/ready/);
  return {
    async upTo(text) {
      await until(`"${text}" on the network`, async () => (await readFile(file)).includes(text));
      await tap.kill();
      return readFile(file);
    },
  };
}
