/** Keeps additions out of the log until every workstation of the shop knows them. See `additions.ts`. */
import { omitNewerThan, versionUsed } from './additions.ts';
import { ALL_COMMANDS, type CommandInput, type InternalCommand, type SingleInput } from './commands.ts';

export type ShopCommand = CommandInput | InternalCommand;

/** The lowest rules version that has the command, and all the fields that a person has set in it. */
export function requiredVersion(command: ShopCommand): number {
  if (command.type === 'batch') return Math.max(...command.commands.map(requiredVersion));
  const { schema, since = 1 } = ALL_COMMANDS[command.type];
  return Math.max(since, versionUsed(schema, command));
}

/** Returns the command as a build of `version` would send it. Check `requiredVersion` first, or values are lost. */
export function forVersion(version: number, command: ShopCommand): ShopCommand {
  const convert = <C extends SingleInput | InternalCommand>(single: C) =>
    omitNewerThan(version, ALL_COMMANDS[single.type].schema, single);
  return command.type === 'batch'
    ? { ...command, commands: command.commands.map(convert) }
    : convert(command);
}
