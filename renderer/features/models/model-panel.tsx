/** A part's model with its settings and slices, on the part's page and in the dialog that approves them. */
import { z } from 'zod';
import { formatDoubt } from '#shared/contract/personalised-messages.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import type { Order, Shop } from '#shared/domain/model.ts';
import { partsToSlice } from '#shared/domain/orders/schema.ts';
import { awaitsSlicing, type LibraryPlate } from '#shared/domain/parts/plates.ts';
import type { Part } from '#shared/domain/parts/schema.ts';
import { demandsOf, hasModel, slicesToReview } from '#shared/domain/slicing/tasks.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { Allowed } from '../../components/allowed.tsx';
import { NotFoundDialog } from '../../components/define-dialog.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { useDownload } from '../files/file-actions.tsx';
import { Thumbnail } from '../files/thumbnail.tsx';
import { MadeFor } from '../personalised/made-for.tsx';
import { CommandButton } from '../today/buttons.tsx';
import {
  type ModelProps,
  ModelSize,
  ModelWarnings,
  SlicingStatus,
  useSlicingState,
  Warning,
} from './model-facts.tsx';
import { ModelView } from './model-view.tsx';
import { ChangeProfile, SaveReport, SetUpSlicing } from './profile-test.tsx';
import { useScale } from './scale.tsx';
import { SliceByHand } from './slice-actions.tsx';
import { SliceSettingsFields, useSliceSettings } from './slice-settings.tsx';

/** What submitters have ordered of a model, as far as it waits for a plate and for approval. */
const submittedFor = (shop: Shop, { id }: Part) =>
  [...shop.orders.values()]
    .filter(({ needsApproval }) => needsApproval)
    .map((order) => ({
      order,
      quantity: sumBy(order.items, (item) => (item.part === id ? partsToSlice(order, item) : 0)),
    }))
    .filter(({ quantity }) => quantity > 0);

/** Approves only what is on screen. */
const approvalOf = (shop: Shop, part: ModelProps['part']) => ({
  type: 'part.approve' as const,
  id: part.id,
  settings: part.model.settings,
  orders: submittedFor(shop, part).map(({ order }) => order.id),
});

function Submitted({
  order,
  quantity,
  isSliced,
}: Readonly<{ order: Order; quantity: number; isSliced: boolean }>) {
  const { t, number } = useTranslator();
  return (
    <div className="button-row">
      <p>
        {t('slicing.submitted', { name: order.customer, number: number(quantity) })}{' '}
        {isSliced && t('slicing.approvesToo')}
      </p>
      <DialogButton needs="jobs.approve" dialog={{ form: 'order.decline', id: order.id }}>
        {t('slicing.decline.open')}
      </DialogButton>
    </div>
  );
}

/** A form's line has a scale of its own, so a dialog that it opens leaves that out. */
type InForm = Readonly<{ inForm?: boolean | undefined }>;

/** @param inDialog whether the dialog's own button approves */
export function ModelPanel({
  part,
  inDialog = false,
  inForm,
}: ModelProps & InForm & Readonly<{ inDialog?: boolean }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { id, model } = part;
  const shop = useReplica(({ tables }) => tables);
  const demands = demandsOf(shop).filter((demand) => demand.part.id === id);
  const material = demands.find((demand) => awaitsSlicing(shop, { ...demand, part: id }))?.material ?? null;
  const found = useSlicingState(part, material);
  // Nothing is sliced until somebody wants it.
  const isIdle = found?.code === 'slicing' && demands.length === 0 && model.meshId !== null;
  const state = isIdle ? null : found;
  const slice = { type: 'part.slice', id, ...(demands.length === 0 && { quantity: 1 }) } as const;
  const scope = `model:${id}`;
  const scale = useScale(part, scope);
  const onScale = inForm ? undefined : scale;
  return (
    <div className="model-panel">
      <ModelView
        key={model.meshId}
        mesh={useRecord('files', model.meshId)}
        down={useSliceSettings(part).down}
      />
      <div className="model-details">
        <MadeFor part={part} />
        <p className="model-size">
          <ModelSize part={part} />
        </p>
        {model.doubts?.map((doubt) => (
          <Warning key={doubt.code + doubt.detail} text={formatDoubt(translator, doubt)} />
        ))}
        <ModelWarnings part={part} onScale={onScale} />
        <SliceSettingsFields
          part={part}
          scope={scope}
          byHand={state?.code === 'noProfile'}
          onScale={onScale}
        />
        {slicesToReview(shop, part).map((plate) => (
          <Slice key={plate.fileId} plate={plate} scope={scope} />
        ))}
        {state && <SlicingStatus state={state} material={material} />}
        {submittedFor(shop, part).map((submitted) => (
          <Submitted
            key={submitted.order.id}
            {...submitted}
            isSliced={slicesToReview(shop, part).length > 0}
          />
        ))}
        <div className="button-row">
          {state?.code === 'review' && !inDialog && (
            <CommandButton needs="part.approve" kind="primary" command={approvalOf(shop, part)}>
              {t('slicing.approve')}
            </CommandButton>
          )}
          {state?.code === 'slicing' && (
            <CommandButton needs="part.cancelSlicing" command={{ type: 'part.cancelSlicing', id }}>
              {t('slicing.cancel')}
            </CommandButton>
          )}
          {state?.code === 'failed' && <ChangeProfile problem={state.problem} />}
          {(isIdle || state?.code === 'failed') && !part.model.withdrawn && (
            <CommandButton needs="part.slice" command={slice}>
              {t(isIdle ? 'slicing.slice' : 'jobs.history.tryAgain')}
            </CommandButton>
          )}
          <SliceByHand part={part} scope={scope} />
          {state?.code === 'failed' && (
            <SaveReport profile={state.profile} problem={state.problem} scope={scope} />
          )}
          {(state?.code === 'noProfile' || state?.code === 'noSlicer') && <SetUpSlicing />}
        </div>
        <InlineNotice scope={scope} />
      </div>
    </div>
  );
}

function Slice({
  plate: { file, plate, quantity, filaments, slice },
  scope,
}: Readonly<{ plate: LibraryPlate; scope: string }>) {
  const download = useDownload(scope);
  const { t, modelName, number, duration, roundedWeight } = useTranslator();
  const { material, weightMg } = filaments[0] ?? {};
  return (
    <div className="model-slice">
      <Thumbnail file={file} />
      <div>
        <strong>{file.printerModel ? modelName(file.printerModel) : t('files.anyPrinter')}</strong>
        <p className="muted">
          {joinFacts(
            t('orderScreens.form.perPlate', { number: number(quantity) }),
            plate.estimateSeconds !== null && duration(plate.estimateSeconds * 1_000),
            typeof weightMg === 'number' && roundedWeight(weightMg),
            material,
          )}
        </p>
        {slice?.isUnproven && (
          <Warning text={t('slicing.warnings.unproven')}>
            <Allowed needs="files.download">
              <button type="button" className="button" onClick={() => download(file)}>
                {t('slicing.downloadPlate')}
              </button>
            </Allowed>
          </Warning>
        )}
        {slice?.warnings.map((text) => (
          <Warning key={text} text={text} />
        ))}
      </div>
    </div>
  );
}

const noFields = z.object({});

export function CheckSlice({ part, inForm }: InForm & Readonly<{ part: Part }>) {
  return hasModel(part) ? (
    <SliceForm part={part} inForm={inForm} />
  ) : (
    <NotFoundDialog kind="part" id={part.id} />
  );
}

function SliceForm({ part, inForm }: ModelProps & InForm) {
  const { t } = useTranslator();
  const { name, model } = part;
  const shop = useReplica(({ tables }) => tables);
  const isSaved = isSameValue(useSliceSettings(part), model.settings);
  const hasSlices = slicesToReview(shop, part).length > 0;
  return (
    <CommandForm
      title={t('slicing.checkTitle', { name })}
      submit={t('slicing.approve')}
      wide
      schema={noFields}
      defaults={{}}
      isBlocked={() => !hasSlices || !isSaved}
      command={() => approvalOf(shop, part)}
    >
      <ModelPanel part={part} inDialog inForm={inForm} />
    </CommandForm>
  );
}
