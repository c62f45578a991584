/** A Centauri Carbon 2's servers: the MQTT broker, the web server, the camera and discovery. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { createServer, type Socket } from 'node:net';
import { generate, type Packet, parser } from 'mqtt-packet';
import { readJson } from '../../../../platform/json.ts';
import { sendFrames } from '../../../simulator/mjpeg.ts';
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import { listen, type PrinterServer, type Responder } from '../../../simulator/server.ts';
import { Firmware, type FirmwareOptions } from './firmware.ts';
import { Query } from './requests.ts';
import { createWebServer, type WebQuirks } from './web.ts';

const NOT_AUTHORIZED = 5;
const FRAME_INTERVAL_MS = 500;

export type ElegooMqttOptions = FirmwareOptions &
  Readonly<{
    /** While this is false, the web server's port is closed and the broker refuses everyone. */
    lanOnly?: boolean;
  }>;

export interface ElegooMqttServer extends PrinterServer {
  readonly firmware: Firmware;
  readonly web: WebQuirks;
}

type Subscriber = { id: string | null; filters: string[] };

const matches = (filter: string, topic: string) =>
  filter.endsWith('/#') ? topic.startsWith(filter.slice(0, -1)) : filter === topic;

function createBroker(
  password: string | null,
  root: string,
  printer: SimulatedPrinter,
  firmware: () => Firmware,
) {
  const subscribers = new Map<Socket, Subscriber>();

  function handle(socket: Socket, client: Subscriber, packet: Packet) {
    const send = (answer: Packet) => socket.write(generate(answer));
    if (packet.cmd === 'connect') {
      const isKnown = packet.username === 'elegoo' && packet.password?.toString() === password;
      // As in any broker, a client replaces another with the same id.
      for (const [other, { id }] of subscribers) if (isKnown && id === packet.clientId) other.destroy();
      if (isKnown) client.id = packet.clientId;
      send({ cmd: 'connack', sessionPresent: false, returnCode: isKnown ? 0 : NOT_AUTHORIZED });
    }
    if (client.id === null) socket.end();
    else if (packet.cmd === 'disconnect') firmware().disconnect(client.id);
    else if (packet.cmd === 'pingreq') send({ cmd: 'pingresp' });
    else if (packet.cmd === 'subscribe') {
      client.filters.push(...packet.subscriptions.map(({ topic }) => topic));
      send({ cmd: 'suback', messageId: packet.messageId, granted: packet.subscriptions.map(() => 0) });
    } else if (packet.cmd === 'publish') {
      if (packet.qos === 1) send({ cmd: 'puback', messageId: packet.messageId });
      // With a wrong serial number, nobody is listening.
      if (packet.topic.startsWith(root))
        firmware().receive(packet.topic.slice(root.length), packet.payload.toString());
    }
  }

  const server = createServer({ noDelay: true }, (socket) => {
    if (!printer.powered) {
      socket.destroy();
      return;
    }
    const client: Subscriber = { id: null, filters: [] };
    const packets = parser()
      .on('packet', (packet) => handle(socket, client, packet))
      .on('error', () => socket.destroy());
    subscribers.set(socket, client);
    socket.on('data', (chunk: Buffer) => packets.parse(chunk)).on('close', () => subscribers.delete(socket));
  });

  function publish(name: string, message: object) {
    const topic = root + name;
    const payload = JSON.stringify(message);
    const packet = generate({ cmd: 'publish', topic, payload, qos: 0, dup: false, retain: false });
    for (const [socket, { filters }] of subscribers)
      if (filters.some((filter) => matches(filter, topic))) socket.write(packet);
  }
  return { server, publish };
}

/** Streams on any path. */
const createCamera = (camera: (() => Uint8Array) | undefined) =>
  createHttpServer((_, response) => {
    if (camera === undefined) {
      response.writeHead(404).end();
      return;
    }
    response.writeHead(200, { 'content-type': 'multipart/x-mixed-replace; boundary=frame' });
    sendFrames(response, camera, '--frame', FRAME_INTERVAL_MS);
  });

/** Answers those who know the printer's address, on a free port. */
async function serveDiscovery(host: string, answer: Responder['answer']) {
  const socket = createSocket('udp4').on('message', (query, { port, address }) => {
    const reply = answer(query);
    if (reply !== null) socket.send(reply, port, address);
  });
  await once(socket.bind(0, host), 'listening');
  const closed = once(socket, 'close');
  let isOpen = true;
  const close = () => {
    if (isOpen) socket.close();
    isOpen = false;
    return closed;
  };
  return { port: socket.address().port, close };
}

/** `options.port` is for MQTT. The others are always chosen freely, and appear in the URL. An empty `secret` is no code. */
export async function serveElegooMqtt(
  printer: SimulatedPrinter,
  options: ElegooMqttOptions,
): Promise<ElegooMqttServer> {
  const { identity: serial, secret, lanOnly = true } = options;
  const password = secret || '123456';
  const broker = createBroker(lanOnly ? password : null, `elegoo/${serial}/`, printer, () => firmware);
  const firmware: Firmware = new Firmware(printer, options, broker.publish);
  const quirks: WebQuirks = {};
  const mqtt = await listen(broker.server, printer, options.port);
  const web = await listen(createWebServer({ printer, firmware, serial, password, quirks }), printer, 0);
  const camera = await listen(createCamera(options.camera), printer, 0);
  const result = {
    host_name: options.name,
    machine_model: firmware.model,
    sn: serial,
    token_status: Number(secret !== ''),
    lan_status: Number(lanOnly),
  };
  // A broadcast reaches every device, so other datagrams are no mistake.
  const answer = (query: Buffer) =>
    printer.powered && printer.hasNetwork && Query.safeParse(readJson(query)).success
      ? JSON.stringify({ id: 0, result })
      : null;
  const discovery = await serveDiscovery(printer.address, answer);
  if (!lanOnly) await web.close();
  const unsubscribe = printer.subscribe((event) => {
    // The servers run on the printer itself.
    if (!printer.powered) for (const server of [mqtt, web, camera]) server.drop();
    firmware.notice(event);
  });
  return {
    url: `mqtt://${printer.address}:${mqtt.port}?http=${web.port}&camera=${camera.port}&discovery=${discovery.port}`,
    responders: [{ port: 52_700, answer }],
    firmware,
    web: quirks,
    close: async () => {
      unsubscribe();
      await Promise.all([mqtt, web, camera, discovery].map((server) => server.close()));
    },
  };
}
