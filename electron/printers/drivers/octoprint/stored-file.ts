/** Checks an upload against the file that OctoPrint has stored. */
import { createHash } from 'node:crypto';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { DriverError, type Upload } from '../driver.ts';
import type { HttpClient } from '../http.ts';
import type { FileDetails } from './messages.ts';

type Chunks = AsyncIterable<Uint8Array>;

/** Small enough to arrive within a request's time limit on weak Wi-Fi. */
const RANGE_BYTES = 1024 * 1024;
/** The heater and tool commands, which tell apart two files of one part for different filaments. */
const HEATER_OR_TOOL = /^(M10[49] |M1[49][01] |T\d)/;

/**
 * Whether the stored file prints what the upload does. Plugins such as Cancel Objects and DisplayLayerProgress add or
 * remove comments and commands as a file is stored, so one of another size passes if its moves,
 * temperatures and tools are unchanged.
 */
export async function isIntact(
  http: HttpClient,
  file: Upload,
  { size, hash }: FileDetails,
): Promise<boolean> {
  const stored = () => download(http, file, size ?? file.sizeBytes);
  const isSameSize = size === null || size === file.sizeBytes;
  try {
    // Version 2.0 gives no hash.
    if (isSameSize) return (hash ?? (await sha1(stored()))) === (await sha1(await file.open()));
    const theirs = await readMoves(stored());
    const ours = await readMoves(await file.open());
    return theirs.digest === ours.digest && theirs.commandsAfter >= ours.commandsAfter;
  } catch (error) {
    // The key's user may lack the permission to download.
    if (error instanceof DriverError && error.code === 'refused') return isSameSize;
    throw error instanceof DriverError ? error : new DriverError('fileMissing', '', { cause: error });
  }
}

async function* download(http: HttpClient, { name, signal }: Upload, size: number): Chunks {
  for (let start = 0; start < size; start += RANGE_BYTES) {
    if (signal.aborted) throw new DriverError('unreachable');
    const response = await http.request('GET', `/downloads/files/local/${name}`, {
      headers: { Range: `bytes=${start}-${start + RANGE_BYTES - 1}` },
      maxBytes: size + RANGE_BYTES,
    });
    yield http.check(response, { 401: 'refused', 403: 'refused', 404: 'refused' }).body;
    // A proxy may ignore the range, and send everything.
    if (response.status !== 206) return;
  }
}

async function sha1(chunks: Chunks): Promise<string> {
  const hash = createHash('sha1');
  for await (const chunk of chunks) hash.update(chunk);
  return hash.digest('hex');
}

/** The commands after the last move are counted, because they switch the heaters off. */
async function readMoves(chunks: Chunks): Promise<{ digest: string; commandsAfter: number }> {
  const hash = createHash('sha1');
  let commandsAfter = 0;
  for await (const line of createInterface({ input: Readable.from(chunks) })) {
    const command = line.replace(/;.*/, '').trim();
    if (/^G[0-3] /.test(command)) {
      hash.update(`${command}\n`);
      commandsAfter = 0;
    } else if (command !== '') commandsAfter += 1;
    if (HEATER_OR_TOOL.test(command)) hash.update(`${command}\n`);
  }
  return { digest: hash.digest('hex'), commandsAfter };
}
