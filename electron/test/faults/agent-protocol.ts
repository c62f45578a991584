/** Agent output: one JSON operation per line, timed on the monotonic clock that all processes share. */
import type { Operation } from '../support/linearizability/history.ts';
import type { RegisterInput, RegisterOutput } from '../support/linearizability/model.ts';

/** Each register is a printer, whose model holds the value. */
export const REGISTERS = ['R-1', 'R-2', 'R-3', 'R-4'] as const;

/** `returned` is null if the outcome is unknown, because JSON cannot represent Infinity. */
export type OperationLine = Omit<Operation<RegisterInput, RegisterOutput>, 'returned'> &
  Readonly<{ returned: number | null }>;

export function parseOperation(line: string): Operation<RegisterInput, RegisterOutput> {
  const { returned, ...rest } = JSON.parse(line) as OperationLine;
  return { ...rest, returned: returned ?? Infinity };
}
