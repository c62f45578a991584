import {
  Boxes,
  Download,
  FolderInput,
  ListPlus,
  Merge,
  Pencil,
  Plus,
  Split,
  Tag,
  Trash2,
  TriangleAlert,
} from 'lucide-react';
import { useState } from 'react';
import { plateName } from '#shared/domain/jobs/figures.ts';
import type { Placement } from '#shared/domain/parts/schema.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { partName } from '#shared/domain/parts/name.ts';
import type { LibraryPlate } from '#shared/domain/parts/plates.ts';
import { ActionMenu, type MenuAction } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { idOf } from '../../components/virtual-list.tsx';
import { useClients } from '../../store/clients.ts';
import { newKey } from '../../store/commands/command-client.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { trackSlowTask } from '../../store/slow-tasks-store.ts';
import { clearMessage, type OpenDialog, openDialog, showMessage } from '../../store/ui-store.ts';
import { asOneCommand, isComplete, jobsFor } from './queue-plates.ts';
import type { PartRow } from './selectors.ts';
import { useProfileActions } from '../models/profiles.tsx';
import { orderModels } from './uploads/upload-context.ts';

type QueueButtonProps = Readonly<{
  row: PartRow;
  /** A quiet button shows only its icon. */
  kind?: 'primary' | 'plain' | 'quiet';
}>;

/** Creates a job with one click, or asks first for what the part's first plate does not state. A model is ordered. */
export function QueueButton({
  row: {
    id,
    part,
    plates: [first],
  },
  kind,
}: QueueButtonProps) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const [sentKey, setSentKey] = useState('');
  const busy = usePendingCommands(({ byKey }) => byKey.has(sentKey));
  if (first === undefined && part.model === null) return null;
  const queue = () => {
    if (first === undefined) {
      orderModels([id]);
      return;
    }
    const { fileId, plateIndex, plate } = first;
    if (!isComplete([plate])) {
      openDialog({ form: 'file.queue', id: fileId, plateIndex, part: id });
      return;
    }
    const key = newKey();
    setSentKey(key);
    runCommand(asOneCommand(jobsFor(fileId, [plate], {}, undefined, id)), `part:${id}`, key);
  };
  const label = t('files.queue');
  return (
    <Allowed needs="job.create">
      <BusyButton
        busy={busy}
        kind={kind}
        icon={<ListPlus size={15} />}
        onClick={queue}
        {...(kind === 'quiet' && { title: label, 'aria-label': label })}
      >
        {kind !== 'quiet' && label}
      </BusyButton>
    </Allowed>
  );
}

/** Warns that a file may be incomplete, and lets a person say that it is not. */
export function AcceptFile({ file: { id } }: Readonly<{ file: LibraryFile }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const accept = () => runCommand({ type: 'file.edit', id, acceptedAsWhole: true }, `file:${id}`);
  return (
    <p className="printer-alert">
      <TriangleAlert size={14} />
      <span>{t('files.mayBeCut')}</span>
      <Allowed needs="file.edit">
        <button type="button" className="button" onClick={accept}>
          {t('files.accept')}
        </button>
      </Allowed>
    </p>
  );
}

const opens = (
  label: string,
  Icon: typeof Plus,
  needs: MenuAction['needs'],
  dialog: OpenDialog,
): MenuAction => ({
  label,
  icon: <Icon size={15} />,
  needs,
  danger: needs === 'file.delete',
  run: () => openDialog(dialog),
});

/** Returns a function that downloads a file, and shows a failure at `scope`. */
export function useDownload(scope: string): (file: LibraryFile, placement?: Placement) => void {
  const translator = useTranslator();
  const { library } = useClients();
  const download = async (file: LibraryFile, placement?: Placement) => {
    clearMessage(scope);
    const text = await trackSlowTask('files', library.download(file, translator, placement));
    if (text !== null) showMessage(scope, text);
  };
  return (file, placement) => void download(file, placement);
}

/** Returns a function that gives the menu entries for one file. Failures are shown at `scope`. */
function useFileActions(scope: string, part: string): (file: LibraryFile) => MenuAction[] {
  const { t } = useTranslator();
  const download = useDownload(scope);
  const profileActions = useProfileActions(scope);
  return (file) => [
    ...profileActions(file),
    opens(t('files.edit.title'), Tag, 'file.edit', { form: 'file.edit', id: file.id }),
    { label: t('files.download'), icon: <Download size={15} />, run: () => download(file) },
    opens(t('files.delete.action'), Trash2, 'file.delete', {
      form: 'file.delete',
      id: file.id,
      parts: [part],
    }),
  ];
}

export function PartMenu({ row: { id, name, plates, files } }: Readonly<{ row: PartRow }>) {
  const { t } = useTranslator();
  const fileActions = useFileActions(`part:${id}`, id);
  const mayChange = useAllows()('part.edit');
  const ids = files.map(idOf);
  const [first] = files;
  const changes = () => [
    opens(t('files.rename'), Pencil, 'part.edit', { form: 'part.edit', id }),
    opens(t('files.merge.action'), Merge, 'part.merge', { form: 'part.merge', id }),
  ];
  const forAllFiles = () => [
    opens(t('files.bulk.tag'), Tag, 'file.edit', { form: 'files.tag', ids }),
    opens(t('files.bulk.delete'), Trash2, 'file.delete', { form: 'files.delete', ids, parts: [id] }),
  ];
  const forFiles = (file: LibraryFile) => [
    plates.length > 0
      ? opens(t('components.newJob'), Plus, 'job.create', { form: 'job.create', part: id })
      : opens(t('orderScreens.new'), Plus, 'order.create', { form: 'order.create', parts: [id] }),
    opens(t('products.fromFiles'), Boxes, 'product.create', { form: 'product.create', parts: [id] }),
    opens(t('files.move.action'), FolderInput, 'file.edit', { form: 'files.move', ids }),
    ...(files.length === 1 ? fileActions(file) : forAllFiles()),
  ];
  return (
    <Allowed needs="files.download">
      <ActionMenu
        label={t('files.more', { name })}
        actions={() => [...(mayChange ? changes() : []), ...(first ? forFiles(first) : [])]}
      />
    </Allowed>
  );
}

export function PlateMenu({ row, plate }: Readonly<{ row: PartRow; plate: LibraryPlate }>) {
  const { t, modelName } = useTranslator();
  const runCommand = useRunCommand();
  const { file, fileId, plateIndex } = plate;
  const scope = `file:${fileId}`;
  const fileActions = useFileActions(scope, row.id);
  const canSplit = useAllows()('part.edit') && row.plates.length > 1 && plate.replacedBy === null;
  const split = () => {
    const own = plateName({ ...file, name: partName(file.name, file) }, plateIndex);
    const name = own === row.name ? `${own} (${file.printerModel ? modelName(file.printerModel) : 2})` : own;
    runCommand({ type: 'part.create', name, plates: [{ fileId, plate: plateIndex }] }, scope);
  };
  return (
    <Allowed needs="files.download">
      <ActionMenu
        label={t('files.more', { name: plateName(file, plateIndex) })}
        actions={() => [
          ...(canSplit ? [{ label: t('files.split'), icon: <Split size={15} />, run: split }] : []),
          ...fileActions(file),
        ]}
      />
    </Allowed>
  );
}
