/** Collects the commands that each shop is given. It is apart from the setup file, which runs again for each test file. */
import type { CommandLog } from '#electron/test/golden/command-logs.ts';
import type { apply } from '#shared/domain/apply.ts';

/** Longer logs test limits rather than rules, and would make the replay slow. */
const MAX_ENTRIES = 80;

type Entries = CommandLog['entries'][number][];

const logs = new WeakMap<object, Entries>();
let longest: Entries = [];

export const spyOn =
  (original: typeof apply): typeof apply =>
  (shop, command, meta) => {
    const entries = logs.get(shop) ?? [];
    logs.set(shop, entries);
    if (entries.length < MAX_ENTRIES) entries.push({ command, meta });
    if (entries.length >= longest.length) longest = entries;
    return original(shop, command, meta);
  };

/** Returns the longest log that has been added to since the last call. */
export function takeLongestLog(): Entries {
  const entries = longest;
  longest = [];
  return entries;
}
