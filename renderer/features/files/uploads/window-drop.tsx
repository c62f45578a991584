import { FileUp, PackagePlus } from 'lucide-react';
import { isPrintableName } from '#shared/contract/library.ts';
import { formatPersonalised } from '#shared/contract/personalised-messages.ts';
import { buyersTexts } from '#shared/domain/catalogue/option-schema.ts';
import { isClosed, partsToSlice } from '#shared/domain/orders/schema.ts';
import type { Part } from '#shared/domain/parts/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { useWindowDrop } from '../../../components/use-window-drop.ts';
import { useRoute, useScreen } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { openDialog, showMessage, useUiStore } from '../../../store/ui-store.ts';
import { isAddingCatalogue } from '../../checklist/steps.ts';
import { isImportable, openImport } from '../../imports/dropped-file.ts';
import { useUploadFolder } from '../folders.tsx';
import {
  type FillTarget,
  linesAwaitingFile,
  targetOfPart,
  targetOfZone,
} from '../../personalised/fill-target.ts';
import { useLibrary, useShownPart } from '../parts.ts';
import { addFiles } from './upload-context.ts';
import { isModelOrZip, type UploadTarget } from './upload-target.ts';
import { useAllows } from '../../../store/access/auth-store.ts';
import { useClients } from '../../../store/clients.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';

/** The drop zone of an order. No printer has this id, because ids are trimmed. */
const ORDER_ZONE = ' order';

/** What becomes of sliced files that are dropped outside any zone. */
function useDropTarget(): 'library' | 'queue' | 'order' | 'product' {
  const form = useUiStore(({ dialog }) => dialog?.form);
  const screen = useScreen();
  const isOnChecklist = useReplica(({ tables }) => screen === 'today' && isAddingCatalogue(tables));
  if (form === 'order.create' || form === 'order.edit') return 'order';
  if (form === 'product.create' || form === 'product.edit') return 'product';
  // Jobs must not appear unnoticed behind a dialog.
  if (form !== undefined || screen === 'files' || isOnChecklist) return 'library';
  if (screen === 'products') return 'product';
  return screen === 'orders' ? 'order' : 'queue';
}

/** The part that the order on the screen waits to have sliced, if there is just one. */
function useAwaitedPart(): Part | undefined {
  const { screen, item } = useRoute();
  return useReplica(({ tables: { orders, parts } }) => {
    const order = screen === 'orders' ? orders.get(item) : undefined;
    const [id = '', other] = distinct(
      order?.items.flatMap((orderItem) => (partsToSlice(order, orderItem) > 0 ? orderItem.part : [])) ?? [],
    );
    return other === undefined ? parts.get(id) : undefined;
  });
}

/** The lines of the order on the screen that wait for a file of their own. */
function useWaitingLines(): FillTarget[] {
  const { screen, item } = useRoute();
  const library = useLibrary();
  const order = useReplica(({ tables }) => (screen === 'orders' ? tables.orders.get(item) : undefined));
  return order ? linesAwaitingFile(library, order).map(({ id }) => ({ order: order.id, line: id })) : [];
}

function LineHint({ target }: Readonly<{ target: FillTarget }>) {
  const translator = useTranslator();
  const line = useReplica(({ tables }) =>
    tables.orders.get(target.order)?.lines.find(({ id }) => id === target.line),
  );
  const texts = line ? buyersTexts(line).map(({ value }) => value) : [];
  return translator.t('personalised.drop', { name: formatPersonalised(translator, line?.name ?? '', texts) });
}

/** The order on the screen, if lines can be added to it. */
function useOpenOrder(): string | undefined {
  const { screen, item } = useRoute();
  const order = useReplica(({ tables }) => (screen === 'orders' ? tables.orders.get(item) : undefined));
  return useAllows()('order.edit') && order && !isClosed(order) ? order.id : undefined;
}

/** An order or a product stands for its open form, or else a new one. */
function toUploadTarget(target: UploadTarget | 'order' | 'product'): UploadTarget {
  if (target !== 'order' && target !== 'product') return target;
  if (useUiStore.getState().dialog === null) openDialog({ form: `${target}.create` });
  return { draft: useUiStore.getState().draftId ?? '', attaches: target === 'order' };
}

/**
 * Accepts files dropped anywhere on the window: sliced files are uploaded, and a table or export is imported. An element
 * with a printer's id in `data-drop` queues them for that printer, and one with an order's line fills that line.
 */
export function WindowDrop() {
  const { t } = useTranslator();
  const { uploader } = useClients();
  const folder = useUploadFolder();
  const allows = useAllows();
  const form = useUiStore(({ dialog }) => dialog?.form);
  const usual = useDropTarget();
  const canUpload = allows('files.upload');
  const shown = useShownPart();
  const awaited = useAwaitedPart();
  const part = form === undefined ? (shown ?? awaited) : undefined;
  const waiting = useWaitingLines();
  const lines = form === undefined ? waiting : [];
  const addTo = useOpenOrder();
  const targetIn = (zone: string | null, files: readonly File[] = []) => {
    const areAttachments =
      files.length > 0 && !files.some((file) => isPrintableName(file.name) || isModelOrZip(file));
    if (addTo !== undefined && form === undefined && areAttachments) return { addTo };
    const line = targetOfZone(zone) ?? (lines.length === 1 ? lines[0] : undefined);
    if (line !== undefined && zone !== ORDER_ZONE) return line;
    if (lines.length > 1) return 'whichLine';
    if (zone === ORDER_ZONE) return 'order';
    // Only a sliced file can be what the order is waiting for.
    const isNewLine = part === undefined || files.some(isModelOrZip);
    if (addTo !== undefined && form === undefined && isNewLine) return { addTo };
    if (part !== undefined) return targetOfPart(useReplica.getState().tables, part) ?? { part: part.id };
    return usual === 'queue' && zone !== null ? { printer: zone } : usual;
  };
  // The import dialog takes its own drops.
  const over = useWindowDrop(form !== 'import', (files, zone) => {
    if (!canUpload) {
      showMessage('page', t('files.errors.forbidden'));
      return;
    }
    // A customer's notes.txt or parts list is not a table to import.
    const isOnOrder = form === undefined ? addTo !== undefined : usual === 'order';
    const comesWithModels = (usual === 'order' || usual === 'queue') && files.some(isModelOrZip);
    const tables = isOnOrder || comesWithModels ? [] : files.filter(isImportable);
    const sliced = files.filter((file) => !tables.includes(file));
    const target = targetIn(zone, sliced);
    const isTooMany = typeof target === 'object' && 'line' in target && sliced.length > 1;
    if (target === 'whichLine' || isTooMany) {
      if (sliced.length > 0) showMessage('page', t('personalised.oneFile'));
    } else if (sliced.length > 0) void addFiles(uploader, sliced, toUploadTarget(target), folder);
    const opened =
      form === 'product.listings' || useUiStore.getState().dialog === null ? tables.shift() : undefined;
    if (opened !== undefined) openImport(opened);
    if (tables.length === 0) return;
    const names = tables.map(({ name }) => name).join(', ');
    showMessage('page', t('files.drop.notImported', { names }));
  });
  if (over === undefined || !canUpload) return null;
  const target = targetIn(over.zone);
  const offersOrder = over.isSeveral && usual !== 'order' && form === undefined;
  return (
    <div className="drop-hint" data-target={usual} aria-hidden>
      <div>
        <FileUp size={32} />
        <strong>
          {typeof target === 'string' ? (
            t(target === 'whichLine' ? 'personalised.dropOnLine' : `files.drop.${target}`)
          ) : 'line' in target ? (
            <LineHint target={target} />
          ) : 'part' in target ? (
            t('files.drop.part', { name: part?.name ?? '' })
          ) : 'addTo' in target ? (
            t('files.drop.order')
          ) : (
            t('files.drop.printer', target)
          )}
        </strong>
        <p className="muted">{t('files.drop.formats')}</p>
      </div>
      {offersOrder && (
        <p className="drop-order" data-drop={ORDER_ZONE} data-over={target === 'order'}>
          <PackagePlus size={24} />
          {t('orderScreens.dropHere')}
        </p>
      )}
    </div>
  );
}
