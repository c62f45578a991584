/** A submitter may change only a part that nobody else relies on. */
import { actorCan } from '../access/actor.ts';
import { OWNER, principalId } from '../access/permissions.ts';
import { refuse } from '../handler.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { isChanged } from './plates.ts';
import type { Part } from './schema.ts';

/**
 * Whether a part is in stock, or a product or someone else's order or open job uses it.
 * @param submitter null for a watched folder, whose jobs have no submitter and which has no orders
 */
export function isShared(draft: Pick<Draft, 'find'>, { id, stock }: Part, submitter: Id | null): boolean {
  const key = byPart(id);
  return (
    stock.length > 0 ||
    draft.find('products', key).length > 0 ||
    draft.find('orders', key).some((order) => submitter === null || order.submittedBy !== submitter) ||
    draft.find('jobs', key).some((job) => job.completedAt === null && job.submittedBy !== submitter)
  );
}

/** Call after a handler, whichever it is. Returns a refusal if a submitter has changed a shared part, otherwise null. */
export function guardParts(draft: Draft, meta: Meta): CommandResult | null {
  for (const { table, id, before } of draft.touched()) {
    if (table !== 'parts' || before === undefined || !isChanged(before, draft.get(table, id))) continue;
    const submitter = principalId(meta.actor.principal ?? OWNER);
    if (!actorCan(draft, meta, 'jobs.manage') && isShared(draft, before, submitter))
      return refuse({ code: 'partShared', params: { name: before.name } });
  }
  return null;
}
