import { fileMessage } from '../../contract/file-issues.ts';
import { implausibleWeight } from '../../domain/spools/plausible-weights.ts';
import type { RowIssue } from './sheet.ts';

/** The question to ask before a spool gets these weights, if they are implausible. */
export function weightQuestion(totalMg: number, remainingMg = totalMg): RowIssue | undefined {
  const field = implausibleWeight({ totalMg, remainingMg });
  if (field === null) return undefined;
  const total = totalMg / 1_000;
  const left = remainingMg / 1_000;
  return {
    field,
    ...(field === 'totalMg'
      ? fileMessage('implausibleTotal', { total })
      : fileMessage('implausibleRemaining', { total, left })),
  };
}
