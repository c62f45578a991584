/** Sorting and row selection for tables. */
import { ArrowDown, ArrowUp, ChevronsUpDown, X } from 'lucide-react';
import { type ComponentProps, type KeyboardEvent, useEffect, useRef } from 'react';
import { type Selection, withAll, withoutAll } from '../lib/selection.ts';
import type { SortOrder } from '../lib/sorting.ts';
import { useTranslator } from '../store/preferences/language-store.ts';

type SortHeaderProps<C> = ComponentProps<'th'> &
  Readonly<{ column: C; order: SortOrder<C | null>; onSort: (column: C) => void }>;

export function SortHeader<C>({ column, order, onSort, children, ...attributes }: SortHeaderProps<C>) {
  const sorted = order.column === column;
  const Arrow = !sorted ? ChevronsUpDown : order.descending ? ArrowDown : ArrowUp;
  return (
    <th
      role="columnheader"
      scope="col"
      {...attributes}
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
    <label className="select-box" title={label}>
      <input
        ref={box}
        type="checkbox"
        aria-label={label}
        checked={every}
        onChange={() => update((selection) => (every ? withoutAll : withAll)(selection, shown))}
      />
    </label>
  );
}

/** `range` is true if Shift was held. */
type SelectRowProps = Readonly<{ label: string; checked: boolean; onToggle: (range: boolean) => void }>;

export function SelectRow({ label, checked, onToggle }: SelectRowProps) {
  return (
    <label className="select-box">
      <input
        type="checkbox"
        aria-label={label}
        checked={checked}
        onChange={({ nativeEvent }) => onToggle(nativeEvent instanceof MouseEvent && nativeEvent.shiftKey)}
      />
    </label>
  );
}

/** Arrow keys move between checkboxes; Shift extends the selection. */
export function handleArrowKeys(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  const box = event.target;
  if (!(box instanceof HTMLInputElement) || box.type !== 'checkbox') return;
  const boxes = [...event.currentTarget.querySelectorAll<HTMLInputElement>('input[type="checkbox"]')];
  const other = boxes[boxes.indexOf(box) + (event.key === 'ArrowDown' ? 1 : -1)];
  event.preventDefault();
  if (!other) return;
  other.focus();
  other.closest('tr')?.scrollIntoView({ block: 'nearest' });
  if (event.shiftKey && other.checked !== box.checked) other.click();
}

export function ClearSelection({ onClick }: Readonly<{ onClick: () => void }>) {
  const label = useTranslator().t('filament.bulk.clear');
  return (
    <button type="button" className="button icon quiet" aria-label={label} title={label} onClick={onClick}>
      <X size={16} />
    </button>
  );
}
