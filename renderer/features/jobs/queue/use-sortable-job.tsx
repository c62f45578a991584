import { useSortable } from '@dnd-kit/sortable';
import { CSS } from '@dnd-kit/utilities';
import { GripVertical } from 'lucide-react';
import type { CSSProperties, ReactNode, Ref } from 'react';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useAllows } from '../../../store/access/auth-store.ts';

/** Props that make a row draggable. */
export type SortableJob = Readonly<{
  ref: Ref<HTMLElement>;
  style: CSSProperties;
  isDragged: boolean;
  handle: ReactNode;
}>;

/** @param locked disables dragging, since positions in a filtered or sorted queue are ambiguous */
export function useSortableJob(id: string, locked: boolean): SortableJob {
  const { t } = useTranslator();
  const canMove = useAllows()('job.move');
  const sortable = useSortable({
    id,
    disabled: locked,
    attributes: { roleDescription: t('jobs.sort.kind') },
  });
  const { attributes, listeners, setNodeRef, setActivatorNodeRef, transform, transition } = sortable;
  return {
    ref: setNodeRef,
    // Translate without scaling, because rows differ in height.
    style: { transform: CSS.Translate.toString(transform), transition },
    isDragged: sortable.isDragging,
    handle: canMove && (
      <button
        ref={setActivatorNodeRef}
        type="button"
        {...attributes}
        {...listeners}
        // When disabled, the title explains why and the drag instructions are omitted.
        aria-describedby={locked ? undefined : attributes['aria-describedby']}
        className="button icon quiet sort-handle"
        aria-label={t('jobs.sort.handle', { job: id })}
        title={locked ? t('jobs.sort.locked') : t('jobs.sort.hint')}
      >
        <GripVertical aria-hidden size={15} />
      </button>
    ),
  };
}
