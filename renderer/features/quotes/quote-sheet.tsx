import { priceOf, taxOf } from '#shared/domain/orders/price.ts';
import type { Order, OrderLine } from '#shared/domain/orders/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { PaperFacts } from '../../components/paper.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopName, useShopSettings } from '../../store/replica/replica-store.ts';
import { contentsOf } from '../orders/colours.ts';
import { LineName, useCatalogue } from '../orders/line-name.tsx';
import { customerReferenceOf } from '#shared/domain/orders/number.ts';
import { useReportFormats } from '../reports/formats.ts';

/** The page that the customer reads, so it shows neither costs nor the order's note. */
export function QuoteSheet({ quote }: Readonly<{ quote: Order }>) {
  const { t, day, number } = useTranslator();
  const shop = useShopName();
  const { currency, businessName, shopAddress, taxNumber, logo } = useShopSettings();
  const { money } = useReportFormats(quote.currency ?? currency);
  const { id, customer, createdAt, expiresAt, dueAt, leadDays, setupCents, shippingCents, taxPercent } =
    quote;
  const discountCents = quote.discountCents + sumBy(quote.lines, 'discountCents');
  const price = priceOf(quote);
  const items = Map.groupBy(quote.items, ({ line }) => line);
  const catalogue = useCatalogue();
  // A slip leaves out a part's usual material, but the price depends on it.
  const withMaterial = (line: OrderLine) => {
    const isNamed = items
      .get(line.id)
      ?.some((item) => contentsOf(catalogue, item).some(({ material }) => material));
    return isNamed ? line : { ...line, name: joinFacts(line.name, line.material) };
  };
  const ifPriced = (cents: number) => (price.complete ? money(cents) : '–');
  const facts = [
    [t('forms.fields.customer'), customer],
    [t('orderScreens.reference'), customerReferenceOf(quote)],
    [t('sales.quote.date'), day(createdAt)],
    [t('sales.quote.validUntil'), expiresAt && day(expiresAt)],
    dueAt === null
      ? [t('sales.quote.leadTime'), leadDays === null ? null : t('sales.quote.days', { count: leadDays })]
      : [t('sales.quote.readyBy'), day(dueAt)],
  ].filter(([, value]) => value);
  const charges = [
    ...quote.work,
    ...[
      { name: t('sales.fields.setupCents'), priceCents: setupCents },
      { name: t('sales.quote.shipping'), priceCents: shippingCents },
    ].filter(({ priceCents }) => priceCents > 0),
  ];
  const sums = [
    [t('sales.fields.discountCents'), discountCents && money(-discountCents)],
    [t('sales.quote.subtotal'), taxPercent && ifPriced(price.cents ?? 0)],
    [t('sales.quote.tax', { percent: number(taxPercent ?? 0) }), taxPercent && ifPriced(taxOf(quote))],
    [t('orderScreens.total'), ifPriced((price.cents ?? 0) + taxOf(quote))],
  ].filter(([, value]) => value);
  return (
    <div className="paper quote">
      <div className="quote-head">
        <address>
          <strong>{businessName || shop}</strong>
          {shopAddress && <p>{shopAddress}</p>}
          {taxNumber && <p>{t('sales.quote.taxNumber', { number: taxNumber })}</p>}
        </address>
        {logo && <img src={logo} alt="" />}
      </div>
      <h3>{t('sales.quote.named', { id })}</h3>
      <PaperFacts facts={facts} />
      <table>
        <thead>
          <tr>
            {(['item', 'quantity', 'unitPrice', 'total'] as const).map((column) => (
              <th key={column} scope="col">
                {t(`orderScreens.${column}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {quote.lines.map((line) => (
            <tr key={line.id}>
              <th scope="row">
                <LineName line={withMaterial(line)} items={items.get(line.id) ?? []} onSlip />
              </th>
              <td>{number(line.quantity)}</td>
              {[1, line.quantity].map((units, column) => (
                <td key={column}>{line.priceCents === null ? '–' : money(line.priceCents * units)}</td>
              ))}
            </tr>
          ))}
          {charges.map(({ name, priceCents }, position) => (
            <tr key={`charge${position}`}>
              <th scope="row" colSpan={3}>
                {name}
              </th>
              <td>{money(priceCents)}</td>
            </tr>
          ))}
        </tbody>
        {/* A footer would be repeated on every page. */}
        <tbody className="quote-sums">
          {sums.map(([name, value]) => (
            <tr key={name}>
              <th scope="row" colSpan={3}>
                {name}
              </th>
              <td>{value}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {quote.terms && (
        <div className="quote-terms">
          <h4>{t('sales.quote.terms')}</h4>
          <p>{quote.terms}</p>
        </div>
      )}
    </div>
  );
}
