import { describe, expect, it } from 'vitest';
import { History, type Write } from './history.ts';
import { type NodeLists, findViolations } from './violations.ts';

const written = (id: string, outcome: Write['outcome'], status: number | null): Write => ({
  id,
  list: 'printers',
  body: { id, company: 'Prusa', model: 'XL' },
  expected: 201,
  outcome,
  status,
  attempts: 1,
});
const row = (id: string, company = 'Prusa') => ({ id, company, model: 'XL', status: 'Available' });
const nodeLists = (node: string, ...printers: unknown[]): NodeLists => ({
  node,
  lists: { printers, filaments: [], jobs: [] },
});

function historyOf(...writes: Write[]): History {
  const history = new History();
  for (const write of writes) history.recordWrite(write);
  return history;
}

describe('findViolations', () => {
  it('accepts a state with all acknowledged writes and no rejected ones', () => {
    const history = historyOf(
      written('a', 'acknowledged', 201),
      written('b', 'notApplied', 503),
      written('c', 'unknown', 504),
    );
    expect(findViolations(history, [nodeLists('1', row('a')), nodeLists('2', row('a'))], [])).toEqual([]);
    expect(findViolations(history, [nodeLists('1', row('a'), row('c'))], [])).toEqual([]);
  });

  it.each([
    ['a lost write', [nodeLists('1')]],
    ['a duplicate write', [nodeLists('1', row('a'), row('a'))]],
    ['a wrong field value', [nodeLists('1', row('a', 'Anycubic'))]],
    ['a record that was never written', [nodeLists('1', row('a'), row('z'))]],
    ['nodes that differ', [nodeLists('1', row('a')), nodeLists('2')]],
    ['no node at all', []],
  ])('finds %s', (_, shown) => {
    expect(findViolations(historyOf(written('a', 'acknowledged', 201)), shown, [])).not.toEqual([]);
  });

  it.each(['refused', 'notApplied'] as const)('finds a %s write that was applied', (outcome) => {
    const history = historyOf({ ...written('a', outcome, 400), expected: 400 });
    expect(findViolations(history, [nodeLists('1')], [])).toEqual([]);
    expect(findViolations(history, [nodeLists('1', row('a'))], [])).toHaveLength(1);
  });

  it('finds a valid write that was refused, such as a retry mistaken for a duplicate', () => {
    expect(findViolations(historyOf(written('a', 'refused', 400)), [nodeLists('1')], [])).toHaveLength(1);
  });

  it('allows only 503 and 504, and only during an injected fault', () => {
    const failing = (status: number) => {
      const history = historyOf();
      history.recordServerError({ status, startedAt: 100, endedAt: 200, description: 'x' });
      return history;
    };
    const faultWindows = [{ from: 150, to: 300 }];
    expect(findViolations(failing(503), [nodeLists('1')], faultWindows)).toEqual([]);
    expect(findViolations(failing(500), [nodeLists('1')], faultWindows)).toHaveLength(1);
    expect(findViolations(failing(503), [nodeLists('1')], [{ from: 201, to: 300 }])).toHaveLength(1);
  });
});

describe('a read', () => {
  it('must include writes acknowledged before it started', () => {
    const history = historyOf(written('a', 'acknowledged', 201));
    const known = history.beginRead('printers');
    history.recordWrite(written('b', 'acknowledged', 201));
    history.endRead('printers', known, ['a'], '1');
    expect(history.readViolations).toEqual([]);
    history.endRead('printers', known, [], '1');
    expect(history.readViolations).toHaveLength(1);
  });

  it('must include records returned by an earlier read', () => {
    const history = historyOf();
    history.endRead('printers', history.beginRead('printers'), ['a'], '1');
    history.endRead('printers', history.beginRead('printers'), [], '2');
    expect(history.readViolations).toHaveLength(1);
  });

  it('must not contain duplicates', () => {
    const history = historyOf();
    history.endRead('printers', 0, ['a', 'a'], '1');
    expect(history.readViolations).toHaveLength(1);
  });
});
