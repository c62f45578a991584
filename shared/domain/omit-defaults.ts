/** Strips default values from commands before they are sent and stored. */
import { z } from 'zod';
import { getField } from './activity/activity.ts';
import { isSameValue } from './canonical.ts';
import { type CommandInput, Commands, type InternalCommand, type SingleInput } from './commands.ts';
import { Product } from './filaments/schema.ts';

type ShopCommand = CommandInput | InternalCommand;

/** A command's fields in canonical order, with their defaults. */
type Defaults = readonly Readonly<{ name: string; defaultValue: unknown }>[];

const defaultsOf = ({ shape }: Readonly<{ shape: z.ZodRawShape }>): Defaults =>
  Object.entries(shape)
    .map(([name, schema]) => ({
      name,
      defaultValue: schema instanceof z.ZodDefault ? schema.def.defaultValue : undefined,
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));

const COMMAND_DEFAULTS = new Map(
  Object.entries(Commands).map(([type, { shape }]) => [
    type,
    defaultsOf({ shape: { ...shape, type: z.string() } }),
  ]),
);
const PRODUCT_DEFAULTS = defaultsOf(Product);

function stripDefaults(value: object, defaults: Defaults): Record<string, unknown> {
  const result: Record<string, unknown> = {};
  for (const { name, defaultValue } of defaults) {
    const given = getField(value, name);
    if (given !== undefined && !isSameValue(given, defaultValue)) result[name] = given;
  }
  return result;
}

/** Returns the shortest input that parses to the same command. Equivalent commands give equal results. */
export function omitDefaults(command: CommandInput): CommandInput;
export function omitDefaults(command: ShopCommand): ShopCommand;
export function omitDefaults(command: ShopCommand): ShopCommand {
  if (command.type !== 'batch') return omitSingleDefaults(command);
  return { commands: command.commands.map(omitSingleDefaults), type: 'batch' };
}

function omitSingleDefaults<C extends SingleInput | InternalCommand>(given: C): C {
  const command: SingleInput | InternalCommand = given;
  const defaults = COMMAND_DEFAULTS.get(command.type);
  if (defaults === undefined) return given;
  const result = stripDefaults(command, defaults);
  if (command.type === 'spool.create' && 'product' in command.filament)
    result['filament'] = { product: stripDefaults(command.filament.product, PRODUCT_DEFAULTS) };
  return result as C;
}
