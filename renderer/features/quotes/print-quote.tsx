import { Printer } from 'lucide-react';
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { offerOf } from '#shared/dispatch/quote-offer.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { findPart } from '#shared/domain/parts/plates.ts';
import { hasModel } from '#shared/domain/slicing/tasks.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { useClients } from '../../store/clients.ts';
import { newKey } from '../../store/commands/command-client.ts';
import { formatOutcome } from '../../store/commands/format-outcome.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSetting } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { useLibrary } from '../files/parts.ts';
import { Quote } from '../models/quote.tsx';
import { MissingCharges } from '../orders/page/adjustments.tsx';
import { CostGaps } from '../reports/cost-gaps.tsx';
import { QuoteSheet } from './quote-sheet.tsx';
import { useQuoteEstimate } from './use-quote-estimate.ts';

const lacksPrices = ({ lines }: Order) => lines.some(({ priceCents }) => priceCents === null);

/** Saves what the estimate has filled in before it prints, so that the order will be what the customer has read. */
export function PrintQuote({ order }: Readonly<{ order: Order }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { commandClient } = useClients();
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<string | null>(null);
  const usualDays = useShopSetting('leadDays');
  const state = useQuoteEstimate(order);
  const estimate = state?.result?.estimated.ok ? state.result.estimated : undefined;
  const isWorking = state !== null && state.result === null && !state.hasFailed;
  const offer = estimate ? offerOf(order, estimate, state?.result?.now ?? 0, usualDays) : order;
  const print = async () => {
    if (lacksPrices(order) || offer.leadDays !== order.leadDays) {
      const lines = offer.lines.map(({ id, quantity, priceCents }) => ({ id, quantity, priceCents }));
      setBusy(true);
      const outcome = await commandClient.send(
        { type: 'order.edit', id: order.id, leadDays: offer.leadDays, lines },
        newKey(),
      );
      setBusy(false);
      setError(outcome.kind === 'accepted' ? null : formatOutcome(translator, outcome));
      if (outcome.kind !== 'accepted') return;
    }
    window.print();
  };
  return (
    <Modal wide title={t('sales.quote.print')} onClose={closeDialog}>
      {lacksPrices(order) && !isWorking && (
        <>
          <p className="cost-gap">
            <span className="hint">
              {t(lacksPrices(offer) ? 'sales.quote.unpriced' : 'sales.quote.suggested')}
            </span>
            <DialogButton
              needs="order.edit"
              dialog={{ form: 'order.edit', id: order.id }}
              className="button small"
              returns
            >
              {t('sales.quote.enterPrices')}
            </DialogButton>
          </p>
          {state && <Slicing quote={order} />}
          {estimate && <CostGaps open={estimate.summary.openJobs} />}
          <MissingCharges order={order} unpriced={estimate?.summary.unpriced ?? []} />
        </>
      )}
      {isWorking && <p className="hint">{t('estimate.working')}</p>}
      <div className="quote-preview">
        <QuoteSheet quote={offer} />
      </div>
      <ErrorAlert message={error} />
      <footer className="modal-foot">
        <CloseButton />
        <BusyButton
          kind="primary"
          busy={busy}
          disabled={isWorking || lacksPrices(offer)}
          icon={<Printer size={15} />}
          onClick={() => void print()}
        >
          {t('orderScreens.slip.print')}
        </BusyButton>
      </footer>
      {createPortal(
        <div className="print-pages">
          <style>{'@page { margin: 18mm }'}</style>
          <QuoteSheet quote={offer} />
        </div>,
        document.body,
      )}
    </Modal>
  );
}

/** Has the models without a price sliced, and says what each waits for. */
function Slicing({ quote }: Readonly<{ quote: Order }>) {
  const library = useLibrary();
  return quote.lines.map(({ id, name, part: partId, material, quantity, priceCents }) => {
    const part = findPart(library, partId);
    return (
      priceCents === null &&
      hasModel(part) && (
        <div key={id} className="quote-slicing">
          <span className="file">{name}</span>
          <Quote part={part} material={material} quantity={quantity} />
        </div>
      )
    );
  });
}
