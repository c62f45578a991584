/** Checks a load test's history against the workstations' final state. Pure. */
import { type History, LISTS, type ListName, type Write } from './history.ts';

/** One workstation's lists, read linearizably after the load. */
export type NodeLists = Readonly<{ node: string; lists: Readonly<Record<ListName, readonly unknown[]>> }>;

/** The period of an injected fault (`performance.now()`), during which 503 and 504 are allowed. */
export type FaultWindow = Readonly<{ from: number; to: number }>;

type Row = Readonly<Record<string, unknown>>;

/** Returns a description of each violation. */
export function findViolations(
  history: History,
  nodes: readonly NodeLists[],
  faultWindows: readonly FaultWindow[],
): string[] {
  return [
    ...history.readViolations,
    ...differences(nodes),
    ...nodes
      .slice(0, 1)
      .flatMap(({ lists }) => LISTS.flatMap((list) => wrongRows(history, list, lists[list]))),
    ...history.writes.flatMap(wrongStatus),
    ...unexpectedErrors(history, faultWindows),
  ];
}

function differences(nodes: readonly NodeLists[]): string[] {
  const [first, ...others] = nodes;
  if (first === undefined) return ['no workstation was queried'];
  return others.flatMap(({ node, lists }) =>
    LISTS.filter((list) => JSON.stringify(lists[list]) !== JSON.stringify(first.lists[list])).map(
      (list) => `${node} and ${first.node} show different ${list}`,
    ),
  );
}

function wrongRows(history: History, list: ListName, rows: readonly unknown[]): string[] {
  const wrong: string[] = [];
  const byId = new Map<string, Row>();
  for (const row of rows as readonly Row[]) {
    const id = String(row.id);
    if (byId.has(id)) wrong.push(`${id} appears twice in ${list}`);
    byId.set(id, row);
  }
  for (const write of history.writes) {
    if (write.list !== list) continue;
    const row = byId.get(write.id);
    byId.delete(write.id);
    const description = `${write.outcome} ${write.id}`;
    if (write.outcome === 'acknowledged' && row === undefined)
      wrong.push(`${description} is missing from ${list}`);
    if ((write.outcome === 'refused' || write.outcome === 'notApplied') && row !== undefined) {
      wrong.push(`${description} (status ${String(write.status)}) appears in ${list}`);
    }
    if (row !== undefined && !isSame(write, row)) {
      wrong.push(`${description} is shown as ${JSON.stringify(row)}, not as ${JSON.stringify(write.body)}`);
    }
  }
  for (const id of byId.keys()) wrong.push(`${id} appears in ${list}, but was never written`);
  return wrong;
}

/** `/api/v1` names these two fields differently in requests and responses. */
const RESPONSE_FIELD_NAMES: Readonly<Record<string, string>> = {
  total_weight_in_grams: 'total_weight',
  remaining_weight_in_grams: 'remaining_weight',
};

function isSame({ body }: Write, row: Row): boolean {
  return Object.entries(body).every(([name, value]) => row[RESPONSE_FIELD_NAMES[name] ?? name] === value);
}

function wrongStatus({ id, outcome, status, expected }: Write): string[] {
  const isExpected = status === expected || (outcome !== 'acknowledged' && outcome !== 'refused');
  return isExpected ? [] : [`${id} returned ${String(status)} instead of ${expected}`];
}

function unexpectedErrors(history: History, faultWindows: readonly FaultWindow[]): string[] {
  return history.serverErrors.flatMap(({ status, startedAt, endedAt, description }) => {
    const isDuringFault = faultWindows.some(({ from, to }) => startedAt <= to && endedAt >= from);
    if ((status === 503 || status === 504) && isDuringFault) return [];
    return [`${description} with ${status} from ${Math.round(startedAt)} to ${Math.round(endedAt)} ms`];
  });
}
