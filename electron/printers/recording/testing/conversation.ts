/**
 * Replays a printer whose address is a WebSocket or a plain MQTT broker. Such a printer mixes answers and changes in one
 * stream, in which their order matters. So it says everything again in that order, and the driver is made to ask in step.
 */
import { createServer } from 'node:http';
import { createServer as createTcpServer } from 'node:net';
import { WebSocketServer } from 'ws';
import type { Manifest } from '#shared/drivers/manifest.ts';
import { readJson } from '../../../platform/json.ts';
import type { RecordedLine } from '../../drivers/testing/recordings.ts';
import { answerHttp, listen, serialise, serveMqttClient } from './replay-servers.ts';
import { asObject, type Script } from './script.ts';

type Send = (message: string, topic?: string) => void;

/** What a request asks for, and its id. An answer repeats both, if the protocol has ids. */
function envelopeOf(message: unknown): Readonly<{ question: string; id: unknown }> {
  const { Data, method, params, type, id } = asObject(message);
  const { Cmd, RequestID } = asObject(Data);
  const question = Cmd ?? (typeof method === 'string' ? [method, params] : method) ?? type ?? null;
  return { question: JSON.stringify(question), id: RequestID ?? id };
}

export const questionOf = ({ message }: RecordedLine): string => envelopeOf(message).question;

function withId(message: unknown, id: unknown): unknown {
  const fields = asObject(message);
  return 'Data' in fields
    ? { ...fields, Data: { ...asObject(fields.Data), RequestID: id } }
    : { ...fields, id };
}

export class Conversation {
  /** The driver's requests that no recorded one stands for yet. */
  readonly #asked: ReturnType<typeof envelopeOf>[] = [];
  /** The driver's id for each recorded request. */
  readonly #ids = new Map<string, unknown>();
  #send: Send | null = null;

  get isListening(): boolean {
    return this.#send !== null;
  }

  /** Returns the address for the driver. All its further ports lead to the recorded HTTP answers. */
  async serve({ schemes, portParameters = [] }: Manifest['address'], script: Script) {
    const [scheme = ''] = Object.keys(schemes);
    const hear = (data: Buffer | string) => {
      const message = readJson(data);
      if (typeof message === 'object') this.#asked.push(envelopeOf(message));
    };
    const http = createServer(answerHttp(script));
    new WebSocketServer({ server: http }).on('connection', (socket) => {
      this.#send = (message) => socket.send(message);
      socket.on('message', hear);
    });
    const broker = createTcpServer((socket) =>
      serveMqttClient(socket, hear, (topics, publish) => {
        // The client's id in the recorded topic was another.
        const lastPart = (topic: string) => topic.split('/').at(-1);
        this.#send = (message, topic = '') =>
          publish(topics.find((candidate) => lastPart(candidate) === lastPart(topic)) ?? topic, message);
      }),
    );
    const web = await listen(http, scheme);
    const mqtt = await listen(broker, scheme);
    const ports = portParameters.map((name) => `${name}=${web.port}`).join('&');
    const close = () => [web, mqtt].forEach((server) => server.close());
    return { url: `${(scheme === 'mqtt' ? mqtt : web).url}?${ports}`, close };
  }

  /** Lets a recorded request stand for one that the driver has sent. Returns false if it has sent none like it. */
  match(line: RecordedLine): boolean {
    const recorded = envelopeOf(line.message);
    const index = this.#asked.findIndex(({ question }) => question === recorded.question);
    const [asked] = index < 0 ? [] : this.#asked.splice(index, 1);
    if (asked?.id !== undefined) this.#ids.set(JSON.stringify(recorded), asked.id);
    return asked !== undefined;
  }

  push({ message, topic }: RecordedLine): void {
    if (message === undefined) return;
    const id = this.#ids.get(JSON.stringify(envelopeOf(message)));
    this.#send?.(serialise(id === undefined ? message : withId(message, id)), topic);
  }
}
