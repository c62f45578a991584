/**
 * What V8 compiled of a bundle during one start, kept beside it for the next: to compile it is a sixth of a start. Node does the
 * same from version 22 on (`module.enableCompileCache`). Nothing depends on it: what is missing, damaged, or of another text or
 * another V8 is made anew, and where nothing can be written every start compiles.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire, wrap } from 'node:module';
import { dirname } from 'node:path';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';

/** A cache is its seal, one byte for its stage, and the code. */
const SEAL_BYTES = 8;
const cacheOf = (file: string) => `${file}.cache`;

/**
 * V8 looks at no more than the length of the text, and runs whatever it is given. This is against accidents: whoever can write
 * here can write the bundle, too.
 */
const sealOf = (text: Buffer, rest: Buffer) => Buffer.from(Uint32Array.of(crc32(text), crc32(rest)).buffer);

/** `stage`: how much of the program had run when it was made, from 0 to 255. V8 compiles a function when it is first called. */
type Cache = Readonly<{ stage: number; code: Buffer }>;

/**
 * Runs a CommonJS file as `require` would.
 * @returns keeps what is compiled of it by then, unless that was there of the same stage or a later one; to be called under the
 *   same flags of V8. Never throws.
 */
export function runCached(module: Readonly<{ exports: unknown }>, file: string): (stage: number) => void {
  const text = readFileSync(file);
  const cache = kept(file, text);
  const script = new Script(wrap(text.toString()), { filename: file, cachedData: cache?.code });
  const taken = script.cachedDataRejected === false ? cache?.stage : undefined;
  const run = script.runInThisContext() as (...scope: readonly unknown[]) => void;
  run.call(module.exports, module.exports, createRequire(file), module, file, dirname(file));
  return (stage) => {
    if (taken === undefined || taken < stage) keep(file, text, { stage, code: script.createCachedData() });
  };
}

function kept(file: string, text: Buffer): Cache | null {
  try {
    const bytes = readFileSync(cacheOf(file));
    const rest = bytes.subarray(SEAL_BYTES);
    if (!sealOf(text, rest).equals(bytes.subarray(0, SEAL_BYTES))) return null;
    return { stage: rest.readUInt8(0), code: rest.subarray(1) };
  } catch {
    return null;
  }
}

function keep(file: string, text: Buffer, { stage, code }: Cache): void {
  const rest = Buffer.concat([Buffer.of(stage), code]);
  try {
    // In place: what a crash, or another start at the same moment, makes of it does not fit its seal.
    writeFileSync(cacheOf(file), Buffer.concat([sealOf(text, rest), rest]));
  } catch {
    // The program may lie where it is only read.
  }
}
