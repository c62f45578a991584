/** Renames a value on every spool that has it. Each command answers with the `ids` of those spools. */
import { z } from 'zod';
import { command, edit } from '../handler.ts';
import type { Spool } from '../model.ts';
import type { CommandResult } from '../results.ts';
import { spoolFields } from '../spools/schema.ts';
import type { Draft } from '../state/draft.ts';
import { inIdOrder } from '../text.ts';
import { parseValue, withExtra } from './extra-fields.ts';
import { FieldKey, FieldValue } from './schema.ts';

const Location = spoolFields.location.schema.unwrap().min(1);

/** Renames a location. It unloads nothing, so a spool that is located at its printer stays there. */
export const renameLocation = command(
  { permission: 'filament.manage' },
  z.object({ from: Location, to: Location }),
  (draft, { from, to }) =>
    editEach(draft, ({ printer, location, spoolman }) => {
      if (printer === null) return location === from ? { location: to } : null;
      const isLabelled = spoolman.location?.printer === printer && spoolman.location.name === from;
      return isLabelled ? { spoolman: { ...spoolman, location: { printer, name: to } } } : null;
    }),
);

/** Renames a value of an extra field. `from` and `to` are JSON strings. */
export const renameValue = command(
  { permission: 'filament.manage' },
  z.object({ key: FieldKey, from: FieldValue, to: FieldValue }),
  (draft, { key, from, to }) =>
    editEach(draft, ({ spoolman }) =>
      spoolman.extra.some((field) => field.key === key && parseValue(field.value) === parseValue(from))
        ? {
            spoolman: { ...spoolman, extra: withExtra(draft, 'spool', spoolman.extra, [{ key, value: to }]) },
          }
        : null,
    ),
);

function editEach(draft: Draft, changesFor: (spool: Spool) => Partial<Spool> | null): CommandResult {
  const edits = [...draft.all('spools')]
    .flatMap((spool) => {
      const changes = spool.spoolman.deleted ? null : changesFor(spool);
      return changes === null ? [] : { id: spool.id, changes };
    })
    .sort(inIdOrder);
  for (const { id, changes } of edits) edit(draft, 'spools', id, changes);
  return { ok: true, id: edits[0]?.id ?? '', ids: edits.map(({ id }) => id) };
}
