/** The buttons that get a model sliced. */
import { Check, Download, ExternalLink } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { ItemOf } from '#shared/attention/item.ts';
import { awaitsReview, isAsDrawn } from '#shared/domain/parts/schema.ts';
import { hasModel } from '#shared/domain/slicing/tasks.ts';
import type { DesktopStatus } from '#shared/contract/desktop.ts';
import { SLICER_FACTS, type SlicerName } from '#shared/domain/files/profiles.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { useAllows } from '../../store/access/auth-store.ts';
import { useClients } from '../../store/clients.ts';
import { useDesktopRequest } from '../../store/desktop/use-desktop-request.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord } from '../../store/replica/replica-store.ts';
import { useDownload } from '../files/file-actions.tsx';
import { partHref } from '../files/parts.ts';
import { DeclineButton } from '../jobs/approval.tsx';
import { FixModel } from '../personalised/fill-actions.tsx';
import { CommandButton } from '../today/buttons.tsx';
import type { ModelProps } from './model-facts.tsx';
import { DownloadPlate } from '../mixed/download-plate.tsx';
import { ChangeProfile, SaveReport, SetUpSlicing } from './profile-test.tsx';

/** A list of rows asks only once. */
let finding: Promise<DesktopStatus | null> | undefined;

/** The slicers on this computer, which are none in a browser. Null until that is known. */
function useSlicers(): readonly SlicerName[] | null {
  const { desktop } = useClients();
  const [slicers, setSlicers] = useState<readonly SlicerName[] | null>(desktop ? null : []);
  useEffect(() => {
    finding ??= desktop?.request({ type: 'findSlicers' }).finally(() => (finding = undefined));
    void finding?.then((status) => setSlicers(status?.slicers ?? []));
  }, [desktop]);
  return slicers;
}

/** Opens the model in a slicer on this computer, or else downloads it. A failed download is shown at `scope`. */
export function SliceByHand({ part, scope }: ModelProps & Readonly<{ scope: string }>) {
  const { t } = useTranslator();
  const download = useDownload(scope);
  const { fileId, meshId, settings } = part.model;
  const { scalePercent, down } = settings;
  // A project whose geometry is not the whole of it has to be sliced from the original.
  const mesh = useRecord('files', fileId)?.mesh;
  const isProject = (mesh?.loses ?? mesh?.objects) !== undefined;
  const placement = isProject || isAsDrawn(settings) ? undefined : { scalePercent, down };
  const file = useRecord('files', (placement && meshId) ?? fileId);
  const { request, problem } = useDesktopRequest();
  const slicers = useSlicers();
  if (!useAllows()('files.download') || slicers === null || part.model.withdrawn) return null;
  const icon = <ExternalLink size={15} />;
  const entries = (isProject ? [] : slicers).map((slicer) => ({
    label: SLICER_FACTS[slicer].label,
    icon,
    run: () => void request({ type: 'openInSlicer', part: part.id, slicer }),
  }));
  const [first, second] = entries;
  return (
    <>
      {second ? (
        <ActionMenu label={t('slicing.open')} trigger={t('slicing.open')} actions={entries} />
      ) : (
        <button
          type="button"
          className="button"
          onClick={first?.run ?? (() => file && download(file, placement))}
        >
          {first ? icon : <Download size={15} />}
          {first ? t('slicing.openIn', { slicer: first.label }) : t('slicing.download')}
        </button>
      )}
      <ErrorAlert message={problem} />
    </>
  );
}

type ItemProps = Readonly<{ item: ItemOf<'toSlice'> }>;

/** The buttons of a row on Today. A submitter's model can be declined at any step, and approved once it is sliced. */
export function ToSliceAction({ item }: ItemProps) {
  const order = item.submission?.order;
  const part = useRecord('parts', item.subject.id);
  return (
    <>
      {order && <ApproveSlice item={item} order={order} />}
      <SlicingFix item={item} />
      {item.doubts && part && <FixModel part={part} />}
      <Allowed needs="jobs.approve">{order && <DeclineButton form="order.decline" id={order} />}</Allowed>
    </>
  );
}

/** A slice with a warning is approved only in the dialog that shows it. */
function ApproveSlice({ item: { subject, state }, order }: ItemProps & Readonly<{ order: string }>) {
  const { t } = useTranslator();
  const part = useRecord('parts', subject.id);
  if (!hasModel(part) || state.code !== 'review' || state.doubt || part.model.doubts) return null;
  if (
    part.plates.some(
      (plate) => awaitsReview(part, plate) && (plate.slice?.isUnproven ?? plate.slice?.warnings.length),
    )
  )
    return null;
  const command = {
    type: 'part.approve' as const,
    id: part.id,
    settings: part.model.settings,
    orders: [order],
  };
  return (
    <CommandButton needs="part.approve" icon={<Check size={14} />} command={command}>
      {t('slicing.approve')}
    </CommandButton>
  );
}

function SlicingFix({ item: { subject, state, orders } }: ItemProps) {
  const { t } = useTranslator();
  const { id } = subject;
  const part = useRecord('parts', id);
  if (!hasModel(part)) return null;
  if (part.model.withdrawn)
    return (
      <a className="button" href={partHref(id)}>
        {t('products.openPart', { name: part.name })}
      </a>
    );
  const isSpreadOut = state.code === 'failed' && state.problem.code === 'spreadOut';
  if (state.code === 'noProfile' || state.code === 'noSlicer' || isSpreadOut)
    return (
      <>
        <DownloadPlate part={id} order={orders[0]?.id} scope="page" />
        <SliceByHand part={part} scope="page" />
        {state.code === 'noSlicer' && <SetUpSlicing />}
      </>
    );
  // The slicer would refuse the same model again, so its refusals lead to the settings.
  if (
    state.code === 'failed' &&
    (state.isTest || !['tooLarge', 'offBed', 'failed'].includes(state.problem.code))
  )
    return (
      <>
        <ChangeProfile problem={state.problem} />
        <CommandButton needs="jobs.manage" command={{ type: 'part.slice', id }}>
          {t('jobs.history.tryAgain')}
        </CommandButton>
        <SliceByHand part={part} scope="page" />
        <SaveReport profile={state.profile} problem={state.problem} scope="page" />
      </>
    );
  return (
    <>
      <DialogButton needs="part.approve" dialog={{ form: 'part.approve', id }}>
        {t(state.code === 'review' ? 'slicing.check' : 'slicing.adjust')}
      </DialogButton>
      {state.code === 'failed' && <SliceByHand part={part} scope="page" />}
    </>
  );
}
