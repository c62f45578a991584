/**
 * `owner.json` ties a log to its node. The log holds that node's votes, so running it under another ID could
 * invent votes or allow double voting.
 */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { join } from 'node:path';
import { z } from 'zod';
import { withChecksum, parseChecksummed } from '../../cluster/storage/checksum.ts';
import { NewerFormatError } from '../../cluster/storage/errors.ts';
import { readTextFile, writeAtomically } from '../../platform/files.ts';

const FORMAT = 1;
const Owner = z.object({
  format: z.literal(FORMAT),
  node: z.string().min(1).max(64),
  clusterId: z.string().min(1).max(64),
  shop: z.string().min(1).max(80),
});
export type Owner = Readonly<Omit<z.output<typeof Owner>, 'format'>>;

const ownerPath = (records: string): string => join(records, 'owner.json');

/**
 * Returns the owner, or null if the file is missing or corrupt.
 * @throws NewerFormatError or a system error
 */
export async function readOwner(records: string): Promise<Owner | null> {
  const text = await readTextFile(ownerPath(records));
  const fields = text === null ? null : parseChecksummed(text);
  if (typeof fields?.format === 'number' && fields.format > FORMAT)
    throw new NewerFormatError(errorDetail('newerFile', { path: ownerPath(records) }));
  const parsed = Owner.safeParse(fields);
  return parsed.success ? parsed.data : null;
}

/**
 * Durably writes the owner file.
 * @param records an existing directory
 * @throws a system error
 */
export function writeOwner(records: string, { node, clusterId, shop }: Owner): Promise<void> {
  return writeAtomically(
    ownerPath(records),
    JSON.stringify(withChecksum({ format: FORMAT, node, clusterId, shop })),
  );
}
