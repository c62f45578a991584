/** Builds the edit command that makes a record match its row. */
import { issueSaid, type Said, said } from '../../contract/file-flaws.ts';
import type { z } from 'zod';
import { same } from '../../domain/activity.ts';
import { Commands, type CommandType } from '../../domain/commands.ts';
import type { Ask, Fields, Flaw } from './sheet.ts';

/** Describes a zod issue, reporting an undefined value as missing. */
export const issueWords = (issue: z.core.$ZodIssue, value: unknown): Said =>
  value === undefined ? said('missing') : issueSaid(issue);

/**
 * Returns an edit if the row differs from the record, or else its validation issues. Only changed fields are
 * validated, since old records may exceed today's input limits.
 * @param type an edit command whose fields have the same names as the record's
 */
export function edited(
  type: CommandType,
  given: Fields,
  record: Readonly<{ id: string }>,
): Readonly<{ asks: readonly Ask[]; flaws: readonly Flaw[] }> {
  const { id, ...now }: Fields & Readonly<{ id: string }> = record;
  const { shape } = Commands[type];
  const differs = ([name, value]: readonly [string, unknown]) =>
    name !== 'id' && value !== undefined && Object.hasOwn(shape, name) && !same(value, now[name]);
  const news = Object.entries(given).filter(differs);
  if (news.length === 0) return { asks: [], flaws: [] };
  const parsed = Commands[type].safeParse({ id, ...Object.fromEntries(news) });
  if (!parsed.success) {
    const flaws = parsed.error.issues.map((issue) => ({
      field: String(issue.path[0] ?? ''),
      ...issueSaid(issue),
    }));
    return { asks: [], flaws };
  }
  // Normalisation may have removed a difference, such as `pla` versus `PLA`.
  const left = Object.entries(parsed.data).filter(differs);
  return { asks: left.length === 0 ? [] : [{ ...Object.fromEntries(left), type, id }], flaws: [] };
}
