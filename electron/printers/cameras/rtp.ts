/** Picks the keyframes out of an H.264 stream over RTP (RFC 3550, RFC 6184). Time stamps are ignored: a P2S's stand still. */
import { DriverError } from '../drivers/driver.ts';
import { BitReader } from './h264/bit-reader.ts';
import { IDR_SLICE, type Keyframe, PICTURE_SET, SEQUENCE_SET, SLICE } from './h264/keyframe.ts';

const AGGREGATE = 24;
const FRAGMENT = 28;
const MAX_BYTES = 4 * 1024 * 1024;
const MAX_PARTS = 8_192;
const MAX_SET_BYTES = 1_024;

const typeOf = (unit: Uint8Array) => (unit[0] ?? 0) & 31;
const isSlice = (unit: Uint8Array) => typeOf(unit) === SLICE || typeOf(unit) === IDR_SLICE;
/** The slice begins with `first_mb_in_slice`, and a single one stands for 0. */
const beginsPicture = (slice: Uint8Array) => (slice[1] ?? 0) >= 0x80;
/** Some cameras send only one IDR picture, and later ones with `slice_type` 7, which is coded as 0001000. */
const beginsKeyframe = (slice: Uint8Array) =>
  beginsPicture(slice) && (typeOf(slice) === IDR_SLICE || slice[1] === 0x88);

/** Its methods return a keyframe once it is complete. They throw for data that no camera would send. */
export class KeyframeCollector {
  #sequenceSet: Uint8Array | null = null;
  /** The picture parameter sets, by their id. */
  readonly #pictureSets = new Map<number, Uint8Array>();
  /** The slices of the keyframe that is arriving. Null between keyframes. */
  #slices: Uint8Array[] | null = null;
  /** Where the fragments of the current unit go, unless it is being skipped. */
  #fragments: Uint8Array[] | null = null;
  #bytes = 0;
  #parts = 0;
  #sequence: number | null = null;

  /** @param sets the parameter sets from the stream's description */
  constructor(sets: readonly Uint8Array[]) {
    for (const set of sets) this.addUnit(set);
  }

  addPacket(packet: Buffer): Keyframe | null {
    const flags = packet.readUInt16BE(0);
    const sequence = packet.readUInt16BE(2);
    if (this.#sequence !== null && sequence !== (this.#sequence + 1) % 2 ** 16) {
      this.#slices = null;
      this.#fragments = null;
    }
    this.#sequence = sequence;
    let start = 12 + 4 * ((flags >> 8) & 15);
    if (flags & 0x1000) start += 4 + 4 * packet.readUInt16BE(start + 2);
    const payload = packet.subarray(
      start,
      packet.length - (flags & 0x2000 ? packet.readUInt8(packet.length - 1) : 0),
    );
    const keyframe = this.#addPayload(payload);
    const isLast = (flags & 0x80) !== 0 && this.#fragments === null;
    return keyframe ?? (isLast ? this.#finish() : null);
  }

  /** Takes a whole NAL unit. */
  addUnit(unit: Uint8Array): Keyframe | null {
    const keyframe = this.#begin(unit);
    this.#end();
    return keyframe;
  }

  #addPayload(payload: Buffer): Keyframe | null {
    const type = typeOf(payload);
    if (type === FRAGMENT) return this.#addFragment(payload);
    if (type !== AGGREGATE) return this.addUnit(payload);
    let keyframe: Keyframe | null = null;
    for (let at = 1, count = 0; at + 2 < payload.length && count < 64; count++) {
      const end = at + 2 + payload.readUInt16BE(at);
      keyframe = this.addUnit(payload.subarray(at + 2, end)) ?? keyframe;
      at = end;
    }
    return keyframe;
  }

  #addFragment(payload: Buffer): Keyframe | null {
    const flags = payload.readUInt8(1);
    let keyframe: Keyframe | null = null;
    if (flags & 0x80)
      keyframe = this.#begin(
        Buffer.concat([Buffer.of((payload.readUInt8(0) & 0xe0) | (flags & 31)), payload.subarray(2)]),
      );
    else this.#append(payload.subarray(2));
    if (flags & 0x40) this.#end();
    return keyframe;
  }

  /** A unit that belongs to the next picture completes the last one, even if the camera sets no marker. */
  #begin(start: Uint8Array): Keyframe | null {
    const type = typeOf(start);
    const keyframe = (isSlice(start) ? beginsPicture(start) : type >= 6 && type <= 9) ? this.#finish() : null;
    if (isSlice(start) && beginsKeyframe(start)) this.#slices = [];
    if (this.#slices === null || this.#slices.length === 0) {
      this.#bytes = 0;
      this.#parts = 0;
    }
    const isKept = isSlice(start) ? this.#slices !== null : type === SEQUENCE_SET || type === PICTURE_SET;
    this.#fragments = isKept ? [] : null;
    this.#append(start);
    return keyframe;
  }

  #append(fragment: Uint8Array): void {
    if (this.#fragments === null) return;
    this.#bytes += fragment.length;
    if (this.#bytes > MAX_BYTES || ++this.#parts > MAX_PARTS)
      throw new DriverError('badResponse', 'a keyframe of over 4 MB');
    // A copy, because a view would keep all of the socket's buffer.
    this.#fragments.push(Buffer.from(fragment));
  }

  #end(): void {
    if (this.#fragments === null) return;
    const unit = Buffer.concat(this.#fragments);
    this.#fragments = null;
    if (isSlice(unit)) this.#slices?.push(unit);
    else this.#keepSet(unit.subarray(0, MAX_SET_BYTES));
  }

  #keepSet(unit: Uint8Array): void {
    if (typeOf(unit) === SEQUENCE_SET) this.#sequenceSet = unit;
    else this.#pictureSets.set(new BitReader(unit).unsigned(255), unit);
  }

  #finish(): Keyframe | null {
    const slices = this.#slices;
    this.#slices = null;
    if (slices === null || this.#sequenceSet === null) return null;
    return [this.#sequenceSet, ...this.#pictureSets.values(), ...slices];
  }
}
