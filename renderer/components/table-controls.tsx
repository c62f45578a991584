/** Sorting and row selection for tables. */
import { ArrowDown, ArrowUp, ChevronsUpDown } from 'lucide-react';
import { type KeyboardEvent, useEffect, useRef } from 'react';
import { type Selection, withAll, withoutAll } from '../lib/selection.ts';

type SortHeaderProps<C> = Readonly<{
  column: C;
  order: Readonly<{ column: C; descending: boolean }>;
  onSort: (column: C) => void;
  children: string;
}>;

export function SortHeader<C extends string>({ column, order, onSort, children }: SortHeaderProps<C>) {
  const sorted = order.column === column;
  const Arrow = !sorted ? ChevronsUpDown : order.descending ? ArrowDown : ArrowUp;
  return (
    <th
      role="columnheader"
      scope="col"
      className={`list-${column}`}
      aria-sort={sorted ? (order.descending ? 'descending' : 'ascending') : 'none'}
    >
      <button type="button" className="sort" onClick={() => onSort(column)}>
        {children}
        <Arrow aria-hidden size={13} />
      </button>
    </th>
  );
}

type SelectAllProps = Readonly<{
  label: string;
  shown: readonly string[];
  selected: ReadonlySet<string>;
  update: (change: (selection: Selection) => Selection) => void;
}>;

export function SelectAll({ label, shown, selected, update }: SelectAllProps) {
  const box = useRef<HTMLInputElement>(null);
  const every = shown.every((id) => selected.has(id));
  const some = !every && shown.some((id) => selected.has(id));
  useEffect(() => {
    if (box.current) box.current.indeterminate = some;
  }, [some]);
  return (
    <input
      ref={box}
      type="checkbox"
      aria-label={label}
      title={label}
      checked={every}
      onChange={() => update((selection) => (every ? withoutAll : withAll)(selection, shown))}
    />
  );
}

/** `range` is true if Shift was held. */
type SelectRowProps = Readonly<{ label: string; checked: boolean; onToggle: (range: boolean) => void }>;

export function SelectRow({ label, checked, onToggle }: SelectRowProps) {
  return (
    <input
      type="checkbox"
      aria-label={label}
      checked={checked}
      onChange={({ nativeEvent }) => onToggle(nativeEvent instanceof MouseEvent && nativeEvent.shiftKey)}
    />
  );
}

/** Arrow keys move between checkboxes; Shift extends the selection. */
export function handleArrowKeys(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  const box = event.target;
  if (!(box instanceof HTMLInputElement) || box.type !== 'checkbox') return;
  const row = box.closest('tr');
  const next = event.key === 'ArrowDown' ? row?.nextElementSibling : row?.previousElementSibling;
  const other = next?.querySelector<HTMLInputElement>('input[type="checkbox"]');
  event.preventDefault();
  if (!other) return;
  other.focus();
  other.closest('tr')?.scrollIntoView({ block: 'nearest' });
  if (event.shiftKey && other.checked !== box.checked) other.click();
}
