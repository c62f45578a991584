/**
 * "Record this printer", from any workstation. A recording stays in the memory of the workstation that made it, even
 * if the printer gets another owner, so every workstation is asked for it.
 */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { type RecordingAction, type RecordingResult, RecordingStatus } from '#shared/contract/recordings.ts';
import { Id } from '#shared/domain/text.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import type { Channel } from '../../cluster/transport/channel.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { type DialerPorts, readKey } from '../connection/dialer.ts';
import { DriverError } from '../drivers/driver.ts';
import { definePrinterRequest } from '../ownership/peer-requests.ts';
import { toFailure } from '../connection/supervisor.ts';
import type { Recorder } from './recorder.ts';

/** The most recordings on one workstation. A new one replaces the oldest that has ended. */
const MAX_RECORDINGS = 8;
/** The characters to send at a time, which always fit in one frame. */
const CHUNK = 128 * 1024;
const FIND_TIMEOUT_MS = 3_000;
const READ_TIMEOUT_MS = 30_000;

type Ports = DialerPorts &
  Readonly<{
    self: string;
    channel: Channel;
    log: Logger;
    /** The workstation that is connected to a printer, or is trying to connect. */
    holder: (printer: string) => string | null;
    /** The recorder of this workstation's connection to a printer, if it has one. */
    recorder: (printer: string) => Recorder | undefined;
  }>;

type Held = {
  readonly id: string;
  readonly startedAt: number;
  readonly seconds: number;
  /** Resolves once `text` is set. */
  readonly stop: () => Promise<void>;
  text: string | null;
};

/** A workstation's recording. Ages are compared to find the newest, because workstations' clocks differ. */
const Found = z.object({ id: z.string(), ageMs: z.number(), status: RecordingStatus }).nullable();
type Found = z.output<typeof Found>;

export class Recordings {
  readonly #ports: Ports;
  /** This workstation's recordings by printer id, oldest first. */
  readonly #held = new Map<string, Held>();
  readonly #find: (node: string, printer: string) => Promise<Found>;
  readonly #start: (node: string, printer: string, seconds: number) => Promise<Found>;
  readonly #stop: (node: string, printer: string, params: null) => Promise<Found>;
  readonly #read: (
    node: string,
    params: [printer: string, id: string, offset: number],
  ) => Promise<string | null>;

  constructor(ports: Ports) {
    this.#ports = ports;
    const { channel } = ports;
    this.#find = channel.defineRequest(
      'findRecording',
      { params: Id, result: Found, timeoutMs: FIND_TIMEOUT_MS },
      (_from, printer) => this.#describe(printer),
    );
    this.#start = definePrinterRequest(
      channel,
      'startRecording',
      z.int(),
      Found,
      async (printer, seconds) => {
        await this.#begin(printer, seconds);
        return this.#describe(printer);
      },
    );
    this.#stop = definePrinterRequest(channel, 'stopRecording', z.null(), Found, async (printer) => {
      await this.#held.get(printer)?.stop();
      return this.#describe(printer);
    });
    this.#read = channel.defineRequest(
      'readRecording',
      {
        params: z.tuple([Id, z.string(), z.int().nonnegative()]),
        result: z.string().nullable(),
        timeoutMs: READ_TIMEOUT_MS,
        bulk: true,
      },
      (_from, [printer, id, offset]) => {
        const held = this.#held.get(printer);
        return held?.id === id ? (held.text?.slice(offset, offset + CHUNK) ?? null) : null;
      },
    );
  }

  async run(printer: string, request: RecordingAction): Promise<RecordingResult> {
    const newest = await this.#newest(printer);
    const isRunning = newest?.status.state === 'recording';
    try {
      let found: Found = newest;
      if (request.action === 'stop' && isRunning) found = await this.#stop(newest.node, printer, null);
      else if (request.action === 'start' && !isRunning) {
        const holder = this.#ports.holder(printer);
        if (holder === null) throw new DriverError('notConnected');
        found = await this.#start(holder, printer, request.seconds);
      }
      return { ok: true, recording: found?.status ?? null };
    } catch (cause) {
      return toFailure(cause);
    }
  }

  async text(printer: string): Promise<string | null> {
    const newest = await this.#newest(printer);
    if (newest?.status.state !== 'finished') return null;
    for (let text = ''; ;) {
      const chunk = await this.#read(newest.node, [printer, newest.id, text.length]).catch(() => null);
      if (chunk === null) throw new Unavailable('The workstation that has the recording did not send it.');
      if (chunk === '') return text;
      text += chunk;
    }
  }

  async #newest(printer: string) {
    const { self, channel } = this.#ports;
    const answers = await Promise.all(
      distinct([self, ...channel.connected()]).map(async (node) => {
        const found = await this.#find(node, printer).catch(() => null);
        return found ? [{ ...found, node }] : [];
      }),
    );
    return answers.flat().sort((a, b) => a.ageMs - b.ageMs)[0] ?? null;
  }

  #describe(printer: string): Found {
    const held = this.#held.get(printer);
    if (held === undefined) return null;
    const { id, startedAt, seconds, text } = held;
    const ageMs = performance.now() - startedAt;
    const status: RecordingStatus =
      text === null
        ? { state: 'recording', remainingSeconds: Math.max(0, Math.ceil(seconds - ageMs / 1000)) }
        : { state: 'finished', sizeBytes: Buffer.byteLength(text) };
    return { id, ageMs, status };
  }

  async #begin(printer: string, seconds: number): Promise<void> {
    const { shop, recorder, log } = this.#ports;
    const { connection, maker, model } = shop().printers.get(printer) ?? {};
    if (!connection) throw new DriverError('notConnected');
    const secret = await readKey(this.#ports, connection);
    const source = recorder(printer);
    if (source === undefined) throw new DriverError('unreachable');
    if (this.#held.get(printer)?.text === null) return;
    this.#held.delete(printer);
    if (this.#held.size >= MAX_RECORDINGS) {
      const oldest = [...this.#held].find(([, { text }]) => text !== null);
      if (oldest === undefined) throw new DriverError('refused', 'Too many printers are being recorded.');
      this.#held.delete(oldest[0]);
    }
    const { kind: driver, url, identity } = connection;
    const running = source.start({ seconds, driver, model: `${maker} ${model}`, secret, url, identity });
    const done = running.text.then(
      (text) => {
        held.text = text;
      },
      (err: unknown) => {
        log.error({ err }, `Could not finish the recording of printer ${printer}.`);
        this.#held.delete(printer);
      },
    );
    const stop = () => {
      running.stop();
      return done;
    };
    const held: Held = { id: randomUUID(), startedAt: performance.now(), seconds, stop, text: null };
    this.#held.set(printer, held);
  }
}
