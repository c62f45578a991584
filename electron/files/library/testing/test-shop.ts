/** Libraries with real directories that share one in-memory state instead of a log. Background passes run on request. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { ChannelNetwork } from '../../../cluster/transport/testing/channels.ts';
import { testLogger } from '../../../platform/logging/testing/test-logger.ts';
import { listDirectory } from '../../../platform/files.ts';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { BlobStore } from '../blob-store.ts';
import { FileLibrary } from '../library.ts';
import { Replicator, type ReplicatorPorts } from '../replicator.ts';
import { sha256 } from './gcode.ts';

export class TestShop extends ShopFixture {
  readonly network = new ChannelNetwork();
  readonly members = new Set<string>();

  /** Calls `listener` with each request for a chunk. If it returns false, the request fails. */
  onRead(listener: (offset: number) => unknown): void {
    this.network.intercept = (frame) => {
      if (frame.type !== 'request' || frame.name !== 'read') return frame;
      return listener((frame.body as { offset: number }).offset) === false ? { ...frame, body: null } : frame;
    };
  }

  holdersOf(id: string): readonly string[] {
    return liveOrArchived(this, 'files', id)?.holders.toSorted() ?? [];
  }

  /** Starts a workstation. Its `ports` and `disk` can be changed afterwards. */
  async start(self: string, existingDirectory?: string) {
    const directory = existingDirectory ?? (await createTempDir());
    const disk = { freeBytes: 1e12, floorBytes: 1e6 };
    const ports = {
      self,
      store: new BlobStore(directory, () => Promise.resolve(disk)),
      quotaBytes: Infinity,
      channel: this.network.open(self),
      shop: () => this,
      members: () => this.members,
      submit: (command) => Promise.resolve(this.try(command)),
      barrier: () => Promise.resolve(),
      onStoreChanged: () => undefined,
      log: testLogger([]),
    } satisfies ReplicatorPorts;
    const library = new FileLibrary(ports);
    onTestFinished(() => library.stop());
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
      /** Without usage profiles, which appear in their own time. */
      names: async () => (await listDirectory(directory)).filter((name) => !name.endsWith('.usage')),
    };
  }
}
