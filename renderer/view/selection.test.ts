import { describe, expect, it } from 'vitest';
import { NOTHING, rangeTo, toggled, withAll, withoutAll } from './selection.ts';

const order = ['A', 'B', 'C', 'D', 'E'];
const idsOf = ({ ids }: { ids: ReadonlySet<string> }) => [...ids].sort();

describe('a selection', () => {
  it("toggles a row", () => {
    const one = toggled(NOTHING, 'B');
    expect(idsOf(one)).toEqual(['B']);
    expect(idsOf(toggled(one, 'B'))).toEqual([]);
  });

  it("extends from the anchor in either direction", () => {
    expect(idsOf(rangeTo(toggled(NOTHING, 'B'), 'D', order))).toEqual(['B', 'C', 'D']);
    expect(idsOf(rangeTo(toggled(NOTHING, 'D'), 'B', order))).toEqual(['B', 'C', 'D']);
  });

  it("deselects a range if the anchor was deselected", () => {
    const all = withAll(NOTHING, order);
    expect(idsOf(rangeTo(toggled(all, 'B'), 'D', order))).toEqual(['A', 'E']);
  });

  it("toggles one row if the anchor is missing or hidden", () => {
    expect(idsOf(rangeTo(NOTHING, 'C', order))).toEqual(['C']);
    expect(idsOf(rangeTo(toggled(NOTHING, 'Z'), 'C', order))).toEqual(['C', 'Z']);
  });

  it("selects and deselects all visible rows, keeping hidden ones", () => {
    const all = withAll(toggled(NOTHING, 'Z'), order);
    expect(idsOf(all)).toEqual([...order, 'Z']);
    expect(idsOf(withoutAll(all, order))).toEqual(['Z']);
  });
});
