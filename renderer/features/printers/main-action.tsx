import type { AttentionItem } from '#shared/attention/item.ts';
import { endsByHand } from '../../store/replica/printer-selectors.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { TaskAction } from '../today/task-action.tsx';
import { EndButtons } from './running-job.tsx';

type MainActionProps = Readonly<{ printer: string; item: AttentionItem | null; roomy: boolean }>;

/** The main button of a tile: what fixes the printer's item, or ends a print that is tracked by hand. */
export function MainAction({ printer, item, roomy }: MainActionProps) {
  const print = useReplica(({ tables }) => {
    const running = tables.prints.get(tables.printers.get(printer)?.print);
    return running && endsByHand(tables, running) ? running : undefined;
  });
  if (item === null && print === undefined) return null;
  return (
    <div className="main-action">
      {item ? (
        <TaskAction key={item.id} item={item} roomy={roomy} />
      ) : (
        print && <EndButtons print={print} brief />
      )}
    </div>
  );
}
