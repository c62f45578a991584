/** A Bambu Lab printer's three TLS servers: MQTT, FTP and the camera. */
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { createServer, type TLSSocket } from 'node:tls';
import { generate, type Packet, parser } from 'mqtt-packet';
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import { listen, type PrinterServer, type ServerOptions } from '../../../simulator/server.ts';
import { type Certificate, createCertificate } from './certificate.ts';
import { Firmware } from './firmware.ts';
import { type FtpQuirks, serveFtp } from './ftp.ts';

const NOT_AUTHORIZED = 5;
const FRAME_INTERVAL_MS = 1000;

export interface BambuServer extends PrinterServer {
  readonly firmware: Firmware;
  /** Tests may change these at any time. */
  readonly ftp: FtpQuirks;
}

/** A printer keeps its certificate when its servers restart. */
const certificates = new WeakMap<SimulatedPrinter, Map<string, Certificate>>();

export async function certificateOf(printer: SimulatedPrinter, serial: string): Promise<Certificate> {
  const certificate = certificates.get(printer)?.get(serial) ?? (await createCertificate(serial));
  certificates.set(printer, new Map([[serial, certificate]]));
  return certificate;
}

function serveMqtt(
  socket: TLSSocket,
  { identity, secret }: ServerOptions,
  firmware: Firmware,
  subscribers: Set<TLSSocket>,
) {
  const send = (packet: Packet) => socket.write(generate(packet));
  let loggedIn = false;
  const packets = parser().on('packet', (packet) => {
    if (packet.cmd === 'connect') {
      loggedIn = packet.username === 'bblp' && packet.password?.toString() === secret;
      send({ cmd: 'connack', sessionPresent: false, returnCode: loggedIn ? 0 : NOT_AUTHORIZED });
    }
    if (!loggedIn || packet.cmd === 'disconnect') socket.end();
    else if (packet.cmd === 'pingreq') send({ cmd: 'pingresp' });
    else if (packet.cmd === 'subscribe') {
      // A subscription with the wrong serial number succeeds and receives nothing.
      if (packet.subscriptions.some(({ topic }) => topic === `device/${identity}/report`))
        subscribers.add(socket);
      send({ cmd: 'suback', messageId: packet.messageId, granted: packet.subscriptions.map(() => 0) });
    } else if (packet.cmd === 'publish') {
      if (packet.qos === 0 && firmware.overloaded) return;
      if (packet.qos === 1 && !firmware.overloaded) send({ cmd: 'puback', messageId: packet.messageId });
      if (packet.topic === `device/${identity}/request`) firmware.receive(packet.payload.toString());
    }
  });
  socket.on('close', () => subscribers.delete(socket));
  socket.on('data', (chunk: Buffer) => {
    try {
      packets.parse(chunk);
    } catch {
      socket.destroy();
    }
  });
}

function serveCamera(socket: TLSSocket, { camera, secret }: ServerOptions) {
  const header = (...words: number[]) => Buffer.from(Uint32Array.from(words).buffer);
  const login = Buffer.concat([
    header(0x40, 0x3000, 0, 0),
    Buffer.from('bblp'.padEnd(32, '\0') + secret.padEnd(32, '\0')),
  ]);
  socket.once('data', (received: Buffer) => {
    if (camera === undefined || !received.equals(login)) {
      socket.end();
      return;
    }
    const send = () => {
      if (socket.writableLength > 0) return;
      const image = camera();
      // Other clients recognise the header by its having a TLS record of its own.
      socket.write(header(image.length, 0, 1, 0), () => socket.write(image));
    };
    const timer = setInterval(send, FRAME_INTERVAL_MS);
    socket.on('close', () => clearInterval(timer));
    send();
  });
}

/** `options.port` is for MQTT. The other two ports are always chosen freely, and appear in the URL. */
export async function serveBambu(printer: SimulatedPrinter, options: ServerOptions): Promise<BambuServer> {
  const tls = {
    ...(await certificateOf(printer, options.identity)),
    ticketKeys: randomBytes(48),
    noDelay: true,
  };
  const subscribers = new Set<TLSSocket>();
  const topic = `device/${options.identity}/report`;
  const firmware = new Firmware(printer, options, (message) => {
    const packet = generate({
      cmd: 'publish',
      topic,
      payload: JSON.stringify(message),
      qos: 0,
      dup: false,
      retain: false,
    });
    for (const socket of subscribers) socket.write(packet);
  });
  const serve = (port: number, handle: (socket: TLSSocket) => void) =>
    listen(
      createServer(tls, (socket) => {
        socket.on('error', () => socket.destroy());
        if (printer.powered) handle(socket);
        else socket.destroy();
      }),
      printer,
      port,
    );

  const quirks: FtpQuirks = {};
  const mqtt = await serve(options.port, (socket) => {
    // Firmware 01.02 of the P2S already stalls in the handshake, which cannot be imitated here.
    if (options.model === 'P2S' && socket.getProtocol() === 'TLSv1.3') return;
    serveMqtt(socket, options, firmware, subscribers);
  });
  /** An A1 sends nothing over MQTT while it receives a file. */
  const fallSilent = async (transfer: Promise<unknown>) => {
    const sockets = options.model?.startsWith('A1') ? [...subscribers] : [];
    for (const socket of sockets) socket.cork();
    await transfer;
    if (firmware.recoveryMs > 0) await sleep(firmware.recoveryMs, undefined, { ref: false });
    for (const socket of sockets) socket.uncork();
  };
  let sessions = 0;
  const ftp = await serve(0, (socket) => {
    socket.on('close', () => sessions--);
    if (++sessions > (quirks.maxSessions ?? Infinity)) socket.end('421 There are too many connections.\r\n');
    else
      serveFtp(socket, printer, options.secret, tls, quirks, (transfer) => void fallSilent(transfer)).catch(
        () => socket.destroy(),
      );
  });
  const camera = await serve(0, (socket) => serveCamera(socket, options));
  const unsubscribe = printer.subscribe((event) => {
    firmware.notice(event);
    // The servers run on the printer itself.
    if (!printer.powered) for (const server of [mqtt, ftp, camera]) server.drop();
  });
  return {
    url: `mqtts://${printer.address}:${mqtt.port}?ftp=${ftp.port}&camera=${camera.port}`,
    firmware,
    ftp: quirks,
    close: async () => {
      unsubscribe();
      await Promise.all([mqtt, ftp, camera].map((server) => server.close()));
    },
  };
}
