/**
 * Of a command that cannot be right, as much as tells why. A schema looks at every item before it looks at a list's length, and
 * keeps all that is wrong: for 100,000 of them that takes seconds, and overflows the stack.
 */
import { type Fields, isFields } from '../../shared/contract/fields.ts';
import { MAX_BATCH, SingleSchema } from '../../shared/domain/commands.ts';

/** No list in a command that does one thing may be longer. */
export const LONGEST_LIST = 200;
/** Nor lie within more objects: `filament.product.moreHexes` of a new spool does. */
export const DEEPEST_LIST = 3;

const isBatch = (value: unknown): value is Readonly<{ commands: readonly unknown[] }> =>
  isFields(value) && value['type'] === 'batch' && Array.isArray(value['commands']);

/**
 * What the schema of commands takes or refuses just as it would `command`: lists end with their first item too many, and a
 * batch with its first misshapen command.
 * @param command as it came, of any shape; it is not changed
 */
export function abridged(command: unknown): unknown {
  if (!isBatch(command)) return withShortLists(command);
  const commands: unknown[] = [];
  for (const each of command.commands.slice(0, MAX_BATCH + 1)) {
    commands.push(withShortLists(each));
    if (!SingleSchema.safeParse(commands.at(-1)).success) break;
  }
  // An object stays one.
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
