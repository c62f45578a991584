/** One MQTT session with the broker inside a printer. It never reconnects, queues or resends. */
import { randomBytes, randomInt } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { ErrorWithReasonCode, MqttClient } from 'mqtt';
import { networkError } from '../address.ts';
import { DriverError } from '../driver.ts';
import type { OnTraffic } from '../traffic.ts';
import { Message } from './messages.ts';
import { USER } from './tls.ts';

/** The largest captured status has 16 kB. */
const MAX_PACKET_BYTES = 1024 * 1024;
const LOGIN_REFUSED = [4, 5];

export type Request = Readonly<{
  section: 'print' | 'pushing' | 'info' | 'system';
  body: Readonly<{ command: string } & Record<string, unknown>>;
  isAnswer: (message: Message, sequenceId: number) => boolean;
}>;

type SessionOptions = Readonly<{
  serial: string;
  secret: string;
  onMessage: (message: Message) => void;
  /** Called for every packet from the broker. */
  onPacket: () => void;
  onClose: (error: DriverError) => void;
  onTraffic: OnTraffic | undefined;
}>;

export class Session {
  private readonly socket: TLSSocket;
  private readonly options: SessionOptions;
  private readonly client: MqttClient;
  private readonly waiters = new Set<(event: Message | DriverError) => void>();
  /** Why the session ended. */
  failure: DriverError | null = null;
  /** Every client sees all answers, so each numbers its requests from a different start. */
  private sequenceId = randomInt(100_000, 1_000_000_000);

  constructor(socket: TLSSocket, options: SessionOptions) {
    this.socket = socket;
    this.options = options;
    socket.on('error', (error) => this.close(networkError(error)));
    socket.on('close', () => this.close(new DriverError('unreachable')));
    this.client = new MqttClient(() => socket, {
      clientId: `printraft-${randomBytes(6).toString('hex')}`,
      username: USER,
      password: options.secret,
      clean: true,
      reconnectPeriod: 0,
      queueQoSZero: false,
      // Frees one of the printer's few connections soon after a workstation dies.
      keepalive: 30,
      // The cache would hold 65,536 buffers.
      writeCache: false,
    });
    this.client.on('error', (error) => {
      if (!(error instanceof ErrorWithReasonCode))
        this.close(new DriverError(/timeout/i.test(error.message) ? 'timeout' : 'badResponse'));
      else this.close(new DriverError(LOGIN_REFUSED.includes(error.code) ? 'wrongKey' : 'refused'));
    });
    this.client.on('message', (topic, payload, { retain }) => {
      // A retained message may be of any age.
      if (retain) return;
      options.onTraffic?.({ mqtt: 'received', topic, message: payload });
      this.receive(payload);
    });
    let unparsedBytes = 0;
    this.client.on('packetreceive', () => {
      unparsedBytes = 0;
      if (!this.failure) options.onPacket();
    });
    socket.on('data', (chunk: Buffer) => {
      if ((unparsedBytes += chunk.length) > MAX_PACKET_BYTES) this.close(new DriverError('badResponse'));
    });
  }

  /** Waits for the login and subscribes to the printer's reports. */
  open(timeoutMs: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.close(new DriverError('timeout')), timeoutMs);
      const settle = () => {
        clearTimeout(timer);
        if (this.failure) reject(this.failure);
        else resolve();
      };
      this.socket.once('close', settle);
      this.client.once('connect', () =>
        this.client.subscribe(`device/${this.options.serial}/report`, settle),
      );
    });
  }

  /** Sends a request once. Resolves with null if no answer comes in time, and rejects if the session ends. */
  request({ section, body, isAnswer }: Request, waitMs: number): Promise<Message | null> {
    if (this.failure) return Promise.reject(this.failure);
    const id = ++this.sequenceId;
    return new Promise((resolve, reject) => {
      const waiter = (event: Message | DriverError | null) => {
        if (event instanceof DriverError) reject(event);
        else if (event === null || isAnswer(event, id)) resolve(event);
        else return;
        clearTimeout(timer);
        this.waiters.delete(waiter);
      };
      const timer = setTimeout(waiter, waitMs, null);
      this.waiters.add(waiter);
      const payload = JSON.stringify({ [section]: { sequence_id: String(id), ...body } });
      const topic = `device/${this.options.serial}/request`;
      this.options.onTraffic?.({ mqtt: 'sent', topic, message: payload });
      // A busy printer ignores QoS 0, but its acknowledgements are unreliable (Bambuddy, issue 1164). The client
      // therefore forgets the packet at once, and neither waits for one nor can send the packet again.
      this.client.publish(topic, payload, { qos: 1 });
      this.client.removeOutgoingMessage(this.client.getLastMessageId());
    });
  }

  /** Asks the broker for the smallest possible answer. */
  ping(): void {
    if (!this.failure) this.client.sendPing();
  }

  /** Keeps the client from closing the session because the broker has not answered its pings so far. */
  forgivePings(): void {
    if (!this.failure) this.client.reschedulePing(true);
  }

  close(error: DriverError): void {
    if (this.failure) return;
    this.failure = error;
    this.client.end(true);
    this.socket.destroy();
    for (const waiter of this.waiters) waiter(error);
    this.options.onClose(error);
  }

  private receive(payload: Buffer): void {
    if (this.failure) return;
    let message: Message;
    try {
      message = Message.parse(JSON.parse(payload.toString().replaceAll('\0', '')));
    } catch {
      // The unreadable message may have been a delta, so the merged status can no longer be trusted.
      this.close(new DriverError('badResponse'));
      return;
    }
    this.options.onMessage(message);
    for (const waiter of this.waiters) waiter(message);
  }
}
