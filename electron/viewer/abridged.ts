/**
 * Truncates an invalid command so that it is cheap to reject. Zod validates every item before an array's
 * length and collects all issues, which for 100,000 items takes seconds and overflows the stack.
 */
import { type Fields, isFields } from '../../shared/contract/fields.ts';
import { MAX_BATCH, SingleSchema } from '../../shared/domain/commands.ts';

/** Maximum length of any list in a single command. */
export const LONGEST_LIST = 200;
/** Maximum object depth of a list, reached by `filament.product.moreHexes` in `spool.create`. */
export const DEEPEST_LIST = 3;

const isBatch = (value: unknown): value is Readonly<{ commands: readonly unknown[] }> =>
  isFields(value) && value['type'] === 'batch' && Array.isArray(value['commands']);

/**
 * Returns a value that the command schema accepts or rejects exactly as it would `command`. Lists are cut
 * after their first excess item, and a batch after its first invalid command.
 * @param command untrusted input, which is not modified
 */
export function abridged(command: unknown): unknown {
  if (!isBatch(command)) return withShortLists(command);
  const commands: unknown[] = [];
  for (const each of command.commands.slice(0, MAX_BATCH + 1)) {
    commands.push(withShortLists(each));
    if (!SingleSchema.safeParse(commands.at(-1)).success) break;
  }
  // `truncateLists` returns an object when given one.
  return { ...(withShortLists(command) as Fields), commands };
}

function withShortLists(value: unknown, depth = 0): unknown {
  if (Array.isArray(value)) return value.length > LONGEST_LIST ? value.slice(0, LONGEST_LIST + 1) : value;
  if (depth === DEEPEST_LIST || !isFields(value)) return value;
  let copy: Record<string, unknown> | undefined;
  for (const name in value) {
    const short = withShortLists(value[name], depth + 1);
    if (short !== value[name]) (copy ??= { ...value })[name] = short;
  }
  return copy ?? value;
}
