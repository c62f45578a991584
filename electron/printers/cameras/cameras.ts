/**
 * Serves camera images on every workstation. Only the one connected to the printer reads its camera, and only while
 * someone asks for images. The others request the latest image from it, so a slow viewer skips images.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CameraProblem, CameraSize, CameraView } from '#shared/contract/camera.ts';
import type { Picture } from '#shared/contract/print-files.ts';
import { withPath } from '#shared/lib/hidden-path.ts';
import { networkError } from '../drivers/address.ts';
import { type CameraSource, DriverError } from '../drivers/driver.ts';
import { Decoder } from './decoder.ts';
import { toFrame } from './frames.ts';
import { readHttpCamera } from './http-camera.ts';
import { type CameraMessage, CHUNK_BYTES } from './messages.ts';
import { createPacer } from './pace.ts';
import { openRtsp, readKeyframes } from './rtsp-camera.ts';

/** `key` is compared by identity, and changes whenever the images must come from somewhere else. */
export type CameraRoute = Readonly<{ key: unknown }> & (LocalRoute | Readonly<{ peer: string }>);
type LocalRoute = Readonly<{
  source: CameraSource;
  configuredUrl: string;
  /** Reads `USER:PASSWORD` for a camera that has an address and a login of its own. */
  readLogin?: () => Promise<string | null>;
  /** Reads the query that the source's address hides. */
  readPath?: () => Promise<string>;
}>;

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
  /**
   * An image younger than this is served without waiting for the next. It is also the delay before an unanswered
   * request is repeated.
   */
  freshMs: 500,
  /** How long a camera stays open after the last request. */
  idleMs: 10_000,
  /** A camera that sends no image for this long is reopened. */
  silenceMs: 15_000,
  /** Replaces `silenceMs` for a video, whose keyframes can be far apart. */
  videoSilenceMs: 45_000,
  /** How long the reading workstation holds a peer's request for the next image. */
  relayMs: 3_000,
  /** The first delay before reopening. It doubles up to four times. */
  retryMs: 1_000,
};
const CAPTURE_POLL_MS = 100;
/** Cameras lock an account after a few wrong passwords, so those are tried this many times less often. */
const WRONG_LOGIN_FACTOR = 60;
/** Each image is paced as at least this large, so that at most about 100 a second are read. */
const MIN_IMAGE_BYTES = 160_000;

const PROBLEMS: Readonly<Partial<Record<DriverError['code'], CameraProblem['code']>>> = {
  unreachable: 'unreachable',
  timeout: 'silent',
  wrongKey: 'login',
  keyMissing: 'secretMissing',
  fileMissing: 'notFound',
  refused: 'address',
  loopbackOnly: 'address',
  certificateChanged: 'certificate',
  identityChanged: 'certificate',
  unsupportedFile: 'codec',
};

function toCameraProblem(error: unknown): CameraProblem {
  // A packet that is too short for its own header ends in a RangeError.
  const { code, detail } = error instanceof RangeError ? new DriverError('badResponse') : networkError(error);
  return {
    code: PROBLEMS[code] ?? 'unreadable',
    detail: code === 'unsupportedFile' ? detail.slice(0, 40) : '',
  };
}

/** One printer's camera while someone is watching it. Times are monotonic ms. */
type Feed = {
  readonly route: CameraRoute;
  readonly closed: AbortController;
  readonly waiters: Set<() => void>;
  /** Peers with a reply in progress. */
  readonly replying: Set<string>;
  readonly timer: NodeJS.Timeout;
  latest: Readonly<{ id: string; at: number; picture: Picture }> | null;
  partial: Readonly<{ id: string; chunks: (Uint8Array | null)[] }> | null;
  problem: CameraProblem | null;
  watchedAt: number;
  /** When someone last wanted a large image. */
  enlargedAt: number;
  requestedAt: number;
};

export class Cameras {
  readonly #ports: CameraPorts;
  readonly #timing: typeof TIMING;
  readonly #feeds = new Map<string, Feed>();
  readonly #decoder = new Decoder();
  #stopped = false;

  constructor(ports: CameraPorts, timing: Partial<typeof TIMING> = {}) {
    this.#ports = ports;
    this.#timing = { ...TIMING, ...timing };
  }

  /** Waits up to `waitMs` for a fresh image, unless the camera has a problem, and returns the latest. Never rejects. */
  async view(printer: string, size: CameraSize, waitMs: number): Promise<CameraView> {
    const feed = this.#watch(printer, size);
    if (feed === null) return { frame: null, problem: null };
    const { route, latest } = feed;
    const { freshMs } = this.#timing;
    const deadline = performance.now() + waitMs;
    let isWaiting = latest === null || latest.at < performance.now() - freshMs;
    while (isWaiting) {
      if ('peer' in route && feed.requestedAt < performance.now() - freshMs) {
        feed.requestedAt = performance.now();
        const known = latest?.id ?? null;
        void this.#ports.send(route.peer, {
          type: 'cameraRequest',
          printer,
          known,
          size: this.#sizeOf(feed),
        });
      }
      await nextFrame(feed, Math.min(freshMs, deadline - performance.now()));
      const isSame = this.#feeds.get(printer) === feed && feed.latest === latest && feed.problem === null;
      isWaiting = isSame && performance.now() < deadline && this.#watch(printer, size) === feed;
    }
    const { latest: image, problem } = feed;
    const frame = image && {
      ...image.picture,
      id: image.id,
      ageMs: Math.round(performance.now() - image.at),
    };
    return { frame, problem };
  }

  /** Returns an image that is no older than the call, or null if none arrives within `waitMs`. Never rejects. */
  async capture(printer: string, waitMs: number, size: CameraSize = 'large'): Promise<Picture | null> {
    const calledAt = performance.now();
    for (let waited = 0; waited < waitMs; waited = performance.now() - calledAt) {
      const { frame } = await this.view(printer, size, waitMs - waited);
      if (frame !== null && frame.ageMs <= performance.now() - calledAt) return frame;
      if (!this.#feeds.has(printer)) break;
      await sleep(CAPTURE_POLL_MS);
    }
    return null;
  }

  /** Like `capture`, for a caller that returns only much later. A camera that nobody else wants closes within a second. */
  async sample(printer: string, waitMs: number): Promise<Picture | null> {
    const wasOpen = this.#feeds.has(printer);
    const picture = await this.capture(printer, waitMs, 'small');
    const feed = this.#feeds.get(printer);
    if (feed && picture && !wasOpen) feed.watchedAt -= this.#timing.idleMs;
    return picture;
  }

  /** Whether a picture is too dark to show a print, as far as that can be told. Never rejects. */
  async isDark(picture: Picture): Promise<boolean> {
    return !this.#stopped && this.#decoder.isDark(picture).catch(() => false);
  }

  receive(from: string, message: CameraMessage): void {
    if (message.type === 'cameraRequest') return void this.#reply(from, message);
    const feed = this.#feeds.get(message.printer);
    if (feed === undefined || !('peer' in feed.route) || feed.route.peer !== from) return;
    if (message.type === 'cameraProblem') return update(feed, { problem: message.problem });
    const { frame: id, ageMs, index, count, bytes } = message;
    if (feed.partial?.id !== id) feed.partial = { id, chunks: Array<null>(count).fill(null) };
    const { chunks } = feed.partial;
    if (index >= chunks.length) return;
    chunks[index] = bytes;
    if (!chunks.every((chunk) => chunk !== null)) return;
    feed.partial = null;
    feed.requestedAt = -Infinity;
    const picture = toFrame(Buffer.concat(chunks));
    if (picture !== null)
      update(feed, { latest: { id, picture, at: performance.now() - ageMs }, problem: null });
  }

  stop(): void {
    this.#stopped = true;
    for (const printer of this.#feeds.keys()) this.#close(printer);
    this.#decoder.stop();
  }

  #watch(printer: string, size: CameraSize): Feed | null {
    const route = this.#stopped ? null : this.#ports.route(printer);
    if (this.#feeds.get(printer)?.route.key !== route?.key) this.#close(printer);
    if (route === null) return null;
    const feed = this.#feeds.get(printer) ?? this.#open(printer, route);
    feed.watchedAt = performance.now();
    if (size === 'large') feed.enlargedAt = feed.watchedAt;
    return feed;
  }

  #sizeOf({ enlargedAt }: Feed): CameraSize {
    return performance.now() - enlargedAt < this.#timing.idleMs ? 'large' : 'small';
  }

  #open(printer: string, route: CameraRoute): Feed {
    const { idleMs } = this.#timing;
    const lingerMs = ('source' in route && 'url' in route.source && route.source.lingerMs) || 0;
    const closeIfUnused = () => {
      const limitMs = feed.problem === null ? Math.max(idleMs, lingerMs) : idleMs;
      const isIdle = feed.waiters.size === 0 && performance.now() - feed.watchedAt > limitMs;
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
      problem: null,
      watchedAt: 0,
      enlargedAt: -Infinity,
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
    update(feed, { latest: null, problem: null });
  }

  async #read(printer: string, feed: Feed, route: LocalRoute): Promise<void> {
    const { signal } = feed.closed;
    const isOpen = () => !signal.aborted;
    const { silenceMs, videoSilenceMs, retryMs } = this.#timing;
    for (let failures = 0; isOpen(); failures += 1) {
      const attempt = new AbortController();
      const fail = (error: unknown) => {
        if (attempt.signal.aborted) return;
        attempt.abort();
        if (!isOpen()) return;
        if (failures === 0) this.#ports.onError(printer, error);
        update(feed, { problem: toCameraProblem(error) });
      };
      signal.addEventListener('abort', fail);
      const limitMs = isVideo(route.source) ? videoSilenceMs : silenceMs;
      const silence = setTimeout(fail, limitMs, new DriverError('timeout')).unref();
      const show = (bytes: Uint8Array, at = performance.now()): void => {
        if (attempt.signal.aborted) return;
        const picture = toFrame(bytes);
        if (picture === null) return fail(new DriverError('badResponse', 'not a picture, or too large'));
        failures = 0;
        silence.refresh();
        update(feed, { latest: { id: randomUUID(), at, picture }, problem: null });
      };
      await this.#readOnce(feed, route, attempt.signal, show, fail).catch(fail);
      clearTimeout(silence);
      signal.removeEventListener('abort', fail);
      attempt.abort();
      if ('url' in route.source && feed.problem?.code === 'unreadable')
        await route.source.switchOn?.().catch(() => undefined);
      const factor = feed.problem?.code === 'login' ? WRONG_LOGIN_FACTOR : 2 ** Math.min(failures, 4);
      await sleep(retryMs * factor, undefined, { ref: false });
    }
  }

  async #readOnce(
    feed: Feed,
    { source, configuredUrl, readLogin, readPath }: LocalRoute,
    signal: AbortSignal,
    onImage: (bytes: Uint8Array, at?: number) => void,
    onError: (error: unknown) => void,
  ): Promise<void> {
    const policy = { loopbackOnly: this.#ports.loopbackOnly, configuredUrl };
    const login = (await readLogin?.()) ?? null;
    const url = 'url' in source ? withPath(source.url, (await readPath?.()) ?? '') : '';
    signal.throwIfAborted();
    const sample = (open: Parameters<typeof readKeyframes>[0]) =>
      this.#decoder.sample(readKeyframes(open, signal), { size: () => this.#sizeOf(feed), onImage, onError });
    if (source.kind === 'rtsp') return sample(source.open);
    if (isVideo(source)) return sample((closing) => openRtsp(url, login, policy, closing));
    const pace = createPacer(MIN_IMAGE_BYTES);
    const images =
      source.kind === 'frames' ? source.open(signal) : readHttpCamera(url, login, policy, signal);
    for await (const image of images) {
      onImage(image);
      if (signal.aborted) return;
      await pace(image.length);
    }
  }

  async #reply(
    peer: string,
    { printer, known, size }: CameraMessage & { type: 'cameraRequest' },
  ): Promise<void> {
    const feed = this.#watch(printer, size);
    // Never forward a request: during a handover, two workstations could keep asking each other.
    if (feed === null || 'peer' in feed.route || feed.replying.has(peer)) return;
    feed.replying.add(peer);
    if ((feed.latest?.id ?? known) === known) await nextFrame(feed, this.#timing.relayMs);
    const { frame, problem } = await this.view(printer, size, 0);
    if (frame !== null && frame.id !== known) {
      const { id, ageMs, bytes: image } = frame;
      const count = Math.ceil(image.length / CHUNK_BYTES);
      for (let index = 0; index < count; index += 1) {
        const bytes = image.subarray(index * CHUNK_BYTES, (index + 1) * CHUNK_BYTES);
        await this.#ports.send(peer, { type: 'cameraChunk', printer, frame: id, ageMs, index, count, bytes });
      }
    }
    if (problem !== null) await this.#ports.send(peer, { type: 'cameraProblem', printer, problem });
    feed.replying.delete(peer);
  }
}

const isVideo = (source: CameraSource) =>
  source.kind === 'rtsp' || ('url' in source && /^rtsps?:/i.test(source.url));

function update(feed: Feed, fields: Partial<Pick<Feed, 'latest' | 'problem'>>): void {
  Object.assign(feed, fields);
  for (const wake of feed.waiters) wake();
}

/** Resolves with the next image, after `waitMs`, or at once if the camera has a problem. */
function nextFrame({ waiters, problem }: Feed, waitMs: number): Promise<void> {
  if (problem !== null) return Promise.resolve();
  return new Promise((resolve) => {
    const wake = () => {
      clearTimeout(timer);
      waiters.delete(wake);
      resolve();
    };
    const timer = setTimeout(wake, Math.max(0, waitMs));
    waiters.add(wake);
  });
}
