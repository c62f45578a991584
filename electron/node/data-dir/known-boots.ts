/** `records/boots.json`: the last trusted boot of each peer, which is the evidence if that peer is rolled back. */
import { join } from 'node:path';
import { z } from 'zod';
import type { Logger } from '../../platform/logging/logger.ts';
import type { KnownBoots } from '../../cluster/replica/rollback/rollback-guard.ts';
import { readTextFile, writeAtomically } from '../../platform/files.ts';
import { BootId } from '../../cluster/transport/boot.ts';
import { recordsDir } from './access.ts';

const Stored = z.array(z.tuple([z.string(), BootId]));

export type StoredBoots = KnownBoots & Readonly<{ flush: () => Promise<void> }>;

/** Errors are only logged: without this file, a rollback is still detected once histories diverge. */
export async function openKnownBoots(directory: string, log: Logger): Promise<StoredBoots> {
  const path = join(recordsDir(directory), 'boots.json');
  const warn = (cause: unknown) => log.warn({ err: cause }, `Could not access ${path}.`);
  const boots = new Map<string, BootId>();
  try {
    for (const [peer, boot] of Stored.parse(JSON.parse((await readTextFile(path)) ?? '[]')))
      boots.set(peer, boot);
  } catch (cause) {
    warn(cause);
  }
  let writing = Promise.resolve();
  let isQueued = false;
  const write = () => {
    isQueued = false;
    return writeAtomically(path, JSON.stringify([...boots])).catch(warn);
  };
  return {
    get: (peer) => boots.get(peer),
    set(peer, boot) {
      if (boots.get(peer)?.nonce === boot.nonce) return;
      boots.set(peer, boot);
      if (!isQueued) writing = writing.then(write);
      isQueued = true;
    },
    flush: () => writing,
  };
}
