/**
 * Loads the main process's bundles with the bytecode that V8 compiled for them during an earlier launch. Node's own
 * compile cache needs version 22, and does not check who may write to it.
 */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { deserialize, serialize } from 'node:v8';
import { Script } from 'node:vm';

/** Bytecode by the hash of its source, because V8 compares only the source's length. */
type Cache = Map<string, Buffer>;

const DIGEST_BYTES = 32;
const runtime = () => JSON.stringify([process.versions, process.platform, process.arch]);
const digest = (bytes: Buffer) => createHash('sha256').update(runtime()).update(bytes).digest();

/** Empty unless this user and this runtime wrote the file, and it is whole. V8 would run damaged bytecode. */
function readCache(file: string): Cache {
  try {
    const { uid, mode } = statSync(file);
    // On Windows, the user's profile folder keeps other users out.
    if (process.geteuid && (uid !== process.geteuid() || (mode & 0o022) !== 0)) return new Map();
    const bytes = readFileSync(file);
    const body = bytes.subarray(DIGEST_BYTES);
    if (digest(body).equals(bytes.subarray(0, DIGEST_BYTES))) return deserialize(body) as Cache;
  } catch {
    // A first launch has no cache.
  }
  return new Map();
}

/**
 * Runs the CommonJS bundle `entry`, and the bundles beside it as it requires them.
 * @returns the bundle's exports, and a function to call once the program has started. That one rewrites the cache in
 * `file` if anything had to be compiled, and never rejects.
 */
export function loadWithCodeCache(entry: string, file: string) {
  const folder = dirname(entry);
  const nativeRequire = createRequire(entry);
  const cache = readCache(file);
  const modules = new Map<string, { exports: unknown }>();
  const scripts = new Map<string, Script>();
  let isStale = false;

  const require = (id: string): unknown => (id.startsWith('./') ? load(join(folder, id)) : nativeRequire(id));
  function load(filename: string): unknown {
    const loaded = modules.get(filename);
    if (loaded !== undefined) return loaded.exports;
    const source = readFileSync(filename);
    const key = digest(source).toString('hex');
    const wrapped = `(function (exports, require, module, __filename, __dirname) {${source.toString()}\n})`;
    const script = new Script(wrapped, { filename, cachedData: cache.get(key) });
    isStale ||= script.cachedDataRejected !== false;
    scripts.set(key, script);
    const module = { exports: {} };
    modules.set(filename, module);
    const run = script.runInThisContext() as (...args: unknown[]) => void;
    try {
      run.call(module.exports, module.exports, require, module, filename, folder);
    } catch (cause) {
      modules.delete(filename);
      throw cause;
    }
    return module.exports;
  }

  async function save(): Promise<void> {
    cache.clear();
    if (!isStale) return;
    const compiled: Cache = new Map();
    for (const [key, script] of scripts) {
      compiled.set(key, script.createCachedData());
      await nextTurn();
    }
    const body = serialize(compiled);
    await mkdir(dirname(file), { recursive: true, mode: 0o700 });
    await rm(file, { force: true });
    await writeFile(file, [digest(body), body], { flag: 'wx', mode: 0o600 });
  }
  return { exports: load(entry), save: () => save().catch(() => undefined) };
}
