/** The few FTP commands that an upload and a deletion need. Files live in the printer's memory. */
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { createServer, type TlsOptions, type TLSSocket } from 'node:tls';
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import { HOST, listen, storeUpload } from '../../../simulator/server.ts';

const STORE_REPLIES = {
  stored: '226 Transfer complete.',
  inUse: '550 File in use.',
  storageFull: '452 No space left.',
};

/** Accepts one upload. `content` is null if the transfer breaks, or does not resume a TLS session as the X1 demands. */
async function openDataPort(printer: SimulatedPrinter, tls: TlsOptions) {
  const server = createServer(tls);
  const content = (once(server, 'secureConnection') as Promise<[TLSSocket]>)
    .then(([socket]) =>
      socket.isSessionReused() ? buffer(socket.iterator({ destroyOnReturn: false })) : null,
    )
    .catch(() => null);
  return { ...(await listen(server, printer, 0)), content };
}

/** Serves one control connection. `tls` must include the control server's `ticketKeys`. */
export async function serveFtp(
  socket: TLSSocket,
  printer: SimulatedPrinter,
  secret: string,
  tls: TlsOptions,
) {
  const reply = (line: string) => socket.write(`${line}\r\n`);
  let user = '';
  let loggedIn = false;
  let data: Awaited<ReturnType<typeof openDataPort>> | undefined;
  socket.once('close', () => void data?.close());

  async function execute(verb: string, argument: string): Promise<string> {
    if (verb === 'USER') {
      user = argument;
      return '331 Password required.';
    }
    if (verb === 'PASS') loggedIn = user === 'bblp' && argument === secret;
    if (!loggedIn) return '530 Login incorrect.';
    const name = argument.replace(/^\//, '');
    switch (verb) {
      case 'PASS':
        return '230 Logged in.';
      case 'TYPE':
      case 'PBSZ':
      case 'PROT':
        return '200 OK.';
      case 'PASV':
        await data?.close();
        data = await openDataPort(printer, tls);
        if (socket.destroyed) await data.close();
        return `227 Entering Passive Mode (${HOST.replaceAll('.', ',')},${data.port >> 8},${data.port & 255}).`;
      case 'STOR': {
        if (data === undefined) return '425 Use PASV first.';
        reply('150 Ready.');
        const content = await data.content;
        return content ? STORE_REPLIES[storeUpload(printer, name, content)] : '426 Transfer failed.';
      }
      case 'SIZE': {
        const file = printer.files.get(name);
        return file ? `213 ${file.sizeBytes}` : '550 No such file.';
      }
      case 'DELE':
        return printer.remove(name) === 'removed' ? '250 Deleted.' : '550 Delete failed.';
      case 'QUIT':
        return '221 Goodbye.';
      default:
        return '502 Not implemented.';
    }
  }

  reply('220 Simulated printer');
  for await (const line of createInterface({ input: socket, crlfDelay: Infinity }).on('error', () =>
    socket.destroy(),
  )) {
    const [verb = '', ...words] = line.split(' ');
    reply(await execute(verb, words.join(' ')));
  }
}
