/** A part's model with its settings and slices, on the part's page and in the dialog that approves them. */
import { z } from 'zod';
import { isSameValue } from '#shared/domain/canonical.ts';
import { awaitsSlicing, type LibraryPlate } from '#shared/domain/parts/plates.ts';
import type { Part } from '#shared/domain/parts/schema.ts';
import { demandsOf, hasModel, slicesToReview } from '#shared/domain/slicing/tasks.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { Allowed } from '../../components/allowed.tsx';
import { NotFoundDialog } from '../../components/define-dialog.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { settingsHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { useLibrary } from '../files/parts.ts';
import { Thumbnail } from '../files/thumbnail.tsx';
import { Runs } from '../today/buttons.tsx';
import {
  type ModelProps,
  ModelSize,
  ModelWarnings,
  SlicingStatus,
  useSlicingState,
  Warning,
} from './model-facts.tsx';
import { ModelView } from './model-view.tsx';
import { SliceByHand } from './slice-actions.tsx';
import { SliceSettingsFields, useSliceSettings } from './slice-settings.tsx';

/** @param inDialog whether the dialog's own button approves */
export function ModelPanel({ part, inDialog = false }: ModelProps & Readonly<{ inDialog?: boolean }>) {
  const { t } = useTranslator();
  const { id, model } = part;
  const shop = useReplica(({ tables }) => tables);
  const demands = demandsOf(shop).filter((demand) => demand.part.id === id);
  const material = demands.find((one) => awaitsSlicing(shop, { ...one, part: id }))?.material ?? null;
  const found = useSlicingState(part, material);
  // Nothing is sliced until somebody wants it.
  const isIdle = found?.code === 'slicing' && demands.length === 0 && model.meshId !== null;
  const state = isIdle ? null : found;
  const slice = { type: 'part.slice', id, ...(demands.length === 0 && { quantity: 1 }) } as const;
  const scope = `model:${id}`;
  return (
    <div className="model-panel">
      <ModelView
        key={model.meshId}
        mesh={useRecord('files', model.meshId ?? '')}
        down={useSliceSettings(part).down}
      />
      <div className="model-details">
        <p className="model-size">
          <ModelSize part={part} />
        </p>
        <ModelWarnings part={part} />
        <SliceSettingsFields part={part} scope={scope} byHand={state?.code === 'noProfile'} />
        {slicesToReview(shop, part).map((plate) => (
          <Slice key={plate.fileId} plate={plate} />
        ))}
        {state && <SlicingStatus state={state} material={material} />}
        <div className="button-row">
          {state?.code === 'review' && !inDialog && (
            <Runs
              needs="part.approve"
              kind="primary"
              command={{ type: 'part.approve', id, settings: model.settings }}
            >
              {t('slicing.approve')}
            </Runs>
          )}
          {state?.code === 'slicing' && (
            <Runs needs="part.cancelSlicing" command={{ type: 'part.cancelSlicing', id }}>
              {t('slicing.cancel')}
            </Runs>
          )}
          {(isIdle || state?.code === 'failed') && (
            <Runs needs="part.slice" command={slice}>
              {t(isIdle ? 'slicing.slice' : 'jobs.history.tryAgain')}
            </Runs>
          )}
          <SliceByHand part={part} scope={scope} />
          {(state?.code === 'noProfile' || state?.code === 'noSlicer') && (
            <Allowed needs="file.edit">
              <a className="button" href={settingsHref('slicing')} onClick={closeDialog}>
                {t('slicing.setUp')}
              </a>
            </Allowed>
          )}
        </div>
        <InlineNotice scope={scope} />
      </div>
    </div>
  );
}

function Slice({ plate: { file, plate, quantity, filaments, slice } }: Readonly<{ plate: LibraryPlate }>) {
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
        {slice?.warnings.map((text) => (
          <Warning key={text} text={text} />
        ))}
      </div>
    </div>
  );
}

const noFields = z.object({});

export function CheckSlice({ part }: Readonly<{ part: Part }>) {
  return hasModel(part) ? <SliceForm part={part} /> : <NotFoundDialog kind="part" id={part.id} />;
}

function SliceForm({ part }: ModelProps) {
  const { t } = useTranslator();
  const { id, name, model } = part;
  const isSaved = isSameValue(useSliceSettings(part), model.settings);
  const hasSlices = slicesToReview(useLibrary(), part).length > 0;
  return (
    <CommandForm
      title={t('slicing.checkTitle', { name })}
      submit={t('slicing.approve')}
      wide
      schema={noFields}
      defaults={{}}
      isBlocked={() => !hasSlices || !isSaved}
      command={() => ({ type: 'part.approve', id, settings: model.settings })}
    >
      <ModelPanel part={part} inDialog />
    </CommandForm>
  );
}
