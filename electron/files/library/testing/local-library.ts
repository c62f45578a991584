import { ChannelNetwork } from '../../../cluster/transport/testing/channels.ts';
import { testLogger } from '../../../platform/logging/testing/test-logger.ts';
import { BlobStore } from '../blob-store.ts';
import { FileLibrary } from '../library.ts';
import type { LibraryPorts } from '../ports.ts';

/** A library without peers or background work. */
export function createLocalLibrary(
  directory: string,
  ports: Pick<LibraryPorts, 'self' | 'shop' | 'submit' | 'barrier'>,
): FileLibrary {
  return new FileLibrary({
    ...ports,
    store: new BlobStore(directory),
    channel: new ChannelNetwork().open(ports.self),
    onStoreChanged: () => undefined,
    log: testLogger([]),
  });
}
