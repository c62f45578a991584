/** One MQTT 3.1.1 session. It never reconnects: after a failure, every call rejects. */
import { once } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';
import { ErrorWithReasonCode, MqttClient } from 'mqtt';
import { guardedHost } from '../printers/drivers/address.ts';
import { DeliveryError, loginOf, type Sender, type SenderOptions, toDeliveryError } from './sender.ts';

const TIMEOUT_MS = 15_000;
const LOGIN_REFUSED = [4, 5];
/** We subscribe to nothing, so the broker sends only acknowledgements. */
const MAX_PACKET_BYTES = 256 * 1024;

/**
 * @param clientId the same on every workstation. The broker then ends the previous leader's session first, so that its
 * last will cannot overwrite our `online`. Null for a test, which leaves the availability alone.
 */
export async function connectMqtt(
  options: SenderOptions,
  prefix: string,
  clientId: string | null,
): Promise<Sender> {
  const { destination, signal } = options;
  signal.throwIfAborted();
  const socket = openSocket(options);
  const will = { topic: `${prefix}/availability`, payload: 'offline', qos: 1, retain: true } as const;
  const client = new MqttClient(() => socket, {
    ...loginOf(destination),
    ...(clientId !== null && { clientId, will }),
    reconnectPeriod: 0,
    keepalive: 30,
    // The cache would hold 65,536 buffers.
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
    exchange(() => client.publishAsync(`${prefix}/${topic}`, payload, { qos: 1, retain }));

  await exchange(() => new Promise((resolve) => client.once('connect', resolve)));
  const published = new Map<string, string>();
  return {
    send: (message) => publish(`events/${message.type}`, JSON.stringify(message), false),
    async publishState(topics) {
      if (failure !== null) throw failure;
      // Availability comes last, so that a dashboard never shows old state as current.
      for (const [topic, payload] of [...topics, ['availability', 'online'] as const]) {
        if (published.get(topic) === payload) continue;
        await publish(topic, payload, true);
        published.set(topic, payload);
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
