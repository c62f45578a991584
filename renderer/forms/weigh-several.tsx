import { useId, useLayoutEffect, useRef } from 'react';
import type { Spool } from '../../shared/domain/model.ts';
import { BusyButton } from '../parts/busy-button.tsx';
import { FormHealth } from '../parts/form-health.tsx';
import { FormSaid } from '../parts/form-said.tsx';
import { Modal } from '../parts/modal.tsx';
import { SpoolLine } from '../parts/spool-line.tsx';
import { closeDialog } from '../store/desk.ts';
import { useWords } from '../store/language.ts';
import { leaveForm } from '../store/leave-form.ts';
import { useReplica } from '../store/replica.ts';
import { outcomeWords } from '../view/outcome.ts';
import { Unfinished } from './unfinished.tsx';
import { useWeighing } from './use-weighing.ts';
import type { WeighingHere } from './use-weighing.ts';

/** Weighs spools one by one; Enter saves and advances. Each weight is a separate command. */
export function WeighSeveral({ ids }: Readonly<{ ids: readonly string[] }>) {
  const words = useWords();
  const { t, number } = words;
  const here = useWeighing(ids);
  const close = () => {
    const outcome = outcomeWords(words, { kind: 'unknown' });
    // A command in flight reports its own outcome.
    leaveForm(
      here.busy ? null : here.doubt,
      t('forms.outcome', { title: t('filament.weighing.title'), outcome }),
    );
  };
  const { at, weighed } = here.weighing;
  const id = ids[at];
  const spool = useReplica(({ tables }) => (id === undefined ? undefined : tables.spools.get(id)));
  return (
    <Modal title={t('filament.weighing.title')} description={t('filament.weighing.text')} onClose={close}>
      {id === undefined ? (
        <Over weighed={weighed} />
      ) : (
        <form
          noValidate
          onSubmit={(event) => {
            event.preventDefault();
            here.save();
          }}
        >
          <Unfinished />
          <div className="weighing-spool">
            <SpoolLine id={id} />
            <span className="muted">
              {t('filament.weighing.step', { at: number(at + 1), all: number(ids.length) })}
            </span>
          </div>
          {spool === undefined || spool.retired ? (
            <p role="alert">
              {t('filament.weighing.gone', { id })} {here.said}
            </p>
          ) : (
            <Scales key={id} spool={spool} here={here} />
          )}
          <FormHealth fields />
          <p role="status" className="muted weighing-saved">
            {here.saved}
          </p>
          <footer className="modal-foot">
            <button type="button" className="button weighing-back" disabled={at === 0} onClick={here.back}>
              {t('filament.weighing.back')}
            </button>
            <button type="button" className="button" onClick={here.skip}>
              {t('filament.weighing.skip')}
            </button>
            {spool !== undefined && !spool.retired && (
              <BusyButton type="submit" kind="primary" busy={here.busy}>
                {t(
                  here.doubt
                    ? 'filament.weighing.again'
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

function Over({ weighed }: Readonly<{ weighed: number }>) {
  const { t, number } = useWords();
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
        <button ref={close} type="button" className="button primary" onClick={closeDialog}>
          {t('filament.weighing.stop')}
        </button>
      </footer>
    </>
  );
}

function Scales({ spool, here }: Readonly<{ spool: Spool; here: WeighingHere }>) {
  const { t, grams } = useWords();
  const fieldId = useId();
  const field = useRef<HTMLInputElement>(null);
  const { weight, withReel } = here.weighing;
  const reelMg = useReplica(
    ({ tables }) => spool.emptyReelMg ?? tables.filaments.get(spool.filament)?.emptyReelMg ?? null,
  );
  // Focus the input for each new spool and after an error.
  useLayoutEffect(() => field.current?.focus(), [here.said]);
  const reelHint =
    reelMg === null ? t('filament.weighing.noReel') : t('filament.weighing.reel', { reel: grams(reelMg) });
  return (
    <>
      <p className="muted">
        {t('filament.weighing.now', { remaining: grams(spool.remainingMg), total: grams(spool.totalMg) })}{' '}
        {spool.reservedMg > 0 && t('filament.weighing.reserved', { amount: grams(spool.reservedMg) })}
      </p>
      <fieldset className="fields" disabled={here.doubt !== null}>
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
            readOnly={here.busy}
            value={weight}
            aria-invalid={here.said !== null}
            aria-describedby={`${fieldId}-below ${fieldId}-said`}
            onChange={(event) => here.type(event.target.value)}
          />
          <p id={`${fieldId}-below`} className="hint">
            {withReel ? reelHint : t('filament.weighing.netHint')}
          </p>
        </div>
        <label className="check field-check">
          <input
            type="checkbox"
            checked={withReel}
            aria-disabled={here.busy}
            onChange={(event) => here.weighWithReel(event.target.checked)}
          />
          {t('filament.weighing.withReel')}
        </label>
      </fieldset>
      <FormSaid id={`${fieldId}-said`} sentence={here.said} />
    </>
  );
}
