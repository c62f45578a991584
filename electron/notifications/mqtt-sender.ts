/** One MQTT 3.1.1 session. It never reconnects: after a failure, every call rejects. */
import { once } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';
import { ErrorWithReasonCode, MqttClient } from 'mqtt';
import type { ChannelSettings } from '#shared/domain/notifications/schema.ts';
import { guardedHost } from '../printers/drivers/address.ts';
import { discoveryTopics } from './home-assistant.ts';
import {
  DeliveryError,
  loginOf,
  type Sender,
  type SenderOptions,
  TIMEOUT_MS,
  toDeliveryError,
} from './sender.ts';

/** The CONNACK return codes for a bad user name or password, and for a client that is not authorised. */
const LOGIN_REFUSED = [4, 5];
/**
 * The largest packet that is accepted. The broker sends only acknowledgements, and a few short messages about
 * discovery.
 */
const MAX_PACKET_BYTES = 256 * 1024;

/**
 * @param clientId the same on every workstation. The broker then ends the previous leader's session first, so that its
 * last will cannot overwrite our `online`. Null for a brief session, which leaves the availability alone.
 */
export async function connectMqtt(
  options: SenderOptions,
  settings: ChannelSettings,
  clientId: string | null,
): Promise<Sender> {
  const { destination, signal } = options;
  const prefix = settings.topicPrefix;
  signal.throwIfAborted();
  const socket = openSocket(options);
  const will = { topic: `${prefix}/availability`, payload: 'offline', qos: 1, retain: true } as const;
  const client = new MqttClient(() => socket, {
    ...loginOf(destination),
    ...(clientId !== null && { clientId, will }),
    reconnectPeriod: 0,
    keepalive: 30,
    // The library's write cache would hold 65,536 buffers.
    writeCache: false,
  });

  let failure: DeliveryError | null = null;
  const waiting = new Set<(error: DeliveryError) => void>();
  const close = (cause?: unknown) => {
    if (failure !== null) return;
    const isLogin = cause instanceof ErrorWithReasonCode && LOGIN_REFUSED.includes(cause.code);
    failure = isLogin ? new DeliveryError('unauthorized') : toDeliveryError(cause);
    for (const reject of waiting) reject(failure);
    // Without a DISCONNECT packet, the broker publishes the will.
    socket.destroy();
    client.end(true);
  };
  socket.on('error', close).on('close', () => close());
  client.on('error', close);
  void once(signal, 'abort').then(() => close());
  let unparsedBytes = 0;
  client.on('packetreceive', () => (unparsedBytes = 0));
  socket.on('data', (chunk: Buffer) => {
    if ((unparsedBytes += chunk.length) > MAX_PACKET_BYTES) close(new DeliveryError('badResponse'));
  });

  /** Waits for the broker's answer, a timeout or the end of the session. */
  const exchange = (start: () => Promise<unknown>) =>
    new Promise<void>((resolve, reject) => {
      if (failure !== null) throw failure;
      const timer = setTimeout(() => close(new DeliveryError('timeout')), TIMEOUT_MS).unref();
      waiting.add(reject);
      start().then(() => {
        clearTimeout(timer);
        waiting.delete(reject);
        resolve();
      }, close);
    });
  const publish = (topic: string, payload: string, retain: boolean) =>
    exchange(() => client.publishAsync(topic, payload, { qos: 1, retain }));

  await exchange(() => new Promise((resolve) => client.once('connect', resolve)));
  /** The payload that the broker retains for each topic. Null means that the topic must be published again. */
  const published = new Map<string, string | null>();
  if (clientId !== null && settings.homeAssistant) {
    const { births, configs, isConfig } = discoveryTopics(settings);
    client.on('message', (topic, payload, { retain }) => {
      if (births.includes(topic) && !retain && payload.toString() === 'online') {
        for (const [known, value] of published) if (value !== '') published.set(known, null);
      }
      // An earlier session may have left the configuration of a printer that is gone.
      else if (retain && isConfig(topic) && !published.has(topic)) published.set(topic, null);
    });
    // A broker may let this user publish only.
    await exchange(() => client.subscribeAsync([...births, configs]).catch(() => undefined));
  }
  return {
    send: (message) => publish(`${prefix}/events/${message.type}`, JSON.stringify(message), false),
    async publishState(topics) {
      if (failure !== null) throw failure;
      // Availability comes last, so that a dashboard never shows old state as current.
      const wanted = new Map(clientId === null ? topics : [...topics, [will.topic, 'online']]);
      const gone = [...published.keys()].filter((topic) => !wanted.has(topic));
      for (const topic of [...gone, ...wanted.keys()]) {
        const payload = wanted.get(topic) ?? '';
        if (published.get(topic) === payload) continue;
        published.set(topic, payload);
        await publish(topic, payload, true);
      }
    },
  };
}

function openSocket({ destination, loopbackOnly }: SenderOptions): net.Socket {
  const { protocol, hostname, port } = new URL(destination.url);
  const target = guardedHost(hostname, loopbackOnly);
  if (protocol === 'mqtt:') return net.connect({ ...target, port: Number(port || 1883) }).setNoDelay();
  const servername = net.isIP(target.host) === 0 ? target.host : undefined;
  return tls.connect({ ...target, port: Number(port || 8883), servername }).setNoDelay();
}
