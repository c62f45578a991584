import { testLogger } from '../../../platform/logging/testing/test-logger.ts';
import { BlobStore } from '../blob-store.ts';
import { FileLibrary, type LibraryPorts } from '../library.ts';

/** A library without peers or background work. */
export function createLocalLibrary(
  directory: string,
  ports: Pick<LibraryPorts, 'self' | 'shop' | 'submit' | 'barrier'>,
): FileLibrary {
  return new FileLibrary({
    ...ports,
    store: new BlobStore(directory),
    network: { connected: () => new Set(), send: () => undefined, sendBulk: () => Promise.resolve() },
    onStoreChanged: () => undefined,
    log: testLogger([]),
  });
}
