/** A mirror of Electron's downloads on this computer. */
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { ZipFile } from 'yazl';
import { ELECTRON_VERSION } from '../find-electron.ts';

const ARCHIVE = `electron-v${ELECTRON_VERSION}-${process.platform}-${process.arch}.zip`;

type Send = (response: ServerResponse, archive: Buffer) => unknown;

/**
 * Serves an archive with an executable and, as on macOS, a symbolic link.
 * @param send replaces the normal answer to a request for the archive
 */
export async function startMirror(
  executable: string,
  send: Send = (response, archive) => response.end(archive),
) {
  const zip = new ZipFile();
  zip.addBuffer(Buffer.from(executable), 'electron', { mode: 0o100755 });
  zip.addBuffer(Buffer.from('../electron'), 'Versions/Current', { mode: 0o120755 });
  zip.end();
  const archive = await buffer(zip.outputStream);
  let downloads = 0;
  const server = createServer(({ url = '' }, response) => {
    if (url.endsWith(ARCHIVE)) {
      downloads += 1;
      send(response, archive);
    } else response.end(`${hash('sha256', archive)} *${ARCHIVE}\n`);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const env = {
    ELECTRON_MIRROR: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    electron_use_remote_checksums: '1',
  };
  return { env, downloads: () => downloads };
}
