/**
 * Truncates an invalid command so that it is cheap to reject. Zod validates every item before an array's
 * length and collects all issues, which for 100,000 items takes seconds and overflows the stack.
 */
import { type JsonObject, isJsonObject } from '#shared/contract/json-object.ts';
import { MAX_BATCH, SingleSchema } from '#shared/domain/commands.ts';

/** Maximum length of any list in a single command. */
export const MAX_LIST_LENGTH = 1_000;
/** Maximum length of a list within a list, such as the values of a product's option. */
export const MAX_NESTED_LENGTH = 100;
/** Maximum depth of a list, reached by the `colours` of a part that an option's value chooses. */
export const MAX_LIST_DEPTH = 7;

const isBatch = (value: unknown): value is Readonly<{ commands: readonly unknown[] }> =>
  isJsonObject(value) && value['type'] === 'batch' && Array.isArray(value['commands']);

/**
 * Returns a value that the command schema accepts or rejects exactly as it would `command`. Lists are cut
 * after their first excess item, and a batch after its first invalid command.
 * @param command untrusted input, which is not modified
 */
export function truncateCommand(command: unknown): unknown {
  if (!isBatch(command)) return truncateLists(command);
  const commands: unknown[] = [];
  for (const item of command.commands.slice(0, MAX_BATCH + 1)) {
    commands.push(truncateLists(item));
    if (!SingleSchema.safeParse(commands.at(-1)).success) break;
  }
  // `truncateLists` returns an object when given one.
  return { ...(truncateLists(command) as JsonObject), commands };
}

function truncateLists(value: unknown, depth = 0, limit = MAX_LIST_LENGTH): unknown {
  if (depth > MAX_LIST_DEPTH) return value;
  if (Array.isArray(value))
    return value.slice(0, limit + 1).map((item) => truncateLists(item, depth + 1, MAX_NESTED_LENGTH));
  if (!isJsonObject(value)) return value;
  let copy: Record<string, unknown> | undefined;
  for (const name in value) {
    const truncated = truncateLists(value[name], depth + 1, limit);
    if (truncated !== value[name]) (copy ??= { ...value })[name] = truncated;
  }
  return copy ?? value;
}
