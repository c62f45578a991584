/** A cluster file lists a shop's initial members. Each derives the same first log entry from it. */
import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { errorMessage } from '#shared/contract/error-message.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import { retryWhileLocked } from '../../platform/retry-locked-file.ts';

/** The cluster file's format. 1 to 3 were pre-release formats. */
const FORMAT = 4;

const Id = z
  .string()
  .min(1)
  .regex(/^\P{Cc}+$/u, 'must not contain control characters')
  .refine(
    (id) => id.length <= 64 && id.isWellFormed(),
    'must be well-formed Unicode of at most 64 UTF-16 units',
  );
const Address = z.strictObject({ host: z.string().min(1).max(255), port: z.int().min(1).max(65_535) });

const Member = z.strictObject({
  id: Id,
  name: z.string().min(1).max(80),
  /** Public key fingerprint. The key itself is in the member's data directory. */
  key: z.string().min(16).max(64),
  peerAddress: Address,
  http: Address,
});

export const ClusterFile = z.strictObject({
  format: z.literal(FORMAT),
  /** Only in the files that data format 12 and older wrote. Ignored. */
  v: z.literal(1).optional(),
  clusterId: z.string().min(8).max(64),
  shop: z.string().min(1).max(80),
  members: z
    .array(Member)
    .min(1)
    .max(100)
    .refine((members) => new Set(members.map(({ id }) => id)).size === members.length, 'IDs must be unique'),
  /** The shop's CA certificate, as base64 DER. */
  authority: z.base64().min(1).max(4_096),
});
export type ClusterFile = z.output<typeof ClusterFile>;

/** Unusable cluster file. The message is shown to the user. */
export class ClusterFileError extends Error {
  override readonly name = 'ClusterFileError';
}

export function formatClusterFile({ clusterId, shop, members, authority }: BootstrapRecord): string {
  return `${JSON.stringify({ format: FORMAT, clusterId, shop, members, authority }, null, 2)}\n`;
}

/** Rejects with ClusterFileError if the file is missing, malformed or in an unsupported format. */
export async function readClusterFile(path: string): Promise<ClusterFile> {
  let text: string;
  try {
    text = await retryWhileLocked(() => readFile(path, 'utf8'));
  } catch (cause) {
    const missing = cause instanceof Error && 'code' in cause && cause.code === 'ENOENT';
    const reason = missing ? 'there is no such file' : errorMessage(cause);
    throw new ClusterFileError(`The cluster file ${path} cannot be read: ${reason}.`, { cause });
  }
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new ClusterFileError(`The cluster file ${path} is not valid JSON.`, { cause });
  }
  const header = z.object({ format: z.number() }).safeParse(value);
  if (header.success && header.data.format > FORMAT) {
    throw new ClusterFileError(
      `The cluster file ${path} is from a newer version of PrintRaft. Update this computer.`,
    );
  }
  if (header.success && header.data.format < FORMAT) {
    throw new ClusterFileError(
      `The cluster file ${path} is from an earlier version of PrintRaft. Keep the data folders, export everything with that version, create a new shop and import the export (for the demo, use --fresh).`,
    );
  }
  const parsed = ClusterFile.safeParse(value);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    const location = issue === undefined || issue.path.length === 0 ? '' : ` at ${issue.path.join('.')}`;
    const detail = issue?.message ?? 'unknown shape';
    throw new ClusterFileError(`The cluster file ${path} does not describe a shop${location}: ${detail}.`, {
      cause: parsed.error,
    });
  }
  return parsed.data;
}
