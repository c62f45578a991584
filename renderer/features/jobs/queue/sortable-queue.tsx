import {
  closestCenter,
  DndContext,
  type DragEndEvent,
  type DragOverEvent,
  type DragStartEvent,
  KeyboardSensor,
  type KeyboardSensorProps,
  type Modifier,
  PointerSensor,
  useSensor,
  useSensors,
} from '@dnd-kit/core';
import { SortableContext, sortableKeyboardCoordinates, verticalListSortingStrategy } from '@dnd-kit/sortable';
import { type ReactNode, useMemo, useRef, useState } from 'react';
import type { Job } from '#shared/domain/model.ts';
import { useRunCommand } from '../../../store/commands/command-context.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { dropOn } from '../queue-moves.ts';
import { formatDragCancel, formatDragOver, formatDragStart, formatDragEnd } from '../format-reorder.ts';

type SortableQueueProps = Readonly<{
  /** The whole queue in its own order. */
  queue: readonly Job[];
  /** The rows, which may be filtered or sorted. */
  shown: readonly Job[];
  /** Disables dragging, since positions in a filtered or sorted queue are ambiguous. */
  locked: boolean;
  children: ReactNode;
}>;

const verticalOnly: Modifier = ({ transform }) => ({ ...transform, x: 0 });

/** Auto-scroll vertically only. */
const AUTO_SCROLL = { threshold: { x: 0, y: 0.2 } };

/** Pixels the pointer must move before a click becomes a drag. */
const DRAG_THRESHOLD = 4;

/** Returns the drop target. dnd-kit's `over` lags one render behind fast input. */
function targetOf({ collisions, over }: DragEndEvent): string | null {
  const target = collisions?.[0] ?? over;
  return target && String(target.id);
}

/** Drag-and-drop context for reordering the queue by pointer or keyboard, with position announcements. */
export function SortableQueue({ queue, shown, locked, children }: SortableQueueProps) {
  const translator = useTranslator();
  const runCommand = useRunCommand();
  const [hint, setHint] = useState('');
  const sensors = useSensors(
    useSensor(PointerSensor, { activationConstraint: { distance: DRAG_THRESHOLD } }),
    useSensor(BufferedKeyboardSensor, { coordinateGetter: sortableKeyboardCoordinates }),
  );
  const ids = useMemo(() => shown.map(({ id }) => id), [shown]);
  const hasMoved = useRef(false);
  const dropAnnouncement = useRef('');
  const pickUp = ({ active }: Pick<DragStartEvent, 'active'>) => {
    hasMoved.current = false;
    return formatDragStart(translator, queue, String(active.id));
  };
  /** Silent until the job first moves, so the pick-up announcement is not interrupted. */
  const over = (event: Pick<DragOverEvent, 'active' | 'over'>): string | undefined => {
    const id = String(event.active.id);
    const target = String(event.over?.id ?? id);
    if (target !== id) hasMoved.current = true;
    return hasMoved.current ? formatDragOver(translator, queue, id, target) : undefined;
  };
  const drop = (event: DragEndEvent) => {
    setHint('');
    const id = String(event.active.id);
    const target = targetOf(event);
    dropAnnouncement.current = formatDragEnd(translator, queue, id, target);
    const move = target === null ? null : dropOn(queue, id, target);
    if (move !== null) runCommand({ type: 'job.move', ...move }, `job:${move.id}`);
  };
  return (
    <DndContext
      sensors={sensors}
      collisionDetection={closestCenter}
      modifiers={[verticalOnly]}
      autoScroll={AUTO_SCROLL}
      accessibility={{
        screenReaderInstructions: { draggable: translator.t('jobs.sort.instructions') },
        announcements: {
          onDragStart: pickUp,
          onDragOver: over,
          onDragEnd: () => dropAnnouncement.current,
          onDragCancel: ({ active }) => formatDragCancel(translator, queue, String(active.id)),
        },
      }}
      onDragStart={(event) => setHint(pickUp(event))}
      onDragOver={(event) => setHint((before) => over(event) ?? before)}
      onDragEnd={drop}
      onDragCancel={() => setHint('')}
    >
      <SortableContext items={ids} strategy={verticalListSortingStrategy} disabled={locked}>
        {children}
      </SortableContext>
      {/* Visual only; `DndContext` announces the same text. */}
      {hint !== '' && (
        <p aria-hidden className="sort-hint">
          {hint}
        </p>
      )}
    </DndContext>
  );
}

/**
 * dnd-kit's keyboard sensor only starts listening on the next tick, so it misses fast key presses. This
 * subclass captures them and replays them in order.
 */
class BufferedKeyboardSensor extends KeyboardSensor {
  constructor(props: KeyboardSensorProps) {
    super(props);
    const deferKey = (event: KeyboardEvent) => {
      event.preventDefault();
      event.stopImmediatePropagation();
      setTimeout(() => event.target?.dispatchEvent(new KeyboardEvent(event.type, event)));
    };
    // The key that started the drag is already past the capture phase.
    window.addEventListener('keydown', deferKey, { capture: true });
    setTimeout(() => {
      window.removeEventListener('keydown', deferKey, { capture: true });
    });
  }
}
