/** Finds why a converted spool's weight is only "about" right, as format 13 read a ledger. */

export type Share = Readonly<{ print: string; mg: number }>;
type Weighing = Readonly<{ position: number; at: number; includes: readonly Share[] }>;
type Row = Readonly<{
  kind: string;
  position: number;
  from: number;
  mg: number;
  isRunning?: boolean;
  isVoid?: boolean;
  doubt?: string;
}>;
export type Ledger = Readonly<{
  id: string;
  openingMg: number;
  openingDoubts: readonly string[];
  openingWeighing: Weighing | null;
  rows: readonly Row[];
}>;

/** In the order in which a spool lists them. */
const DOUBTS = ['unwatched', 'estimated', 'spool', 'reported', 'order', 'imported'];

/** The doubts that a row casts on the balance since the weighing at this position. */
function doubtsOfRow(row: Row, weighed: number): string[] {
  if (row.kind === 'use') return row.doubt ? [row.doubt] : [];
  const order = row.from < weighed ? ['order'] : [];
  if (row.kind === 'gap') return ['unwatched', ...order];
  if (row.kind !== 'run' || (!row.isRunning && row.position <= weighed)) return [];
  return row.doubt ? [row.doubt, ...order] : row.mg > 0 ? order : [];
}

export function doubtsOf({ rows, openingWeighing }: Ledger): string[] {
  const last = rows.findLastIndex(({ kind, isVoid }) => kind === 'weigh' && !isVoid);
  const weighed = (rows[last] ?? openingWeighing)?.position ?? -Infinity;
  const doubts = new Set(rows.slice(last + 1).flatMap((row) => doubtsOfRow(row, weighed)));
  return DOUBTS.filter((doubt) => doubts.has(doubt));
}
