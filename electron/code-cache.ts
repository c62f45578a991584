/**
 * What V8 compiled of a bundle during one start, kept beside it for the next: to compile it is a sixth of a start. Node does the
 * same from version 22 on (`module.enableCompileCache`). Nothing depends on it: what is missing, damaged, or of another text or
 * another V8 is made anew, and where nothing can be written every start compiles.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire, wrap } from 'node:module';
import { dirname } from 'node:path';
import { Script } from 'node:vm';

const SEAL_BYTES = 32;
const cacheOf = (file: string) => `${file}.cache`;
/** V8 looks at no more than the length of the text, and runs whatever it is given. */
const sealOf = (text: Buffer, code: Buffer) => createHash('sha256').update(text).update(code).digest();

/**
 * Runs a CommonJS file as `require` would.
 * @returns keeps what is compiled of it by then, unless that was there; to be called under the same flags of V8. Never throws.
 */
export function runCached(module: Readonly<{ exports: unknown }>, file: string): () => void {
  const text = readFileSync(file);
  const script = new Script(wrap(text.toString()), { filename: file, cachedData: kept(file, text) });
  const run = script.runInThisContext() as (...scope: readonly unknown[]) => void;
  run.call(module.exports, module.exports, createRequire(file), module, file, dirname(file));
  return () => {
    if (script.cachedDataRejected !== false) keep(file, text, script.createCachedData());
  };
}

function kept(file: string, text: Buffer): Buffer | undefined {
  try {
    const bytes = readFileSync(cacheOf(file));
    const code = bytes.subarray(SEAL_BYTES);
    return sealOf(text, code).equals(bytes.subarray(0, SEAL_BYTES)) ? code : undefined;
  } catch {
    return undefined;
  }
}

function keep(file: string, text: Buffer, code: Buffer): void {
  try {
    // In place: what a crash, or another start at the same moment, makes of it does not fit its seal.
    writeFileSync(cacheOf(file), Buffer.concat([sealOf(text, code), code]));
  } catch {
    // The program may lie where it is only read.
  }
}
