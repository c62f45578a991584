/** How a shop's records change when it is recovered or restored. Pure. */
import type { Change, Shop } from '#shared/domain/model.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { requiresSignIn } from '#shared/domain/access/permissions.ts';

/**
 * Turns printer control off, because the previous epoch may still be running somewhere, and drops what the records say
 * about its workstations.
 * @param members the IDs of the new epoch's members
 */
export function newEpochChanges(shop: Shop, members: ReadonlySet<string>): readonly Change[] {
  const settings = { ...settingsOf(shop), printerControl: false };
  const changes: Change[] = [{ table: 'settings', id: settings.id, entity: settings }];
  for (const table of ['files', 'archivedFiles', 'attachedFiles'] as const)
    for (const [id, file] of shop[table]) {
      const holders = file.holders.filter((holder) => members.has(holder));
      if (holders.length < file.holders.length)
        changes.push({ table, id, entity: { ...file, holders } } as Change);
    }
  for (const [id, printer] of shop.printers) {
    const { connection } = printer;
    if (connection?.owner)
      changes.push({
        table: 'printers',
        id,
        entity: { ...printer, connection: { ...connection, owner: null } },
      });
  }
  return changes;
}

/** A backup's people, tokens, channels and detector may have been removed since, so they wait for an admin's review. */
export function holdAccessChanges(shop: Shop): readonly Change[] {
  const hasChannels = [...shop.channels.values()].some(({ settings }) => settings.enabled);
  if (!requiresSignIn(shop) && shop.tokens.size === 0 && !hasChannels && shop.detectors.size === 0) return [];
  const settings = { ...settingsOf(shop), accessHeld: true };
  return [{ table: 'settings', id: settings.id, entity: settings }];
}
