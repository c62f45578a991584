/** Commands as they travel and are kept: without what a command means anyway where it does not say so. */
import { z } from 'zod';
import { field, same } from './activity.ts';
import { type CommandInput, Commands, type SingleInput } from './commands.ts';
import { Product } from './filaments/schema.ts';

/** Every field of a command, in the order in which it is written, and what it is where nothing is said. */
type Usual = readonly Readonly<{ name: string; meant: unknown }>[];

const usualOf = ({ shape }: Readonly<{ shape: z.ZodRawShape }>): Usual =>
  Object.entries(shape)
    .map(([name, schema]) => ({
      name,
      meant: schema instanceof z.ZodDefault ? schema.def.defaultValue : undefined,
    }))
    .sort((one, other) => (one.name < other.name ? -1 : 1));

const USUAL = new Map(
  Object.entries(Commands).map(([type, { shape }]) => [
    type,
    usualOf({ shape: { ...shape, type: z.string() } }),
  ]),
);
const OF_PRODUCT = usualOf(Product);

function without(value: object, usual: Usual): Record<string, unknown> {
  const left: Record<string, unknown> = {};
  for (const { name, meant } of usual) {
    const said = field(value, name);
    if (said !== undefined && !same(said, meant)) left[name] = said;
  }
  return left;
}

/** The shortest input that is parsed into this command. Two commands mean the same if these are equal. */
export function lean(command: CommandInput): CommandInput {
  if (command.type !== 'batch') return leanOne(command);
  return { commands: command.commands.map(leanOne), type: 'batch' };
}

function leanOne(command: SingleInput): SingleInput {
  const usual = USUAL.get(command.type);
  if (usual === undefined) return command;
  const left = without(command, usual);
  if (command.type === 'spool.create' && 'product' in command.filament)
    left['filament'] = { product: without(command.filament.product, OF_PRODUCT) };
  return left as SingleInput;
}
