import { useSortable } from '@dnd-kit/sortable';
import { CSS } from '@dnd-kit/utilities';
import { GripVertical } from 'lucide-react';
import { createContext, type ReactNode, use } from 'react';
import type { Job } from '#shared/domain/model.ts';
import type { RowProps } from '../../../components/data-table.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useAllows } from '../../../store/access/auth-store.ts';

const HandleContext = createContext<ReactNode>(null);

/** The handle that drags the surrounding `SortableRow`. */
export function DragHandle() {
  return use(HandleContext);
}

/** A draggable row of a `SortableQueue`. Its cells are its children, so dragging does not re-render them. */
export function SortableRow({ row: { id }, ...rowAttributes }: RowProps<Job>) {
  const { t } = useTranslator();
  const canMove = useAllows()('job.move');
  const { attributes, listeners, setNodeRef, setActivatorNodeRef, transform, transition, isDragging } =
    useSortable({ id, attributes: { roleDescription: t('jobs.sort.kind') } });
  const locked = attributes['aria-disabled'];
  // Translate without scaling, because rows differ in height.
  const style = { transform: CSS.Translate.toString(transform), transition };
  const handle = canMove && (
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
  );
  return (
    <HandleContext value={handle}>
      <tr {...rowAttributes} ref={setNodeRef} style={style} data-dragged={isDragging} />
    </HandleContext>
  );
}
