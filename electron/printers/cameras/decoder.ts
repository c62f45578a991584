/**
 * Turns the keyframes of all video streams into JPEG images, in one thread and within a share of one core. The same thread
 * measures the light in an image.
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { CameraSize } from '#shared/contract/camera.ts';
import type { Picture } from '#shared/contract/print-files.ts';
import { DriverError } from '../drivers/driver.ts';
import type { Keyframe } from './h264/keyframe.ts';
import { WORKER_SCRIPT } from './worker-script.ts';
import type { DecodeReply, DecodeRequest, LightRequest } from './worker.ts';

/** The longer side of a picture. Many small ones are tiles in a grid. */
const maxPixelsOf = (size: CameraSize, streams: number) =>
  size === 'large' ? 1920 : streams > 4 ? 480 : 960;
/** The CPU share that the streams of each size divide between them by time, so a costly stream slows only itself. */
const SHARE_OF_A_CORE = 0.25;
/** The longest pause between a stream's pictures, however busy the computer is. */
const MAX_REST_MS = 10_000;
const TIMEOUT_MS = 30_000;
/** An idle thread is ended after this long, which frees its memory. */
const IDLE_MS = 60_000;

type Viewer = Readonly<{
  size: () => CameraSize;
  /** @param at when the keyframe arrived, by `performance.now()` */
  onImage: (jpeg: Uint8Array, at: number) => void;
  onError: (error: unknown) => void;
}>;

const toError = (unsupported: string | null) =>
  unsupported === null
    ? new DriverError('badResponse', 'a damaged keyframe')
    : new DriverError('unsupportedFile', `H.264 ${unsupported}`);

export class Decoder {
  readonly #viewers = new Set<Viewer>();
  #worker: Worker | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  #idle: NodeJS.Timeout | undefined;

  /** Decodes as many of a stream's keyframes as its share allows, and skips the others. Ends as the stream does. */
  async sample(keyframes: AsyncIterable<Keyframe>, viewer: Viewer): Promise<void> {
    let last = { at: -Infinity, ms: 0 };
    const show = async (keyframe: Keyframe) => {
      const at = performance.now();
      last = { at: Infinity, ms: 0 };
      // The stream may end while its keyframe waits.
      const reply = await this.#inTurn(async () =>
        this.#viewers.has(viewer)
          ? this.#ask<DecodeReply>({ keyframe, maxPixels: maxPixelsOf(viewer.size(), this.#viewers.size) })
          : null,
      );
      if (reply === null) return;
      if (!('jpeg' in reply)) throw toError(reply.unsupported);
      last = { at, ms: reply.ms };
      viewer.onImage(reply.jpeg, at);
    };
    this.#viewers.add(viewer);
    try {
      for await (const keyframe of keyframes) {
        const rivals = [...this.#viewers].filter((other) => other.size() === viewer.size()).length;
        const restMs = Math.min(MAX_REST_MS, (last.ms * rivals) / SHARE_OF_A_CORE);
        if (performance.now() >= last.at + restMs) show(keyframe).catch(viewer.onError);
      }
    } finally {
      this.#viewers.delete(viewer);
    }
  }

  isDark(picture: Picture): Promise<boolean> {
    return this.#inTurn(() => this.#ask<boolean>({ picture }));
  }

  /** Ends the thread. The next keyframe starts another. */
  stop(): void {
    clearTimeout(this.#idle);
    void this.#worker?.terminate();
    this.#worker = undefined;
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const working = this.#queue.then(work);
    this.#queue = working.catch(() => this.stop());
    return working;
  }

  async #ask<Reply>(request: DecodeRequest | LightRequest): Promise<Reply> {
    clearTimeout(this.#idle);
    this.#idle = setTimeout(() => this.stop(), IDLE_MS).unref();
    const worker = (this.#worker ??= new Worker(WORKER_SCRIPT, { eval: true, execArgv: [] }).on(
      'error',
      () => undefined,
    ));
    worker.postMessage(request);
    const reply = once(worker, 'message', { signal: AbortSignal.timeout(TIMEOUT_MS) });
    worker.unref();
    return ((await reply) as [Reply])[0];
  }
}
