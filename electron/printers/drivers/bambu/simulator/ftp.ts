/** The few FTP commands that an upload, a download and a deletion need. A file's name includes its folder. */
import { createServer as createTcpServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { createServer, type TlsOptions, type TLSSocket } from 'node:tls';
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import { listen, storeUpload } from '../../../simulator/server.ts';

/** The folder that stands for the internal storage, which FTP does not reach. */
export const INTERNAL = 'emmc/';

const STORE_REPLIES = {
  stored: '226 Transfer complete.',
  inUse: '550 File in use.',
  storageFull: '452 No space left.',
};

/** What some models and firmware versions do, according to Bambuddy's reports from hardware. */
export interface FtpQuirks {
  /** Replaces the 226 after a transfer. Some P2S answer 426, and an A1 or H2D may say nothing (null). */
  finalReply?: string | null;
  /** How many bytes are lost from the end of each transfer. */
  lostBytes?: number;
  /** Commands that are not implemented, such as SIZE. */
  unknownCommands?: readonly string[];
  /** Never answers the TLS handshake of a data connection, like some A1. */
  clearDataOnly?: boolean;
  /** Refuses to send the file that is printing, like some P2S. */
  locksPrint?: boolean;
  /** Refuses further sessions. */
  maxSessions?: number;
}

/** Accepts one connection. `socket` is null if it does not resume a TLS session, as the X1 demands. */
async function openDataPort(printer: SimulatedPrinter, tls: TlsOptions | 'clear' | 'stalled') {
  const server = typeof tls === 'string' ? createTcpServer() : createServer(tls);
  const socket = new Promise<Socket | null>((resolve) => {
    if (tls === 'clear') server.once('connection', resolve);
    server.once('secureConnection', (secured: TLSSocket) => {
      secured.on('error', () => secured.destroy());
      resolve(secured.isSessionReused() ? secured : null);
    });
  });
  return { ...(await listen(server, printer, 0)), socket };
}

/** Serves one control connection. `tls` must include the control server's `ticketKeys`. */
export async function serveFtp(
  socket: TLSSocket,
  printer: SimulatedPrinter,
  secret: string,
  tls: TlsOptions,
  quirks: FtpQuirks,
  onReceiving: (transfer: Promise<unknown>) => void,
) {
  const reply = (line: string) => socket.write(`${line}\r\n`);
  let user = '';
  let loggedIn = false;
  let isClear = false;
  let data: Awaited<ReturnType<typeof openDataPort>> | undefined;
  socket.once('close', () => void data?.close());

  async function execute(verb: string, argument: string): Promise<string | null> {
    if (verb === 'USER') {
      user = argument;
      return '331 Password required.';
    }
    if (verb === 'PASS') loggedIn = user === 'bblp' && argument === secret;
    if (!loggedIn) return '530 Login incorrect.';
    const name = argument.replace(/^\//, '');
    const file = name.startsWith(INTERNAL) ? undefined : printer.files.get(name);
    switch (quirks.unknownCommands?.includes(verb) ? '' : verb) {
      case 'PASS':
        return '230 Logged in.';
      case 'TYPE':
      case 'PBSZ':
        return '200 OK.';
      case 'PROT':
        isClear = argument === 'C';
        return isClear && !quirks.clearDataOnly ? '522 Data connections must be encrypted.' : '200 OK.';
      case 'PASV':
        await data?.close();
        data = await openDataPort(printer, quirks.clearDataOnly ? (isClear ? 'clear' : 'stalled') : tls);
        if (socket.destroyed) await data.close();
        return `227 Entering Passive Mode (${printer.address.replaceAll('.', ',')},${data.port >> 8},${data.port & 255}).`;
      case 'STOR': {
        if (data === undefined) return '425 Use PASV first.';
        if (!printer.settings.hasStorage) return '553 Could not create file.';
        reply('150 Ready.');
        const stream = await data.socket;
        if (!stream) return '426 Transfer failed.';
        const transfer = buffer(stream.iterator({ destroyOnReturn: false })).catch(() => null);
        onReceiving(transfer);
        const content = await transfer;
        if (!content) return '426 Transfer failed.';
        const result = storeUpload(
          printer,
          name,
          content.subarray(0, content.length - (quirks.lostBytes ?? 0)),
        );
        return result === 'stored' && quirks.finalReply !== undefined
          ? quirks.finalReply
          : STORE_REPLIES[result];
      }
      case 'LIST': {
        if (data === undefined) return '425 Use PASV first.';
        reply('150 Here comes the directory listing.');
        const folder = argument.replace(/^(-a ?)?\/?/, '').replace(/[^/]$/, '$&/');
        const lines = [...printer.files.values()]
          .filter((stored) => stored.name.startsWith(folder) && !stored.name.includes('/', folder.length))
          .map(
            (stored) =>
              `-rw-rw-rw-   1 root  root  ${stored.sizeBytes} Jan 01 00:00 ${stored.name.slice(folder.length)}\r\n`,
          );
        (await data.socket)?.end(lines.join(''));
        return '226 Directory send OK.';
      }
      case 'RETR': {
        if (data === undefined) return '425 Use PASV first.';
        if (!file || (quirks.locksPrint && printer.active?.file === file)) return '550 Failed to open file.';
        reply('150 Opening BINARY mode data connection.');
        const content = file.content ?? Buffer.alloc(file.sizeBytes);
        const stream = await data.socket;
        if (!stream) return '522 SSL connection failed.';
        await new Promise<void>((sent) =>
          stream.end(content.subarray(0, content.length - (quirks.lostBytes ?? 0)), sent),
        );
        return quirks.finalReply === undefined ? STORE_REPLIES.stored : quirks.finalReply;
      }
      case 'SIZE':
        return file ? `213 ${file.sizeBytes}` : '550 No such file.';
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
    const answer = await execute(verb, words.join(' '));
    if (answer !== null) reply(answer);
  }
}
