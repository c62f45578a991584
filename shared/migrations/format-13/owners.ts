/** Gives submitters the files that they were the first to send, and the parts made of those. The rest stay the shop's. */
import type { Choice, Part } from '../library/plates.ts';
import type { Fields, OldShop } from '../old-shop.ts';

type Activity = Readonly<{
  at: number;
  principal?: Readonly<{ id?: string }> | null;
  changes: readonly Readonly<{ table: string; id: string; before: Fields | null; after: Fields | null }>[];
}>;
type Sender = Readonly<{ id: string; name: unknown; at: number }>;

/** By file. Only the activity log knows, and there only the upload that created the record. */
function findSenders(shop: OldShop): Map<unknown, Sender> {
  const people = [...shop.rows('users'), ...shop.rows('tokens')];
  const submitters = people.filter(({ role, scope }) => (role ?? scope) === 'submitter').map(({ id }) => id);
  const senders = new Map<unknown, Sender>();
  if (submitters.length === 0) return senders;
  for (const activity of shop.archived('activity', /"action":"file\.add"/)) {
    const { principal, changes, at } = activity as Activity;
    const sender = principal?.id !== undefined && submitters.includes(principal.id) ? principal.id : null;
    for (const { table, id, before, after } of changes) {
      if (table !== 'files' || before !== null) continue;
      // A deleted file may have been added again by someone else.
      if (sender === null) senders.delete(id);
      else senders.set(id, { id: sender, name: after?.['name'], at });
    }
  }
  return senders;
}

export function migrateOwners(shop: OldShop): void {
  const senders = findSenders(shop);
  if (senders.size === 0) return;
  const sold = shop.rows('products').flatMap(({ parts }) => (parts as Choice[]).map(({ part }) => part));
  shop.change('files', (file) => {
    const sender = senders.get(file['id']);
    return sender ? { ...file, senders: [{ ...sender, name: sender.name ?? file['name'] }] } : file;
  });
  shop.change('parts', (part) => {
    const { id, model, plates, stock } = part as Part & Readonly<{ stock: readonly unknown[] }>;
    // Whoever sliced a model, the part is its sender's.
    const [sender, ...others] = (model ? [model] : plates).map(({ fileId }) => senders.get(fileId)?.id);
    const isTheirs =
      sender && others.every((other) => other === sender) && stock.length === 0 && !sold.includes(id);
    return isTheirs ? { ...part, submittedBy: sender } : part;
  });
}
