/** Strips default values from commands before they are sent and stored. */
import { z } from 'zod';
import { field, same } from './activity.ts';
import { type CommandInput, Commands, type SingleInput } from './commands.ts';
import { Product } from './filaments/schema.ts';

/** A command's fields in canonical order, with their defaults. */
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

/** Returns the shortest input that parses to the same command. Equivalent commands give equal results. */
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
