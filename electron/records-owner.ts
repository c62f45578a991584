/**
 * `owner.json` ties a log to its node. The log holds that node's votes, so running it under another ID could
 * invent votes or allow double voting.
 */
import { trouble } from '../shared/contract/troubles.ts';
import { join } from 'node:path';
import { z } from 'zod';
import { seal, unseal } from './storage/checksum.ts';
import { NewerFormatError } from './storage/errors.ts';
import { readTextFile, writeAtomically } from './storage/files.ts';

const FORMAT = 1;
const Owner = z.object({
  format: z.literal(FORMAT),
  node: z.string().min(1).max(64),
  clusterId: z.string().min(1).max(64),
  shop: z.string().min(1).max(80),
});
export type Owner = Readonly<Omit<z.output<typeof Owner>, 'format'>>;

const pathIn = (records: string): string => join(records, 'owner.json');

/**
 * Returns the owner, or null if the file is missing or corrupt.
 * @throws NewerFormatError or a system error
 */
export async function ownerOf(records: string): Promise<Owner | null> {
  const text = await readTextFile(pathIn(records));
  const fields = text === null ? null : unseal(text);
  if (typeof fields?.format === 'number' && fields.format > FORMAT)
    throw new NewerFormatError(trouble('newerFile', { path: pathIn(records) }));
  const noted = Owner.safeParse(fields);
  return noted.success ? noted.data : null;
}

/**
 * Durably writes the owner file.
 * @param records an existing directory
 * @throws a system error
 */
export function claimRecords(records: string, { node, clusterId, shop }: Owner): Promise<void> {
  return writeAtomically(pathIn(records), JSON.stringify(seal({ format: FORMAT, node, clusterId, shop })));
}
