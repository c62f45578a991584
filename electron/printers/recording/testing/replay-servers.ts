/** Servers that answer from a recording: HTTP with a WebSocket, and MQTT. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo, Server, Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { generate, type Packet, parser } from 'mqtt-packet';
import { WebSocketServer } from 'ws';
import { createCertificate } from '../../drivers/bambu/simulator/certificate.ts';
import type { RecordedLine } from '../../drivers/testing/recordings.ts';
import { asObject, httpKey, type Json, type Script } from './script.ts';

export type ReplayServer = Readonly<{
  url: string;
  /** Sends a line that the driver did not ask for. Returns false if it is not listening. */
  push: (line: RecordedLine) => boolean;
  /** Takes note of an answer that is skipped. */
  skip: (line: RecordedLine) => void;
  close: () => void;
}>;

const METHOD_NOT_FOUND = { code: -32601, message: 'Method not found' };
export const serialise = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));

export async function listen(server: Server, scheme: string) {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.setNoDelay().on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  const { port } = server.address() as AddressInfo;
  return { url: `${scheme}://127.0.0.1:${port}`, port, close };
}

export const answerHttp =
  (script: Script): RequestListener =>
  (request, response) => {
    const line = script.answer(httpKey(request.method, request.url));
    if (line?.error !== undefined) request.socket.destroy();
    else response.writeHead(line ? (line.status ?? 200) : 404, line?.headers).end(serialise(line?.body));
  };

/** A request that the recording lacks gets a 404, or JSON-RPC's equivalent. */
export async function serveHttp(script: Script): Promise<ReplayServer> {
  const server = createServer(answerHttp(script));
  /** Moonraker pushes only changes, so an answer that is given again has to include them. */
  const status: Record<string, Json> = {};
  const merge = (changes: unknown) => {
    for (const [name, fields] of Object.entries(asObject(changes)))
      status[name] = { ...status[name], ...asObject(fields) };
  };
  const merged = new Set<RecordedLine>();
  const skip = (line: RecordedLine) => {
    if (!merged.has(line)) merge(asObject(asObject(line.message).result).status);
    merged.add(line);
  };
  const sockets = new WebSocketServer({ server }).on('connection', (socket) =>
    socket.on('message', (data: Buffer) => {
      const { id, method } = asObject(JSON.parse(data.toString()));
      if (typeof method !== 'string') return;
      const line = script.answer(method);
      if (line) skip(line);
      const answer = line ? asObject(line.message) : { error: METHOD_NOT_FOUND };
      const result = asObject(answer.result);
      socket.send(
        JSON.stringify({ ...answer, ...('status' in result && { result: { ...result, status } }), id }),
      );
    }),
  );
  const push = ({ message }: RecordedLine) => {
    const { method, params } = asObject(message);
    if (method === 'notify_status_update') merge(asObject(params)[0]);
    for (const socket of sockets.clients) socket.send(serialise(message));
    return sockets.clients.size > 0;
  };
  return { ...(await listen(server, 'http')), push, skip };
}

type Publish = (topic: string, payload: string) => void;

/** Accepts any login and any subscription. */
export function serveMqttClient(
  socket: Socket,
  onMessage: (payload: Buffer | string) => void,
  onSubscribe: (topics: string[], publish: Publish) => void,
): void {
  const send = (packet: Packet) => socket.write(generate(packet));
  const publish: Publish = (topic, payload) =>
    send({ cmd: 'publish', topic, payload, qos: 0, dup: false, retain: false });
  const packets = parser().on('packet', (packet) => {
    if (packet.cmd === 'connect') send({ cmd: 'connack', sessionPresent: false, returnCode: 0 });
    else if (packet.cmd === 'pingreq') send({ cmd: 'pingresp' });
    else if (packet.cmd === 'publish') onMessage(packet.payload);
    else if (packet.cmd === 'subscribe') {
      onSubscribe(
        packet.subscriptions.map(({ topic }) => topic),
        publish,
      );
      send({ cmd: 'suback', messageId: packet.messageId, granted: packet.subscriptions.map(() => 0) });
    }
  });
  socket.on('data', (chunk: Buffer) => packets.parse(chunk)).on('error', () => undefined);
}

/** A message has one section, such as `{ info: { command, sequence_id } }`. */
const sectionOf = (message: unknown) => asObject(Object.values(asObject(message))[0]);

/** Answers the requests of the opening exchange. A printer's other messages need no request. */
export async function serveMqtt(script: Script): Promise<ReplayServer> {
  const lines = script.steps.map(({ line }) => line);
  const end = lines.findIndex(({ connection }) => connection === 'open');
  const opening = end < 0 ? lines : lines.slice(0, end);
  const commands = opening.flatMap(({ mqtt, message }) =>
    mqtt === 'sent' ? [sectionOf(message).command] : [],
  );
  const serial = lines.find(({ topic }) => topic !== undefined)?.topic?.split('/')[1] ?? '';
  let publish: ((message: unknown) => void) | undefined;

  function answer(request: Json): void {
    if (script.position > 0 || !commands.includes(request.command)) return;
    const received = opening.filter(({ mqtt }) => mqtt === 'received');
    const direct = received.filter(({ message }) => sectionOf(message).command === request.command);
    for (const { message } of direct) {
      const [section = ''] = Object.keys(asObject(message));
      publish?.({ [section]: { ...sectionOf(message), sequence_id: request.sequence_id } });
    }
    // The answer to a request for the status does not name that request.
    if (direct.length === 0)
      for (const { message } of received)
        if (!commands.includes(sectionOf(message).command)) publish?.(message);
  }

  const server = createTlsServer(await createCertificate(serial), (socket) =>
    serveMqttClient(
      socket,
      (payload) => answer(sectionOf(JSON.parse(payload.toString()))),
      (_, send) => (publish = (message) => send(`device/${serial}/report`, serialise(message))),
    ),
  );
  const push = ({ message }: RecordedLine) => {
    publish?.(message);
    return publish !== undefined;
  };
  return { ...(await listen(server, 'mqtts')), push, skip: () => undefined };
}
