import { Check, Printer } from 'lucide-react';
import { finishOf, offerOf } from '#shared/dispatch/quote-offer.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { isPriced } from '#shared/domain/orders/price.ts';
import { hasOpenTerms, quoteOf } from '#shared/domain/orders/quote.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { findPart } from '#shared/domain/parts/plates.ts';
import { hasModel } from '#shared/domain/slicing/tasks.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { PrintPages } from '../../components/paper.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useSendCommand } from '../../store/commands/use-send-command.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSettings } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { useLibrary } from '../files/parts.ts';
import { asOneCommand } from '../files/queue-plates.ts';
import { Quote } from '../models/quote.tsx';
import { MissingCharges } from '../orders/page/adjustments.tsx';
import { CostGaps } from '../reports/cost-gaps.tsx';
import { QuoteSheet } from './quote-sheet.tsx';
import { ShopDetailsButton } from './shop-details.tsx';
import { useQuoteEstimate } from './use-quote-estimate.ts';

const lacksPrices = (order: Order) => !isPriced(order);

/** Each page says whose it is. `CSS.escape` keeps an id from ending the string. */
const pageStyle = (title: string) => `@page {
  margin: 18mm;
  @top-left { content: '' }
  @bottom-left { content: '${CSS.escape(title)}'; font: 9pt sans-serif }
  @bottom-right { content: counter(page) ' / ' counter(pages); font: 9pt sans-serif }
}`;

/** The page's title becomes the name of the PDF file. */
function printAs(title: string): void {
  const usual = document.title;
  document.title = title;
  window.print();
  document.title = usual;
}

type QuoteProps = Readonly<{
  order: Order;
  /** It leads to accepting the quote, and not to printing it. */
  accepts?: boolean | undefined;
}>;

/** However it is left, it saves what the estimate has filled in, so that the order will be what was shown. */
export function PrintQuote({ order: stored, accepts = false }: QuoteProps) {
  const { t } = useTranslator();
  const { busy, errorMessage, send } = useSendCommand();
  const runCommand = useRunCommand();
  const { leadDays: usualDays, shopAddress } = useShopSettings();
  const order = quoteOf(stored) ?? stored;
  const { id } = order;
  const state = useQuoteEstimate(stored);
  const estimate = state?.result?.estimated.ok ? state.result.estimated : undefined;
  const isWorking = hasOpenTerms(order) && state !== null && state.result === null && !state.hasFailed;
  const offer = estimate ? offerOf(order, estimate, state?.result?.now ?? 0, usualDays) : order;
  const lines = offer.lines.map((line) => ({
    id: line.id,
    quantity: line.quantity,
    priceCents: line.priceCents,
  }));
  const edits: SingleInput[] =
    estimate && hasOpenTerms(order) ? [{ type: 'order.edit', id, leadDays: offer.leadDays, lines }] : [];
  const title = t('sales.quote.named', { id });
  const print = async () => {
    if (edits.length === 0 || (await send(asOneCommand(edits)))) printAs(title);
  };
  const accept = async () => {
    if (await send(asOneCommand([...edits, { type: 'order.accept', id }]))) closeDialog();
  };
  const close = () => {
    if (edits.length > 0 && !lacksPrices(offer) && errorMessage === null)
      runCommand(asOneCommand(edits), `order:${id}`);
    closeDialog();
  };
  return (
    <Modal wide title={t(accepts ? 'sales.quote.accept' : 'sales.quote.print')} onClose={close}>
      {stored.state === 'quote' && lacksPrices(order) && !isWorking && (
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
      {estimate && finishOf(estimate) === null && offer.leadDays !== order.leadDays && (
        <p className="hint">{t('sales.quote.usualDays')}</p>
      )}
      {!accepts && (
        <Allowed needs="settings.edit">
          <p className="cost-gap">
            {shopAddress === '' && <span className="hint">{t('sales.details.missing')}</span>}
            <ShopDetailsButton quote={id} />
          </p>
        </Allowed>
      )}
      <div className="paper-preview quote-preview">
        <QuoteSheet quote={offer} />
      </div>
      <ErrorAlert message={errorMessage} />
      <footer className="modal-foot">
        <CloseButton />
        <BusyButton
          kind="primary"
          busy={busy}
          disabled={isWorking || (!accepts && lacksPrices(offer))}
          icon={accepts ? <Check size={15} /> : <Printer size={15} />}
          onClick={() => void (accepts ? accept() : print())}
        >
          {t(accepts ? 'sales.quote.accept' : 'orderScreens.slip.print')}
        </BusyButton>
      </footer>
      <PrintPages>
        <style>{pageStyle(title)}</style>
        <QuoteSheet quote={offer} />
      </PrintPages>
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
