import { useId, useLayoutEffect, useRef } from 'react';
import type { Spool } from '#shared/domain/model.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { FormHealth } from '../../../components/forms/form-health.tsx';
import { FormError } from '../../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { SpoolLabel } from '../spool-label.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { closeForm } from '../../../store/drafts/close-form.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { formatOutcome } from '../../../store/commands/format-outcome.ts';
import { DraftPrompt } from '../../../components/forms/draft-prompt.tsx';
import { useWeighing, type WeighingController } from './use-weighing.ts';
import { formatSpoolLocation } from '../selectors.ts';

/** Weighs spools one by one; Enter saves and advances. Each weight is a separate command. */
export function WeighSpools({ ids }: Readonly<{ ids: readonly string[] }>) {
  const translator = useTranslator();
  const { t, number } = translator;
  const controller = useWeighing(ids);
  const close = () => {
    const outcome = formatOutcome(translator, { kind: 'unknown' });
    // A command in flight reports its own outcome.
    closeForm(
      controller.busy ? null : controller.unconfirmed,
      t('forms.outcome', { title: t('filament.weighing.title'), outcome }),
    );
  };
  const { at, weighed } = controller.weighing;
  const id = ids[at];
  const spool = useReplica(({ tables }) => (id === undefined ? undefined : tables.spools.get(id)));
  return (
    <Modal title={t('filament.weighing.title')} description={t('filament.weighing.text')} onClose={close}>
      {id === undefined ? (
        <WeighingSummary weighed={weighed} />
      ) : (
        <form
          noValidate
          onSubmit={(event) => {
            event.preventDefault();
            controller.save();
          }}
        >
          <DraftPrompt />
          <div className="weighing-spool">
            <SpoolLabel id={id} />
            {spool && formatSpoolLocation(translator, spool)}
            <span className="muted">
              {t('filament.weighing.step', { at: number(at + 1), all: number(ids.length) })}
            </span>
          </div>
          {spool === undefined || spool.retired ? (
            <p role="alert">
              {t('filament.weighing.gone', { spool: id })} {controller.errorMessage}
            </p>
          ) : (
            <WeightFields key={id} spool={spool} controller={controller} />
          )}
          <FormHealth fields />
          <p role="status" className="muted weighing-saved">
            {controller.saved}
          </p>
          <footer className="modal-foot">
            <button
              type="button"
              className="button weighing-back"
              disabled={at === 0}
              onClick={controller.back}
            >
              {t('filament.weighing.back')}
            </button>
            <button type="button" className="button" onClick={controller.skip}>
              {t('filament.weighing.skip')}
            </button>
            {spool !== undefined && !spool.retired && (
              <BusyButton type="submit" kind="primary" busy={controller.busy}>
                {t(
                  controller.unconfirmed
                    ? 'filament.weighing.again'
                    : controller.question !== null
                      ? 'forms.saveAnyway'
                      : at + 1 < ids.length
                        ? 'filament.weighing.next'
                        : 'filament.weighing.last',
                )}
              </BusyButton>
            )}
          </footer>
        </form>
      )}
    </Modal>
  );
}

function WeighingSummary({ weighed }: Readonly<{ weighed: number }>) {
  const { t, number } = useTranslator();
  const close = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => close.current?.focus(), []);
  return (
    <>
      <p role="status" className="weighing-over">
        {weighed === 0
          ? t('filament.weighing.none')
          : t('filament.weighing.done', { count: weighed, spools: number(weighed) })}
      </p>
      <footer className="modal-foot">
        <CloseButton ref={close} />
      </footer>
    </>
  );
}

function WeightFields({ spool, controller }: Readonly<{ spool: Spool; controller: WeighingController }>) {
  const { t, grams } = useTranslator();
  const fieldId = useId();
  const field = useRef<HTMLInputElement>(null);
  const { weight, withReel } = controller.weighing;
  const reelMg = useReplica(
    ({ tables }) => spool.emptyReelMg ?? tables.filaments.get(spool.filament)?.emptyReelMg ?? null,
  );
  // Focus the input for each new spool and after an error.
  useLayoutEffect(() => field.current?.focus(), [controller.errorMessage]);
  const reelHint =
    reelMg === null ? t('filament.weighing.noReel') : t('filament.weighing.reel', { reel: grams(reelMg) });
  return (
    <>
      <p className="muted">
        {spool.spoolman.weightUnknown
          ? t('filament.spool.unweighed')
          : t('filament.weighing.now', {
              remaining:
                spool.weightDoubts.length > 0
                  ? t('filament.about.weight', { weight: grams(spool.remainingMg) })
                  : grams(spool.remainingMg),
              total: grams(spool.totalMg),
            })}{' '}
        {spool.reservedMg > 0 && t('filament.weighing.reserved', { amount: grams(spool.reservedMg) })}
      </p>
      <fieldset className="fields" disabled={controller.unconfirmed !== null}>
        <div className="field">
          <label htmlFor={fieldId}>{t(withReel ? 'filament.weighing.gross' : 'filament.weighing.net')}</label>
          <input
            ref={field}
            id={fieldId}
            name="weight"
            type="text"
            inputMode="decimal"
            className="numeric"
            autoComplete="off"
            // `disabled` would drop the focus.
            readOnly={controller.busy}
            value={weight}
            aria-invalid={controller.errorMessage !== null}
            aria-describedby={`${fieldId}-below ${fieldId}-said`}
            onChange={(event) => controller.setWeight(event.target.value)}
          />
          <p id={`${fieldId}-below`} className="hint">
            {withReel ? reelHint : t('filament.weighing.netHint')}
          </p>
        </div>
        <label className="check field-check">
          <input
            type="checkbox"
            checked={withReel}
            aria-disabled={controller.busy}
            onChange={(event) => controller.setWithReel(event.target.checked)}
          />
          {t('filament.weighing.withReel')}
        </label>
      </fieldset>
      <FormError id={`${fieldId}-said`} message={controller.errorMessage ?? controller.question} />
    </>
  );
}
