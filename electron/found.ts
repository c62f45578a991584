/** Which shop a data directory belongs to, kept in `shop.json` beside its log. */
import { Troubled, trouble } from '../shared/contract/troubles.ts';
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { createFounding, type Founded, type FoundingMember } from './founding.ts';
import { Roster } from './membership/roster/types.ts';
import { newNodeId } from './node-id.ts';
import { Founding } from './replica/envelope.ts';
import { writeAtomically } from './storage/files.ts';

/** Format of the data directory as a whole. 1 and 2 were pre-release formats and cannot be migrated. */
const FORMAT = 3;

const Preface = z.object({ format: z.number() });

const Belonging = z.object({
  format: z.literal(FORMAT),
  node: z.string().min(1).max(64),
  founding: Founding,
  /** Absent in a founder's. */
  joined: Roster.nullable().default(null),
  started: z.boolean(),
  copy: z.exactOptional(z.literal(true)),
});

/**
 * Which node of which shop a directory is. `started`: its log has held the first entry, so a
 * directory without records has lost them and must not vote under its old id.
 */
export type Belonging = Readonly<{
  node: string;
  founding: Founding;
  /** Who belonged when this node was let in; null: it is one of the founders. */
  joined: Roster | null;
  started: boolean;
  /** It was refused as a copy of another disk, and stays so: each start counts up, and would let it pass for the original in the end. */
  copy?: true;
}>;

/** What a data directory says about itself cannot be used; the message is one sentence for the user. */
export class BelongingError extends Troubled {
  override readonly name = 'BelongingError';
}

/**
 * Whether the directory has a format that is no longer supported. Nothing may be written to it then, not even a lock.
 * Synchronous, because the desktop app must choose its profile folder before Electron is ready.
 */
export function hasObsoleteFormat(directory: string): boolean {
  try {
    return Preface.parse(JSON.parse(readFileSync(join(directory, 'shop.json'), 'utf8'))).format < FORMAT;
  } catch {
    // `readBelonging` reports a missing or damaged file.
    return false;
  }
}

/** Reads it; null for a directory that belongs to no shop yet. Rejects with BelongingError. */
export async function readBelonging(directory: string): Promise<Belonging | null> {
  const path = join(directory, 'shop.json');
  let text: string;
  try {
    text = await readFile(path, 'utf8');
  } catch (cause) {
    if (cause instanceof Error && 'code' in cause && cause.code === 'ENOENT') return null;
    throw new BelongingError(trouble('unreadable', { path }), { cause });
  }
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new BelongingError(trouble('notJson', { path }), { cause });
  }
  const format = Preface.safeParse(value);
  if (format.success && format.data.format > FORMAT) {
    throw new BelongingError(trouble('newerOwnFile', { path }));
  }
  if (format.success && format.data.format < FORMAT) {
    throw new BelongingError(trouble('earlierShop', { path }));
  }
  const parsed = Belonging.safeParse(value);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    const where = issue?.path.join('.') ?? '';
    const what = issue?.message ?? 'unknown shape';
    throw new BelongingError(
      where === '' ? trouble('misshapen', { path, what }) : trouble('misshapenAt', { path, where, what }),
      { cause: parsed.error },
    );
  }
  return parsed.data;
}

/** Makes the directory belong to that shop; durable when it resolves. */
export async function writeBelonging(directory: string, belonging: Belonging): Promise<void> {
  await writeAtomically(
    join(directory, 'shop.json'),
    `${JSON.stringify({ format: FORMAT, ...belonging }, null, 2)}\n`,
  );
}

/** A new shop of one workstation; its secrets are still to be kept (`keepIdentity`), before its belonging is. */
export async function foundShop(
  shop: string,
  member: Omit<FoundingMember, 'id'>,
): Promise<Readonly<{ belonging: Belonging; founded: Founded }>> {
  const node = newNodeId();
  const founded = await createFounding(shop, [{ id: node, ...member }]);
  return { belonging: { node, started: false, joined: null, founding: founded.founding }, founded };
}
