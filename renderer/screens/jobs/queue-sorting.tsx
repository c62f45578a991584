import {
  closestCenter,
  DndContext,
  type DragEndEvent,
  type DragOverEvent,
  type DragStartEvent,
  type Modifier,
  PointerSensor,
  useSensor,
  useSensors,
} from '@dnd-kit/core';
import { SortableContext, sortableKeyboardCoordinates, verticalListSortingStrategy } from '@dnd-kit/sortable';
import { type ReactNode, useMemo, useRef, useState } from 'react';
import type { Job } from '../../../shared/domain/model.ts';
import { useAct } from '../../store/commander-context.ts';
import { useWords } from '../../store/language.ts';
import { dropOn } from '../../view/sorting.ts';
import { givenUpWords, overWords, pickedUpWords, putDownWords } from '../../view/sort-words.ts';
import { PromptKeyboardSensor } from './prompt-keyboard-sensor.ts';

type QueueSortingProps = Readonly<{
  /** All of the queue, as it is shown. */
  queue: readonly Job[];
  children: ReactNode;
}>;

/** A queue has one direction. */
const upAndDown: Modifier = ({ transform }) => ({ ...transform, x: 0 });

/** Near the upper and lower end of the window it goes on by itself, but never sideways. */
const AUTO_SCROLL = { threshold: { x: 0, y: 0.2 } };

/** A mouse that only clicks moves as far. */
const DISTANCE = 4;

/** Above which job it is put down. What the library calls `over` is a render behind a quick hand. */
function targetOf({ collisions, over }: DragEndEvent): string | null {
  const target = collisions?.[0] ?? over;
  return target && String(target.id);
}

/** Lets people sort the queue in it by hand, with a pointer or with keys, and tells where a job would stand. */
export function QueueSorting({ queue, children }: QueueSortingProps) {
  const words = useWords();
  const act = useAct();
  const [hint, setHint] = useState('');
  const sensors = useSensors(
    useSensor(PointerSensor, { activationConstraint: { distance: DISTANCE } }),
    useSensor(PromptKeyboardSensor, { coordinateGetter: sortableKeyboardCoordinates }),
  );
  const ids = useMemo(() => queue.map(({ id }) => id), [queue]);
  const hasMoved = useRef(false);
  const putDown = useRef('');
  const pickUp = ({ active }: Pick<DragStartEvent, 'active'>) => {
    hasMoved.current = false;
    return pickedUpWords(words, queue, String(active.id));
  };
  /** Nothing while it is over its own place for the first time: that it was picked up is still being read. */
  const over = (event: Pick<DragOverEvent, 'active' | 'over'>): string | undefined => {
    const id = String(event.active.id);
    const target = String(event.over?.id ?? id);
    if (target !== id) hasMoved.current = true;
    return hasMoved.current ? overWords(words, queue, id, target) : undefined;
  };
  const drop = (event: DragEndEvent) => {
    setHint('');
    const [id, target] = [String(event.active.id), targetOf(event)];
    putDown.current = putDownWords(words, queue, id, target);
    const move = target === null ? null : dropOn(queue, id, target);
    if (move !== null) act({ type: 'job.move', ...move }, `job:${move.id}`);
  };
  return (
    <DndContext
      sensors={sensors}
      collisionDetection={closestCenter}
      modifiers={[upAndDown]}
      autoScroll={AUTO_SCROLL}
      accessibility={{
        screenReaderInstructions: { draggable: words.t('jobs.sort.how') },
        announcements: {
          onDragStart: pickUp,
          onDragOver: over,
          onDragEnd: () => putDown.current,
          onDragCancel: ({ active }) => givenUpWords(words, queue, String(active.id)),
        },
      }}
      onDragStart={(event) => setHint(pickUp(event))}
      onDragOver={(event) => setHint((before) => over(event) ?? before)}
      onDragEnd={drop}
      onDragCancel={() => setHint('')}
    >
      <SortableContext items={ids} strategy={verticalListSortingStrategy}>
        {children}
      </SortableContext>
      {/* For eyes; ears are told the same by the context. */}
      {hint !== '' && (
        <p aria-hidden className="sort-hint">
          {hint}
        </p>
      )}
    </DndContext>
  );
}
