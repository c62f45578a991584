import { useEffect, useEffectEvent } from 'react';
import { Parts } from '#shared/domain/quantities.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { newKey } from '../../store/commands/command-client.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord } from '../../store/replica/replica-store.ts';
import { type ModelProps, SlicingStatus, useSlicingState } from './model-facts.tsx';

/** Longer than the gap between the digits of a quantity. */
const DEBOUNCE_MS = 400;

type QuoteProps = ModelProps &
  Readonly<{
    material: string | null;
    /** How many to slice for. Zero if the saved order asks for them already. */
    quantity: number;
  }>;

/** Has a line's model sliced while its order is being written, and says what the quote waits for. */
export function Quote({ part, material, quantity }: QuoteProps) {
  const { t } = useTranslator();
  const { commandClient } = useClients();
  const state = useSlicingState(part, material);
  const canSlice = state?.code !== 'noProfile' && state?.code !== 'noSlicer';
  const { id } = part;
  const claim = useRecord('slicings', id)?.attempts.find(({ problem }) => problem === null);
  // If this is lost, saving the order asks for the same.
  const request = useEffectEvent(() =>
    commandClient.send({ type: 'part.slice', id, quantity, material }, newKey()),
  );
  useEffect(() => {
    if (!canSlice || !Parts.safeParse(quantity).success) return;
    const timer = setTimeout(() => void request(), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [id, material, quantity, canSlice]);
  // After a change of quantity, the part has a plate already, but the quote is going to change.
  if (claim && canSlice)
    return <SlicingStatus state={{ code: 'slicing', percent: claim.percent }} material={material} />;
  if (state === null) return null;
  if (state.code === 'noProfile') return <p className="muted">{t('slicing.noQuote')}</p>;
  return (
    <div className="button-row">
      <SlicingStatus state={state} material={material} />
      {canSlice && (
        <DialogButton needs="part.approve" dialog={{ form: 'part.approve', id, inForm: true }} returns>
          {t(state.code === 'review' ? 'slicing.check' : 'slicing.adjust')}
        </DialogButton>
      )}
    </div>
  );
}
