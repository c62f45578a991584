/** Builds the edit command that makes a record match its row. */
import { zodIssueMessage, type FileMessage, fileMessage } from '../../contract/file-issues.ts';
import type { z } from 'zod';
import { isSameValue } from '../../domain/canonical.ts';
import { Commands, type CommandType } from '../../domain/commands.ts';
import type { UnvalidatedCommand, Fields, RowIssue } from './sheet.ts';

/** Describes a zod issue, reporting an undefined value as missing. */
export const describeIssue = (issue: z.core.$ZodIssue, value: unknown): FileMessage =>
  value === undefined ? fileMessage('missing') : zodIssueMessage(issue);

/**
 * Returns an edit if the row differs from the record, or else its validation issues. Only changed fields are
 * validated, since old records may exceed today's input limits.
 * @param type an edit command whose fields have the same names as the record's
 */
export function planEdit(
  type: CommandType,
  given: Fields,
  record: Readonly<{ id: string }>,
): Readonly<{ commands: readonly UnvalidatedCommand[]; issues: readonly RowIssue[] }> {
  const { id, ...current }: Fields & Readonly<{ id: string }> = record;
  const { shape } = Commands[type];
  const differs = ([name, value]: readonly [string, unknown]) =>
    name !== 'id' && value !== undefined && Object.hasOwn(shape, name) && !isSameValue(value, current[name]);
  const changed = Object.entries(given).filter(differs);
  if (changed.length === 0) return { commands: [], issues: [] };
  const parsed = Commands[type].safeParse({ id, ...Object.fromEntries(changed) });
  if (!parsed.success) {
    const issues = parsed.error.issues.map((issue) => ({
      field: String(issue.path[0] ?? ''),
      ...zodIssueMessage(issue),
    }));
    return { commands: [], issues };
  }
  // Normalisation may have removed a difference, such as `pla` versus `PLA`.
  const remaining = Object.entries(parsed.data).filter(differs);
  return {
    commands: remaining.length === 0 ? [] : [{ ...Object.fromEntries(remaining), type, id }],
    issues: [],
  };
}
