/** Libraries with real directories that share one in-memory state instead of a log. Background passes run on request. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { ShopFixture } from '../../../../shared/domain/testing/shop-fixture.ts';
import { testLogger } from '../../../platform/logging/testing/test-logger.ts';
import { listDirectory } from '../../../platform/files.ts';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { BlobStore } from '../blob-store.ts';
import { FileLibrary } from '../library.ts';
import type { PeerMessage } from '../peers.ts';
import { Replicator, type ReplicatorPorts } from '../replicator.ts';
import { sha256 } from './gcode.ts';

export class TestShop extends ShopFixture {
  /** The running workstations. Delete one to switch it off. */
  readonly online = new Map<string, FileLibrary>();
  readonly members = new Set<string>();
  /** Sees every message, and may replace it. */
  intercept = (message: PeerMessage): PeerMessage => message;

  holdersOf(id: string): readonly string[] {
    return this.files.get(id)?.holders.toSorted() ?? [];
  }

  /** Starts a workstation. Its `ports` and `disk` can be changed afterwards. */
  async start(self: string, existingDirectory?: string) {
    const directory = existingDirectory ?? (await createTempDir());
    const disk = { freeBytes: 1e12, floorBytes: 1e6 };
    const send = (to: string, message: PeerMessage) => {
      setImmediate(() => this.online.get(to)?.receive(self, this.intercept(message)));
    };
    const ports = {
      self,
      store: new BlobStore(directory, () => Promise.resolve(disk)),
      quotaBytes: Infinity,
      network: {
        connected: () => new Set([...this.online.keys()].filter((peer) => peer !== self)),
        send,
        sendBulk: (to, message) => Promise.resolve().then(() => send(to, message)),
      },
      shop: () => this,
      members: () => this.members,
      submit: (command) => Promise.resolve(this.try(command)),
      barrier: () => Promise.resolve(),
      onStoreChanged: () => undefined,
      log: testLogger([]),
    } satisfies ReplicatorPorts;
    const library = new FileLibrary(ports);
    onTestFinished(() => library.stop());
    this.online.set(self, library);
    this.members.add(self);
    return {
      directory,
      disk,
      ports,
      library,
      replicator: new Replicator(library, ports),
      add: async (bytes: Buffer) => (await library.add('part.gcode', Readable.from([bytes]))).file,
      /** The hash of what the library serves. */
      served: async (id: string) => sha256(await buffer((await library.openContent(id)).stream)),
      /** The hash of what is on disk. */
      onDisk: async (name: string) => sha256(await readFile(join(directory, name))),
      names: () => listDirectory(directory),
    };
  }
}
