/**
 * Serves camera images on every workstation. Only the one connected to the printer reads its camera, and only while
 * someone asks for images. The others request the latest image from it, so a slow viewer skips images.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CameraFrame } from '../../../shared/contract/camera.ts';
import { type CameraSource, DriverError } from '../drivers/driver.ts';
import { readHttpCamera } from './http-camera.ts';
import { isJpegFrame } from './jpeg.ts';
import { type CameraMessage, CHUNK_BYTES } from './messages.ts';

/** `key` is compared by identity, and changes whenever the images must come from somewhere else. */
export type CameraRoute = Readonly<{ key: unknown }> & (LocalRoute | Readonly<{ peer: string }>);
type LocalRoute = Readonly<{ source: CameraSource; configuredUrl: string }>;

export type CameraPorts = Readonly<{
  /** Returns null if the printer has no camera, or nobody is connected to it. */
  route: (printer: string) => CameraRoute | null;
  /** Resolves when the connection has room for another message. Never rejects. */
  send: (peer: string, message: CameraMessage) => Promise<void>;
  loopbackOnly: boolean;
  /** Called for the first of a series of failures. */
  onError: (printer: string, error: unknown) => void;
}>;

const TIMING = {
  /** A younger image is served without waiting for the next. An unanswered request is repeated after this. */
  freshMs: 500,
  /** How long a camera stays open after the last request. */
  idleMs: 10_000,
  /** A camera that sends no image for this long is reopened. */
  silenceMs: 15_000,
  /** The first delay before reopening. It doubles up to four times. */
  retryMs: 1_000,
};
const RELAY_WAIT_MS = 3_000;
const CAPTURE_POLL_MS = 100;

/** Times are monotonic. */
type Feed = {
  readonly route: CameraRoute;
  readonly closed: AbortController;
  readonly waiters: Set<() => void>;
  /** Peers with a reply in progress. */
  readonly replying: Set<string>;
  readonly timer: NodeJS.Timeout;
  latest: Readonly<{ id: string; at: number; jpeg: Uint8Array }> | null;
  partial: Readonly<{ id: string; chunks: (Uint8Array | null)[] }> | null;
  watchedAt: number;
  requestedAt: number;
};

export class Cameras {
  readonly #ports: CameraPorts;
  readonly #timing: typeof TIMING;
  readonly #feeds = new Map<string, Feed>();
  #stopped = false;

  constructor(ports: CameraPorts, timing: Partial<typeof TIMING> = {}) {
    this.#ports = ports;
    this.#timing = { ...TIMING, ...timing };
  }

  /** Waits up to `waitMs` for a fresh image, then returns the latest, or null if there is none. Never rejects. */
  async frame(printer: string, waitMs: number): Promise<CameraFrame | null> {
    const feed = this.#watch(printer);
    if (feed === null) return null;
    const { route, latest } = feed;
    const freshSince = performance.now() - this.#timing.freshMs;
    if (latest === null || latest.at < freshSince) {
      const arrival = nextFrame(feed, waitMs);
      if ('peer' in route && feed.requestedAt < freshSince) {
        feed.requestedAt = performance.now();
        void this.#ports.send(route.peer, { type: 'cameraRequest', printer, known: latest?.id ?? null });
      }
      await arrival;
    }
    if (feed.latest === null) return null;
    const { id, at, jpeg } = feed.latest;
    return { id, jpeg, ageMs: Math.round(performance.now() - at) };
  }

  /** Returns a JPEG that is no older than the call, or null if none arrives within `waitMs`. Never rejects. */
  async capture(printer: string, waitMs: number): Promise<Uint8Array | null> {
    const calledAt = performance.now();
    for (let waited = 0; waited < waitMs; waited = performance.now() - calledAt) {
      const frame = await this.frame(printer, Math.min(RELAY_WAIT_MS, waitMs - waited));
      if (frame !== null && frame.ageMs <= performance.now() - calledAt) return frame.jpeg;
      if (!this.#feeds.has(printer)) break;
      await sleep(CAPTURE_POLL_MS);
    }
    return null;
  }

  receive(from: string, message: CameraMessage): void {
    if (message.type === 'cameraRequest') return void this.#reply(from, message.printer, message.known);
    const { printer, frame: id, ageMs, index, count, bytes } = message;
    const feed = this.#feeds.get(printer);
    if (feed === undefined || !('peer' in feed.route) || feed.route.peer !== from) return;
    if (feed.partial?.id !== id) feed.partial = { id, chunks: Array<null>(count).fill(null) };
    const { chunks } = feed.partial;
    if (index >= chunks.length) return;
    chunks[index] = bytes;
    if (!chunks.every((chunk) => chunk !== null)) return;
    feed.partial = null;
    feed.requestedAt = -Infinity;
    const jpeg = Buffer.concat(chunks);
    if (isJpegFrame(jpeg)) publish(feed, { id, jpeg, at: performance.now() - ageMs });
  }

  stop(): void {
    this.#stopped = true;
    for (const printer of this.#feeds.keys()) this.#close(printer);
  }

  #watch(printer: string): Feed | null {
    const route = this.#stopped ? null : this.#ports.route(printer);
    if (this.#feeds.get(printer)?.route.key !== route?.key) this.#close(printer);
    if (route === null) return null;
    const feed = this.#feeds.get(printer) ?? this.#open(printer, route);
    feed.watchedAt = performance.now();
    return feed;
  }

  #open(printer: string, route: CameraRoute): Feed {
    const { idleMs } = this.#timing;
    const closeIfUnused = () => {
      const isIdle = feed.waiters.size === 0 && performance.now() - feed.watchedAt > idleMs;
      if (isIdle || this.#ports.route(printer)?.key !== route.key) this.#close(printer);
    };
    const feed: Feed = {
      route,
      closed: new AbortController(),
      waiters: new Set(),
      replying: new Set(),
      timer: setInterval(closeIfUnused, idleMs / 10).unref(),
      latest: null,
      partial: null,
      watchedAt: 0,
      requestedAt: -Infinity,
    };
    this.#feeds.set(printer, feed);
    if ('source' in route) void this.#read(printer, feed, route);
    return feed;
  }

  #close(printer: string): void {
    const feed = this.#feeds.get(printer);
    if (feed === undefined) return;
    this.#feeds.delete(printer);
    clearInterval(feed.timer);
    feed.closed.abort();
    publish(feed, null);
  }

  async #read(printer: string, feed: Feed, { source, configuredUrl }: LocalRoute): Promise<void> {
    const { loopbackOnly, onError } = this.#ports;
    const { signal } = feed.closed;
    const isOpen = () => !signal.aborted;
    for (let failures = 0; isOpen(); failures += 1) {
      const attempt = new AbortController();
      const abort = () => attempt.abort();
      signal.addEventListener('abort', abort);
      const silence = setTimeout(abort, this.#timing.silenceMs).unref();
      try {
        const frames =
          source.kind === 'frames'
            ? source.open(attempt.signal)
            : readHttpCamera(source.url, { loopbackOnly, configuredUrl }, attempt.signal);
        for await (const jpeg of frames) {
          if (!isJpegFrame(jpeg)) throw new DriverError('badResponse', 'not a JPEG image of up to 2 MB');
          failures = 0;
          silence.refresh();
          publish(feed, { id: randomUUID(), at: performance.now(), jpeg });
        }
      } catch (error) {
        if (failures === 0 && isOpen()) onError(printer, error);
      }
      clearTimeout(silence);
      signal.removeEventListener('abort', abort);
      abort();
      await sleep(this.#timing.retryMs * 2 ** Math.min(failures, 4), undefined, { ref: false });
    }
  }

  async #reply(peer: string, printer: string, known: string | null): Promise<void> {
    const feed = this.#watch(printer);
    // Never forward a request: during a handover, two workstations could keep asking each other.
    if (feed === null || 'peer' in feed.route || feed.replying.has(peer)) return;
    feed.replying.add(peer);
    if (feed.latest?.id === known) await nextFrame(feed, RELAY_WAIT_MS);
    const frame = await this.frame(printer, RELAY_WAIT_MS);
    if (frame !== null && frame.id !== known) {
      const { id, ageMs, jpeg } = frame;
      const count = Math.ceil(jpeg.length / CHUNK_BYTES);
      for (let index = 0; index < count; index += 1) {
        const bytes = jpeg.subarray(index * CHUNK_BYTES, (index + 1) * CHUNK_BYTES);
        await this.#ports.send(peer, { type: 'cameraChunk', printer, frame: id, ageMs, index, count, bytes });
      }
    }
    feed.replying.delete(peer);
  }
}

function publish(feed: Feed, latest: Feed['latest']): void {
  feed.latest = latest;
  for (const wake of feed.waiters) wake();
}

function nextFrame({ waiters }: Feed, waitMs: number): Promise<void> {
  return new Promise((resolve) => {
    const wake = () => {
      clearTimeout(timer);
      waiters.delete(wake);
      resolve();
    };
    const timer = setTimeout(wake, waitMs);
    waiters.add(wake);
  });
}
