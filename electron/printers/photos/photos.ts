/**
 * Takes a photo of each print as it ends, or before its part is ejected. The workstation that reads the camera stores
 * it, and notes in the log that it exists; the others then fetch a copy. Nothing waits for any of this.
 *
 * If no shot certainly shows an ejected part, the print has no photo, rather than one of the empty plate.
 */
import { z } from 'zod';
import type { PhotoOf, Picture } from '#shared/contract/print-files.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { mayEject } from '#shared/domain/ejection/rules.ts';
import type { Print, Shop } from '#shared/domain/model.ts';
import { Id } from '#shared/domain/text.ts';
import type { Channel } from '../../cluster/transport/channel.ts';
import { MAX_FRAME_BYTES, toFrame } from '../cameras/frames.ts';
import { Chunk, CHUNK_BYTES } from '../cameras/messages.ts';
import type { PhotoKey, PhotoStore } from './photo-store.ts';

/** No photo is taken later than this after a print, since the plate may no longer look as the print left it. */
const RECENT_MS = 5 * 60_000;
/** Some cameras take long to connect and to send a keyframe. */
const CAMERA_WAIT_MS = 30_000;
const PEER_TIMEOUT_MS = 3_000;

export type PhotoPorts = Readonly<{
  shop: () => Pick<Shop, 'printers' | 'prints'>;
  store: Pick<PhotoStore, 'read' | 'write'>;
  channel: Channel;
  submit: (command: InternalCommand) => Promise<unknown>;
  /** Epoch milliseconds. */
  now: () => number;
  /** Whether this workstation is the one that reads the printer's camera. */
  readsCamera: (printer: string) => boolean;
  /** See `Cameras.capture`. */
  capture: (printer: string, waitMs: number) => Promise<Picture | null>;
  onError: (error: unknown) => void;
}>;

const ChunkRequest = z.object({ print: Id, at: z.int().nonnegative(), offset: z.int().nonnegative() });
const ChunkReply = z.object({ size: z.int().max(MAX_FRAME_BYTES), bytes: Chunk }).nullable();

/** `at` is in epoch ms. */
type Shot = Readonly<{ bytes: Uint8Array; at: number }>;

/** The shots of a print that will eject its part. */
type Series = {
  readonly print: string;
  /** The share of the file that was left at the last report, and the share at which the next shot is due. */
  left: number;
  dueAt: number;
  /** The latest shot, until a report shows that the printer was still on the part. It then becomes `sure`. */
  unsure: Shot | null;
  sure: Shot | null;
};

export class Photos {
  readonly #ports: PhotoPorts;
  readonly #ask: (
    peer: string,
    request: z.output<typeof ChunkRequest>,
  ) => Promise<z.output<typeof ChunkReply>>;
  /** The prints whose photo has been attempted lately. */
  readonly #attempted = new Set<string>();
  /** The photos that are being fetched from peers, by print id and time. */
  readonly #fetching = new Map<string, Promise<Uint8Array | null>>();
  /** By printer id. */
  readonly #series = new Map<string, Series>();

  constructor(ports: PhotoPorts) {
    this.#ports = ports;
    this.#ask = ports.channel.defineRequest(
      'photo',
      { params: ChunkRequest, result: ChunkReply, timeoutMs: PEER_TIMEOUT_MS, bulk: true },
      async (_from, { offset, ...key }) => {
        const photo = await ports.store.read(key);
        return photo && { size: photo.length, bytes: photo.subarray(offset, offset + CHUNK_BYTES) };
      },
    );
  }

  /** Call whenever a print's record changes. */
  changed(print: Print): void {
    // A copy on each workstation outlasts the one that took the picture.
    if (print.alarm && this.#ports.now() - print.alarm.at < RECENT_MS) void this.read(print, 'alarm');
    if (print.endedAt === null || this.#ports.now() - print.endedAt > RECENT_MS) return;
    if (print.photoAt !== null) void this.read(print);
    else if (print.outcome === 'done' && mayEject(this.#ports.shop().printers.get(print.printer), print))
      this.follow(print, 0);
    else if (this.#isDue(print)) this.#keep(print, this.#shoot(print)).catch(this.#ports.onError);
  }

  /**
   * Call for each report of a print that may eject its part. An ejection can be over before a camera answers, so a shot
   * is taken whenever the rest of the print has halved, and the last one that certainly shows the part is kept.
   * @param left the share of the file that is certain to be left before the end of the last layer
   */
  follow(print: Print, left: number): void {
    const known = this.#series.get(print.printer);
    const series =
      known?.print === print.id ? known : { print: print.id, left, dueAt: 0.5, unsure: null, sure: null };
    if (left === 0) {
      const isDue = series.sure !== null && print.photoAt === null && !this.#attempted.has(print.id);
      if (isDue) this.#keep(print, series.sure).catch(this.#ports.onError);
      return;
    }
    this.#series.set(print.printer, series);
    if (left < series.left) series.sure = series.unsure ?? series.sure;
    series.left = left;
    if (left > series.dueAt || !this.#ports.readsCamera(print.printer)) return;
    series.dueAt = left / 2;
    void this.#shoot(print).then((shot) => (series.unsure = shot));
  }

  /** Stores the picture of a print's alarm. Resolves with its `photoAt`, or null if it was not kept. Never rejects. */
  async keepForAlarm(print: string, { bytes }: Picture): Promise<number | null> {
    const { store, now, onError } = this.#ports;
    const at = Math.round(now());
    return (await store.write({ print, at }, bytes).catch(onError)) ? at : null;
  }

  /** Returns the photo from this workstation or another, or null if none that can be reached has it. Never rejects. */
  async read({ id, photoAt, alarm }: Print, of: PhotoOf = 'end'): Promise<Uint8Array | null> {
    const at = of === 'end' ? photoAt : (alarm?.photoAt ?? null);
    if (at === null) return null;
    const key = { print: id, at };
    const own = await this.#ports.store.read(key);
    if (own !== null) return own;
    const name = `${id} ${at}`;
    const fetching = this.#fetching.get(name) ?? this.#fetch(key).finally(() => this.#fetching.delete(name));
    this.#fetching.set(name, fetching);
    return fetching;
  }

  #isDue({ id, printer, attempt, outcome, startedAt }: Print): boolean {
    const { shop, readsCamera } = this.#ports;
    const hasRun = attempt === null || attempt.began || outcome === 'done';
    if (!hasRun || this.#attempted.has(id) || !readsCamera(printer)) return false;
    const { printers, prints } = shop();
    const isFollowed = [...prints.values()].some(
      (other) => other.printer === printer && other.startedAt > startedAt,
    );
    return !isFollowed && printers.get(printer)?.state !== 'ready';
  }

  async #shoot({ printer }: Print): Promise<Shot | null> {
    const picture = await this.#ports.capture(printer, CAMERA_WAIT_MS);
    return picture && { bytes: picture.bytes, at: Math.round(this.#ports.now()) };
  }

  async #keep(print: Print, taking: Shot | null | Promise<Shot | null>): Promise<void> {
    const { store, submit } = this.#ports;
    this.#attempted.add(print.id);
    setTimeout(() => this.#attempted.delete(print.id), RECENT_MS).unref();
    const shot = await taking;
    if (shot === null) return;
    const key = { print: print.id, at: shot.at };
    if (await store.write(key, shot.bytes)) await submit({ type: 'print.photo', ...key });
  }

  async #fetch(key: PhotoKey): Promise<Uint8Array | null> {
    const { channel, store, onError } = this.#ports;
    const copies = Array.from(channel.connected(), (peer) => this.#fetchFrom(peer, key));
    const photo = await Promise.any(copies).catch(() => null);
    if (photo !== null) store.write(key, photo).catch(onError);
    return photo;
  }

  async #fetchFrom(peer: string, key: PhotoKey): Promise<Uint8Array> {
    const chunks: Uint8Array[] = [];
    for (let size = 1; chunks.length * CHUNK_BYTES < size;) {
      const reply = await this.#ask(peer, { ...key, offset: chunks.length * CHUNK_BYTES });
      if (reply === null) throw new Error(`${peer} does not have the photo.`);
      size = reply.size;
      chunks.push(Buffer.from(reply.bytes));
    }
    const photo = Buffer.concat(chunks);
    if (toFrame(photo) === null) throw new Error(`${peer} has a damaged photo.`);
    return photo;
  }
}
