/** Checks a command against the permission that it declares. */
import { ALL_COMMANDS } from './commands.ts';
import { type AccessTables, can, type Permission, type Principal, scopeOf } from './access/permissions.ts';

type AnyCommandType = keyof typeof ALL_COMMANDS;

/** What the routes of `/api/v1` send. A new command is denied to them, whatever its permission. */
const V1_COMMANDS: ReadonlySet<AnyCommandType> = new Set([
  'printer.create',
  'spool.create',
  'job.create',
  'job.start',
  'job.finish',
  'job.cancel',
] as const);

/** An integration's token is confined to what its API sends, although its permissions cover more. */
function isOutOfScope(shop: AccessTables, principal: Principal, type: AnyCommandType): boolean {
  const scope = scopeOf(shop, principal);
  if (scope === 'slicer') return type !== 'file.add' && type !== 'job.create';
  return scope === 'spoolman' && !type.startsWith('spoolman.');
}

/**
 * Returns the permission that `principal` lacks for a type of command, or null. The command's handler may require more,
 * depending on the record: for example, `jobs.manage` for someone else's job.
 */
export function missingPermission(
  shop: AccessTables,
  principal: Principal,
  type: AnyCommandType,
): Permission | null {
  const { permission } = ALL_COMMANDS[type];
  // Only workstations send these, and they do so without a principal.
  if (permission === null) return 'workstations.manage';
  if (isOutOfScope(shop, principal, type)) return permission;
  const needed = principal.kind === 'v1' && V1_COMMANDS.has(type) ? 'shop.view' : permission;
  return can(shop, principal, needed) ? null : permission;
}
