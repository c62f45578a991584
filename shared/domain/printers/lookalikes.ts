/** Printers that cannot be told apart, and so may swap addresses unnoticed. */
import { z } from 'zod';
import { accept, ById, command, edit, notFound } from '../handler.ts';
import type { Printer } from '../model.ts';
import { isSameValue } from '../canonical.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, inIdOrder } from '../text.ts';
import { type Connection, MAX_LOOKALIKES } from './connection-schema.ts';
import { looksAlike } from './identity.ts';

/** Whether two printers cannot be told apart. One that has yet to answer is not compared. */
const isLookalike = (a: Connection | null, b: Connection | null): boolean =>
  a?.identified === true && b?.identified === true && a.kind === b.kind && looksAlike(a, b);

const lookalikesOf = ({ id, connection }: Printer, printers: readonly Printer[]): Printer[] =>
  printers.filter((other) => other.id !== id && isLookalike(connection, other.connection));

/**
 * Recomputes each printer's lookalikes. Call this when a connection's identity or marks have changed, or it
 * has been removed.
 */
export function updateLookalikes(draft: Draft, at: number): void {
  const printers = [...draft.all('printers')].sort(inIdOrder);
  for (const printer of printers) {
    const { id, connection } = printer;
    if (connection === null) continue;
    const lookalikes = lookalikesOf(printer, printers)
      .slice(0, MAX_LOOKALIKES)
      .map((other) => other.id);
    if (isSameValue(lookalikes, connection.lookalikes)) continue;
    const recognisedAt = connection.lookalikes.length === 0 ? at : connection.recognisedAt;
    edit(draft, 'printers', id, { connection: { ...connection, lookalikes, recognisedAt } });
  }
}

function withLookalikes(draft: Draft, printer: Printer): Printer[] {
  return [printer, ...lookalikesOf(printer, [...draft.all('printers')])].sort(inIdOrder);
}

/**
 * Puts the printers' identity in doubt, or ends that doubt.
 * @param recognisedAt when a person recognised the printers, in epoch ms. Null puts their identity in doubt.
 */
function setDoubt(draft: Draft, printers: readonly Printer[], recognisedAt: number | null): void {
  const fields = recognisedAt === null ? { identityInDoubt: true } : { identityInDoubt: false, recognisedAt };
  for (const { id, connection } of printers)
    if (connection !== null && connection.identityInDoubt !== fields.identityInDoubt)
      edit(draft, 'printers', id, { connection: { ...connection, ...fields } });
}

/**
 * Call this when a printer has restarted or gone unobserved. It and its lookalikes may have swapped addresses
 * meanwhile.
 */
export function doubtIdentity(draft: Draft, id: Id): void {
  const printer = draft.get('printers', id);
  if (printer?.connection?.lookalikes.length) setDoubt(draft, withLookalikes(draft, printer), null);
}

/**
 * Confirms a printer's identity. Clearing the plate does not: after an address swap, a person may be looking at one
 * machine while its card on the screen shows another.
 */
export const confirmIdentity = command(
  {
    permission: 'prints.control',
    summary:
      'Confirm that the right printer answers at this address, when it cannot be told apart from another.',
  },
  ById.extend({
    all: z.boolean().optional().meta({ description: "Also confirms the printer's `lookalikes`." }),
  }),
  (draft, { id, all }, { at }) => {
    const printer = draft.get('printers', id);
    if (printer === undefined) return notFound('printers', id);
    setDoubt(draft, all ? withLookalikes(draft, printer) : [printer], at);
    if (printer.connection?.identityInDoubt)
      draft.event = { action: 'printer.recognise', printer: id, note: printer.connection.url };
    return accept(id);
  },
);
