import { closestCenter, DndContext, MouseSensor, useSensor, useSensors } from '@dnd-kit/core';
import { arrayMove, SortableContext, useSortable } from '@dnd-kit/sortable';
import { CSS } from '@dnd-kit/utilities';
import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useRecord } from '../../../store/replica/replica-store.ts';
import { placeAfterKey } from './rack-order.ts';

/** Pixels the mouse must move before a click becomes a drag. */
const DRAG = { activationConstraint: { distance: 4 } };
/** The grid announces every move itself, however it was made. */
const silent = () => undefined;
const NO_ANNOUNCEMENTS = {
  announcements: { onDragStart: silent, onDragOver: silent, onDragEnd: silent, onDragCancel: silent },
  screenReaderInstructions: { draggable: '' },
};

type RackGridProps = Readonly<{ ids: string[]; onChange: (ids: string[]) => void }>;

/** Printers to put in order: by dragging, or by picking one up and then choosing its place or pressing arrow keys. */
export function RackGrid({ ids, onChange }: RackGridProps) {
  const { t, number, printerName } = useTranslator();
  const grid = useRef<HTMLOListElement>(null);
  const [current, setCurrent] = useState(ids[0] ?? '');
  const [isHeld, setIsHeld] = useState(false);
  const sensors = useSensors(useSensor(MouseSensor, DRAG));
  const place = ids.indexOf(current);

  useLayoutEffect(() => {
    if (!grid.current?.contains(document.activeElement)) return;
    const button = grid.current.querySelector<HTMLElement>('[tabindex="0"]');
    button?.focus();
    button?.scrollIntoView({ block: 'nearest' });
  }, [current, place]);

  const move = (id: string, to: number) => {
    setCurrent(id);
    onChange(arrayMove(ids, ids.indexOf(id), to));
  };
  const choose = (id: string) => {
    if (isHeld) move(current, ids.indexOf(id));
    else setCurrent(id);
    setIsHeld(!isHeld);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const columns = grid.current ? getComputedStyle(grid.current).gridTemplateColumns.split(' ').length : 1;
    const to = placeAfterKey(event.key, place, columns, ids.length);
    if (to === null) return;
    event.preventDefault();
    if (isHeld) move(current, to);
    else setCurrent(ids[to] ?? current);
  };
  return (
    <DndContext
      sensors={sensors}
      collisionDetection={closestCenter}
      accessibility={NO_ANNOUNCEMENTS}
      onDragStart={() => setIsHeld(false)}
      onDragEnd={({ active, over }) => over && move(String(active.id), ids.indexOf(String(over.id)))}
    >
      <SortableContext items={ids}>
        <ol ref={grid} className="rack">
          {ids.map((id, index) => (
            <Place
              key={id}
              id={id}
              label={number(index + 1)}
              isCurrent={id === current}
              isHeld={isHeld && id === current}
              onClick={() => choose(id)}
              onKeyDown={onKeyDown}
            />
          ))}
        </ol>
      </SortableContext>
      <p role="status" className="sr-only">
        {t(isHeld ? 'printers.rack.held' : 'printers.rack.placed', {
          name: printerName(current),
          place: number(place + 1),
          all: number(ids.length),
        })}
      </p>
    </DndContext>
  );
}

type PlaceProps = Readonly<{
  id: string;
  label: string;
  isCurrent: boolean;
  isHeld: boolean;
  onClick: () => void;
  onKeyDown: (event: KeyboardEvent) => void;
}>;

function Place({ id, label, isCurrent, isHeld, ...handlers }: PlaceProps) {
  const printer = useRecord('printers', id);
  const { listeners, setNodeRef, transform, transition, isDragging } = useSortable({ id });
  return (
    <li ref={setNodeRef} style={{ transform: CSS.Translate.toString(transform), transition }}>
      <button
        type="button"
        tabIndex={isCurrent ? 0 : -1}
        aria-pressed={isHeld || isDragging}
        data-first={isCurrent || undefined}
        {...listeners}
        {...handlers}
      >
        <span className="rack-place">{label}</span> <strong>{printer?.name}</strong>{' '}
        <span className="rack-group">{printer?.group}</span>
      </button>
    </li>
  );
}
