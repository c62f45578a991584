/** The buttons that get a model sliced. */
import { Download } from 'lucide-react';
import type { ItemOf } from '#shared/attention/item.ts';
import { hasModel } from '#shared/domain/slicing/tasks.ts';
import { Allowed } from '../../components/allowed.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord } from '../../store/replica/replica-store.ts';
import { useDownload } from '../files/file-actions.tsx';
import { Runs } from '../today/buttons.tsx';
import type { ModelProps } from './model-facts.tsx';

/** Opens the model in a slicer on this computer, or else downloads it. A failure is shown at `scope`. */
export function SliceByHand({ part, scope }: ModelProps & Readonly<{ scope: string }>) {
  const { t } = useTranslator();
  const download = useDownload(scope);
  const file = useRecord('files', part.model.fileId);
  return (
    <Allowed needs="files.download">
      <button type="button" className="button" onClick={() => file && download(file)}>
        <Download size={15} />
        {t('slicing.download')}
      </button>
    </Allowed>
  );
}

/** The cure for a row on Today. */
export function ToSliceAction({ item: { subject, state } }: Readonly<{ item: ItemOf<'toSlice'> }>) {
  const { t } = useTranslator();
  const { id } = subject;
  const part = useRecord('parts', id);
  if (!hasModel(part)) return null;
  if (state.code === 'noProfile' || state.code === 'noSlicer')
    return <SliceByHand part={part} scope="page" />;
  // The same model would be too large again.
  if (state.code === 'failed' && state.problem.code !== 'tooLarge')
    return (
      <>
        <Runs needs="jobs.manage" command={{ type: 'part.slice', id }}>
          {t('jobs.history.tryAgain')}
        </Runs>
        <SliceByHand part={part} scope="page" />
      </>
    );
  return (
    <DialogButton needs="part.approve" dialog={{ form: 'part.approve', id }}>
      {t(state.code === 'review' ? 'slicing.check' : 'slicing.adjust')}
    </DialogButton>
  );
}
