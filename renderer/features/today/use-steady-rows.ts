/** Keeps rows from moving under the pointer, so that a click or tap cannot land on the wrong printer. */
import { type PointerEvent, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import type { AttentionItem } from '#shared/attention/item.ts';
import { buriesTrouble, type Row, rowsOf, updateInPlace } from './steady-rows.ts';

/** How long rows stay in place after the pointer last moved, and how long trouble may wait for its place. */
const HOLD_MS = 8_000;
/** A person needs about this long to notice that a row has moved. */
const SETTLE_MS = 700;

type Place = Readonly<{ top: number; job: string; timer?: ReturnType<typeof setTimeout> }>;
type Held = Readonly<{ items: readonly AttentionItem[]; rows: readonly Row[] }>;

/** Returns the rows to show, and the props of their list. Rows stay in place while someone points at the list. */
export function useSteadyRows(items: readonly AttentionItem[]) {
  const [held, setHeld] = useState<Held | null>(null);
  if (held !== null && held.items !== items) setHeld({ items, rows: updateInPlace(held.rows, items) });
  const rows = held?.rows ?? rowsOf(items);

  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const hold = () => {
    if (held === null) setHeld({ items, rows });
    else if (buriesTrouble(rows)) return;
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setHeld(null), HOLD_MS);
  };
  const listProps = {
    ref: useMoveGuard(),
    onPointerDown: hold,
    onPointerMove: hold,
    // A finger leaves after every tap.
    onPointerLeave: ({ pointerType }: PointerEvent) => {
      if (pointerType === 'mouse') setHeld(null);
    },
  };
  return [rows, listProps] as const;
}

/** Marks the rows that have just appeared, moved or been given another job to start, so that they ignore the pointer for a moment. */
function useMoveGuard() {
  const list = useRef<HTMLOListElement>(null);
  const places = useRef<ReadonlyMap<Element, Place>>(null);
  const measure = useEffectEvent(() => {
    const before = places.current;
    // All are measured before any is marked, which would need a new layout.
    const tops = [...(list.current?.children ?? [])].map(
      (row) => [row, Math.round(row.getBoundingClientRect().top + scrollY)] as const,
    );
    places.current = new Map(
      tops.map(([row, top]) => {
        const old = before?.get(row);
        const job = row.querySelector('[data-job]')?.getAttribute('data-job') ?? '';
        const isSame = old && Math.abs(old.top - top) <= 2 && old.job === job;
        if (before === null || isSame) return [row, { ...old, top, job }];
        clearTimeout(old?.timer);
        row.setAttribute('data-moved', '');
        return [row, { top, job, timer: setTimeout(() => row.removeAttribute('data-moved'), SETTLE_MS) }];
      }),
    );
  });
  useLayoutEffect(() => measure());
  useEffect(() => {
    // A banner above the list moves it too.
    const observer = new ResizeObserver(() => measure());
    const main = list.current?.closest('main');
    for (const element of [document.body, main]) if (element) observer.observe(element);
    // A button follows the plan without the list being rendered.
    const buttons = new MutationObserver(() => measure());
    if (list.current) buttons.observe(list.current, { subtree: true, attributeFilter: ['data-job'] });
    return () => [observer, buttons].forEach((watcher) => watcher.disconnect());
  }, []);
  return list;
}
