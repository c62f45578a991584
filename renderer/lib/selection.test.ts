import { describe, expect, it } from 'vitest';
import { EMPTY_SELECTION, selectRange, toggleRow, withAll, withoutAll } from './selection.ts';

const order = ['A', 'B', 'C', 'D', 'E'];
const idsOf = ({ ids }: { ids: ReadonlySet<string> }) => [...ids].sort();

describe('a selection', () => {
  it('toggles a row', () => {
    const single = toggleRow(EMPTY_SELECTION, 'B');
    expect(idsOf(single)).toEqual(['B']);
    expect(idsOf(toggleRow(single, 'B'))).toEqual([]);
  });

  it('extends from the anchor in either direction', () => {
    expect(idsOf(selectRange(toggleRow(EMPTY_SELECTION, 'B'), 'D', order))).toEqual(['B', 'C', 'D']);
    expect(idsOf(selectRange(toggleRow(EMPTY_SELECTION, 'D'), 'B', order))).toEqual(['B', 'C', 'D']);
  });

  it('deselects a range if the anchor was deselected', () => {
    const all = withAll(EMPTY_SELECTION, order);
    expect(idsOf(selectRange(toggleRow(all, 'B'), 'D', order))).toEqual(['A', 'E']);
  });

  it('toggles one row if the anchor is missing or hidden', () => {
    expect(idsOf(selectRange(EMPTY_SELECTION, 'C', order))).toEqual(['C']);
    expect(idsOf(selectRange(toggleRow(EMPTY_SELECTION, 'Z'), 'C', order))).toEqual(['C', 'Z']);
  });

  it('selects and deselects all visible rows, keeping hidden ones', () => {
    const all = withAll(toggleRow(EMPTY_SELECTION, 'Z'), order);
    expect(idsOf(all)).toEqual([...order, 'Z']);
    expect(idsOf(withoutAll(all, order))).toEqual(['Z']);
  });
});
