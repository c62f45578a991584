/** A list or table body that scrolls with the page and mounts only the rows near the viewport. */
import { defaultRangeExtractor, type Range, useWindowVirtualizer } from '@tanstack/react-virtual';
import {
  Fragment,
  type HTMLAttributes,
  type ReactNode,
  type SyntheticEvent,
  useCallback,
  useLayoutEffect,
  useMemo,
  useState,
} from 'react';
import { distinct } from '#shared/lib/arrays.ts';

/** Lists up to this length are mounted in full, so that find-in-page sees every row. */
const SHORT_LIST = 40;
/** Rows mounted beyond each edge of the viewport. */
const OVERSCAN = 4;

/** A row's position in the full list. Spread it on the `tr` or `li`: measuring and screen readers need it. */
export type RowPosition = Readonly<{
  'data-index'?: number;
  'aria-rowindex'?: number;
  'aria-posinset'?: number;
  'aria-setsize'?: number;
}>;

type Rows<T> = Readonly<{
  items: readonly T[];
  /** Should be a stable function: a new one recomputes every row's offset. */
  getKey: (item: T) => string;
  /** Estimated height in pixels of a row that has not been measured yet. */
  rowHeight: number;
  /** Replaces `SHORT_LIST` if each row is costly. */
  shortList?: number;
}>;

type VirtualListProps<T> = Rows<T> &
  Pick<HTMLAttributes<HTMLElement>, 'className' | 'onKeyDown'> &
  Readonly<{
    /** A `tbody` is assumed to follow one header row. */
    as: 'tbody' | 'ul';
    children: (item: T, position: RowPosition) => ReactNode;
  }>;

/** The `getKey` for records. */
export const idOf = ({ id }: Readonly<{ id: string }>) => id;

/** Rows stay in normal flow, with spacers in place of the unmounted ones, so table and grid styles apply as usual. */
export function VirtualList<T>({ as: Tag, className, onKeyDown, children, ...rows }: VirtualListProps<T>) {
  const { items, getKey } = rows;
  const [list, setList] = useState<HTMLElement | null>(null);
  // Not cleared on blur: a menu or dialog opened from the row returns the focus to it.
  const [activeKey, setActiveKey] = useState<string | null>(null);
  const mounted = useMountedRows(list, rows, activeKey);
  const activate = ({ target }: SyntheticEvent) => {
    const row = target instanceof Element ? target.closest<HTMLElement>('[data-index]') : null;
    const item = row === null ? undefined : items[Number(row.dataset.index)];
    if (item !== undefined) setActiveKey(getKey(item));
  };
  const isTable = Tag === 'tbody';
  const Spacer = isTable ? 'tr' : 'li';
  return (
    <Tag
      ref={setList}
      role={isTable ? 'rowgroup' : undefined}
      className={className}
      onKeyDown={onKeyDown}
      onFocus={activate}
      onPointerDownCapture={activate}
    >
      {mounted.map(({ index, spaceBefore }) => {
        const item = items[index];
        if (item === undefined) return null;
        const position = isTable
          ? { 'aria-rowindex': index + 2 }
          : { 'aria-posinset': index + 1, 'aria-setsize': items.length };
        return (
          <Fragment key={getKey(item)}>
            {spaceBefore > 0 && (
              <Spacer aria-hidden style={{ height: spaceBefore, overflowAnchor: 'none' }} />
            )}
            {children(item, { 'data-index': index, ...position })}
          </Fragment>
        );
      })}
    </Tag>
  );
}

/** The rows to mount, each with the height in pixels of the unmounted rows just before it. */
function useMountedRows<T>(
  list: HTMLElement | null,
  { items, getKey, rowHeight, shortList = SHORT_LIST }: Rows<T>,
  activeKey: string | null,
): readonly Readonly<{ index: number; spaceBefore: number }>[] {
  const enabled = items.length > shortList;
  const keys = useMemo(() => items.map(getKey), [items, getKey]);
  const active = activeKey === null ? -1 : keys.indexOf(activeKey);
  const { top, gap } = useListLayout(enabled ? list : null);
  // oxlint-disable-next-line react/incompatible-library -- Nothing memoises what the virtualizer returns.
  const virtualizer = useWindowVirtualizer<HTMLElement>({
    enabled,
    count: keys.length,
    getItemKey: useCallback((index: number) => keys[index] ?? index, [keys]),
    rangeExtractor: useCallback((range: Range) => withPinnedRows(range, active), [active]),
    estimateSize: () => rowHeight,
    measureElement: heightWithHeading,
    // Without a size the first render has no rows, and a list that just became long would lose the focus.
    initialRect: { width: innerWidth, height: innerHeight },
    overscan: OVERSCAN,
    scrollMargin: top,
    gap,
  });
  useLayoutEffect(() => {
    // The browser's scroll anchoring already compensates for rows that differ from the estimate.
    Object.assign(virtualizer, { shouldAdjustScrollPositionOnItemSizeChange: () => false });
  }, [virtualizer]);
  useLayoutEffect(() => {
    if (!enabled || list === null) return;
    for (const row of list.querySelectorAll<HTMLElement>(':scope > [data-index]'))
      virtualizer.measureElement(row);
  });
  if (!enabled) return keys.map((_, index) => ({ index, spaceBefore: 0 }));
  return virtualizer.getVirtualItems().map(({ index, start }, at, all) => {
    const previous = all[at - 1];
    const isAdjacent = previous === undefined || previous.index === index - 1;
    return { index, spaceBefore: isAdjacent ? 0 : start - previous.end - 2 * gap };
  });
}

/** A sibling with `data-heading` is unmounted with the row below it, so the spacer must make up for both. */
function heightWithHeading(row: HTMLElement): number {
  const above = row.previousElementSibling;
  return (
    row.offsetHeight + (above instanceof HTMLElement && 'heading' in above.dataset ? above.offsetHeight : 0)
  );
}

/**
 * Adds the rows that the keyboard needs wherever the page is scrolled: the first and last, where Tab enters the list, and
 * the focused or dragged row with its neighbours.
 */
function withPinnedRows(range: Range, active: number): number[] {
  const pinned = [0, active - 1, active, active + 1, range.count - 1];
  return distinct([...defaultRangeExtractor(range), ...pinned])
    .filter((index) => index >= 0 && index < range.count)
    .sort((a, b) => a - b);
}

/** The list's distance from the top of the page and the CSS gap between its rows, in pixels. */
function useListLayout(list: HTMLElement | null): Readonly<{ top: number; gap: number }> {
  const [top, setTop] = useState(0);
  const [gap, setGap] = useState(0);
  useLayoutEffect(() => {
    if (list === null) return;
    const measure = () => {
      setTop(Math.round(list.getBoundingClientRect().top + scrollY));
      setGap(parseFloat(getComputedStyle(list).rowGap) || 0);
    };
    // Content above the list moves it without rendering it, but changes the height of the page.
    const observer = new ResizeObserver(measure);
    observer.observe(document.body);
    observer.observe(list);
    return () => observer.disconnect();
  }, [list]);
  return { top, gap };
}
