/** Reads and writes the outboxes' files. Failures are only logged, so that they cannot stop a workstation. */
import { join } from 'node:path';
import { z } from 'zod';
import type { Logger } from '../../platform/logging/logger.ts';
import { readTextFile, writeAtomically } from '../../platform/files.ts';
import { ControlEntry, ControlOutbox } from './control-outbox.ts';
import { Contact, type ContactFile } from './gap-watch.ts';
import { Outbox, OutboxEntry } from './outbox.ts';

type Log = Pick<Logger, 'warn'>;

/** Opens `print-endings.json`. If it is lost, a person is asked how a print ended. */
export async function openOutbox(directory: string, log: Log): Promise<Outbox> {
  const path = join(directory, 'print-endings.json');
  return new Outbox(...(await openList(path, 'endings', OutboxEntry, log)));
}

/** Opens `printer-controls.json`. */
export async function openControlOutbox(directory: string, log: Log): Promise<ControlOutbox> {
  const path = join(directory, 'printer-controls.json');
  return new ControlOutbox(...(await openList(path, 'controls', ControlEntry, log)));
}

/** Opens `printer-contacts.json`. If it is lost, a gap may go unrecorded. */
export async function openContacts(directory: string, log: Log): Promise<ContactFile> {
  const [stored, write] = await openList(join(directory, 'printer-contacts.json'), 'contacts', Contact, log);
  let saved = Promise.resolve();
  return { stored, save: (contacts) => void (saved = saved.then(() => write(contacts))), saved: () => saved };
}

/** Returns the entries stored under `field` in the file, and a function that overwrites them. */
async function openList<T>(path: string, field: string, Entry: z.ZodType<T>, log: Log) {
  const File = z.looseObject({ version: z.literal(1) });
  const stored = await readTextFile(path)
    .then((text) => (text === null ? [] : z.array(Entry).parse(File.parse(JSON.parse(text))[field])))
    .catch((cause: unknown) => {
      log.warn({ err: cause }, `Could not read ${path}.`);
      return [];
    });
  const write = (entries: readonly T[]) =>
    writeAtomically(path, JSON.stringify({ version: 1, [field]: entries })).catch((cause: unknown) =>
      log.warn({ err: cause }, `Could not save ${path}.`),
    );
  return [stored, write] as const;
}
