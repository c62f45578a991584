/** The lines of the order form and the product form. */
import { X } from 'lucide-react';
import { useEffect, useEffectEvent, useState } from 'react';
import { flushSync } from 'react-dom';
import { useFormContext, useWatch } from 'react-hook-form';
import { inColours } from '#shared/domain/catalogue/colours.ts';
import { termsOf } from '#shared/domain/catalogue/variants.ts';
import { type Order, shippedUnits } from '#shared/domain/orders/schema.ts';
import { findPart, platesFor } from '#shared/domain/parts/plates.ts';
import type { PartChoice } from '#shared/domain/parts/schema.ts';
import { sameText } from '#shared/domain/text.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { hasModel } from '#shared/domain/slicing/tasks.ts';
import { TextField } from '../../../components/forms/fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { Suggestions } from '../../files/suggestions.tsx';
import { PartThumbnail } from '../../files/thumbnail.tsx';
import { unitsInStock } from '../../products/selectors.ts';
import { requiredBy } from '../colours.ts';
import { useCatalogue } from '../line-name.tsx';
import { ColourField, GuessedQuantities, PartDetails } from './choice-fields.tsx';
import {
  ADD_FIELD,
  choiceIn,
  lineField,
  lineKeys,
  lineTexts,
  type LineTexts,
  removeLine,
  removeNewVersions,
  removeRepeats,
  storedIdOf,
  withPart,
} from './lines.ts';
import { configureLine, hasColourField, offeredBy, productWith } from './line-options.ts';
import { useSetValues } from './use-set-values.ts';
import { useOptionContext, ValueFields } from './value-fields.tsx';
import { formatValues, parseValues } from './values-text.ts';
import { shownSku } from '../format-order.ts';
import { formatPriceInput } from '../../../components/forms/format-input.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { MaterialField } from '../../filament/forms/product-fields.tsx';
import { ModelSize, ModelWarnings } from '../../models/model-facts.tsx';
import { Quote } from '../../models/quote.tsx';
import { useMoney } from '../figures.tsx';
import { ScaleField, useScaledPart } from '../../models/scale.tsx';
import { Allowed } from '../../../components/allowed.tsx';

type LineRowsProps = Readonly<{
  order?: Order | undefined;
  /** The order has ended, so only its prices can change. */
  isLocked?: boolean;
  /** The lines are a product's parts. */
  inProduct?: boolean;
  /** The price to offer for each line, in their order. */
  suggestedCents?: readonly (number | null)[] | undefined;
}>;

export function LineRows({ suggestedCents, ...props }: LineRowsProps) {
  const { t } = useTranslator();
  const values = useWatch<Values>();
  const shop = useCatalogue();
  const keys = lineKeys(values);
  const parts = keys.map((key) => choiceIn(shop, lineTexts(values, key)).part);
  const setValues = useSetValues();
  const keepOneLine = useEffectEvent(() => {
    setValues((current) => removeNewVersions(shop, current));
    setValues((current) => removeRepeats(shop, current, props.inProduct));
  });
  const partIds = parts.join();
  useEffect(() => keepOneLine(), [partIds]);
  if (keys.length === 0) return <p className="order-drop muted">{t('orderScreens.form.drop')}</p>;
  const nameOf = (part?: string) => findPart(shop, part)?.name;
  const hasNamesake = (part?: string) =>
    parts.some((other) => other !== part && nameOf(other) === nameOf(part));
  return (
    <div className="order-lines">
      <Suggestions about={parts} />
      {keys.map((key, position) => (
        <LineRow
          key={key}
          line={key}
          texts={lineTexts(values, key)}
          hasNamesake={hasNamesake(parts[position])}
          suggested={suggestedCents?.[position] ?? null}
          {...props}
        />
      ))}
    </div>
  );
}

type LineProps = LineRowsProps &
  Readonly<{
    line: string;
    texts: LineTexts;
    /** Another line's part has the same name, so this one shows its printer models. */
    hasNamesake: boolean;
    suggested: number | null;
  }>;

function LineRow({ line, texts, hasNamesake, suggested, order, inProduct, ...props }: LineProps) {
  const { t, number, modelName } = useTranslator();
  const { setFocus } = useFormContext<Values>();
  const setValues = useSetValues();
  const shop = useCatalogue();
  const stored = order?.lines.find(({ id }) => id === storedIdOf(line));
  const isShipped = order !== undefined && stored !== undefined && shippedUnits(order, stored) > 0;
  const isLocked = isShipped || props.isLocked;
  const context = useOptionContext();
  const product = shop.products.get(stored?.product) ?? productWith(shop.products, texts.sku);
  const hasColour = product === undefined || hasColourField(context, product, stored);
  const choice = texts.sku === '' ? choiceIn(shop, texts) : undefined;
  const uncoloured = choice ? [{ ...choice, colour: null, quantity: 1 }] : (product?.parts ?? []);
  const configured = product && configureLine(context, product, hasColour ? texts : { ...texts, colour: '' });
  const parts =
    configured?.parts ?? inColours(shop, uncoloured, texts.colour.trim() ? [texts.colour.trim()] : []);
  const { decimal } = useSchemas();
  const listPrice = product && configured && !stored ? termsOf(product, configured.choices).priceCents : null;
  const part = findPart(shop, choice?.part);
  const name = stored?.name ?? product?.name ?? part?.name ?? t('jobFiles.deleted');
  const plates = hasNamesake && choice ? platesFor(shop, choice) : [];
  const models = distinct(plates.flatMap(({ file }) => file.printerModel ?? []).map(modelName)).join(', ');
  const label = models ? `${name} (${models})` : name;
  const sku = shownSku({ sku: texts.sku, name: '' });
  const isOpen = !inProduct && !isLocked;
  const stock = isOpen && parts.length > 0 ? unitsInStock(shop, [parts]) : 0;
  // A stored line has taken its stock already.
  const toPrint = isOpen ? Number(texts.quantity) - (stored ? 0 : stock) : 0;
  const isSaved =
    order?.state !== 'quote' && stored?.quantity === toPrint && stored.material === choice?.material;
  const scale = useScaledPart('page');
  const scaleLine = (percent: number) =>
    part && void scale(part, percent, (id) => setValues((values) => withPart(values, line, id)));
  // A product's colours are its option's. Few parts keep one whatever the buyer chooses, such as a black base.
  const [showsColour, setShowsColour] = useState(!inProduct);
  if (!showsColour && texts.colour !== '') setShowsColour(true);
  const fixColour = () => {
    flushSync(() => setShowsColour(true));
    setFocus(lineField(line, 'colour'));
  };
  const remove = () => {
    setValues((values) => removeLine(values, line));
    setFocus(ADD_FIELD);
  };
  return (
    <div role="group" className="order-line" aria-label={label}>
      <div className="order-line-name">
        <PartThumbnail part={(parts[0] ?? uncoloured[0])?.part} colour={parts[0]?.colour} />
        <div>
          <p className="wrap" title={name}>
            {name}
          </p>
          <p className="hint">
            {models && `${models} · `}
            {hasModel(part) ? (
              <ModelSize part={part} />
            ) : (
              choice && <PlateFacts choice={choice} quantity={toPrint} />
            )}
            {sku}
            {isOpen &&
              (product ? parts.length > 0 : stock > 0) &&
              `${sku || choice ? ' · ' : ''}${t('orderScreens.form.inStock', { number: number(stock) })}`}
          </p>
          {isShipped && <p className="hint">{t('orderScreens.form.shippedLine')}</p>}
        </div>
      </div>
      {!isLocked && (
        <>
          <TextField
            name={lineField(line, 'quantity')}
            label={t(inProduct ? 'products.fields.quantity' : 'orderScreens.quantity')}
            numeric
          />
          {!showsColour && (
            <button type="button" className="button quiet fixed-colour" onClick={fixColour}>
              {t('products.fixColour')}
            </button>
          )}
          {hasColour && showsColour && (
            <ColourField name={lineField(line, 'colour')} parts={uncoloured} offered={product?.colours} />
          )}
        </>
      )}
      {!inProduct && (
        <Allowed needs="jobs.manage">
          <TextField
            name={lineField(line, 'priceCents')}
            label={t('orderScreens.unitPrice')}
            placeholder={formatPriceInput(listPrice, decimal)}
            numeric
          />
        </Allowed>
      )}
      {!isLocked && (
        <>
          <button
            type="button"
            className="button icon quiet"
            aria-label={t('orderScreens.form.remove', { name: label })}
            title={t('orderScreens.form.remove', { name: label })}
            onClick={remove}
          >
            <X size={15} />
          </button>
          {choice && hasModel(part) ? (
            <div className="model-line">
              <div className="model-quote">
                {isOpen && <Quote part={part} material={choice.material} quantity={isSaved ? 0 : toPrint} />}
              </div>
              <Allowed needs="jobs.manage">
                <ScaleField part={part} onScale={scaleLine} />
              </Allowed>
              <MaterialField
                name={lineField(line, 'material')}
                label={t('files.missing.material')}
                placeholder={t('forms.any')}
              />
              {suggested !== null && <SuggestedPrice line={line} cents={suggested} />}
              <ModelWarnings part={part} onScale={scaleLine} />
            </div>
          ) : (
            choice && <PartDetails line={line} choice={choice} />
          )}
          {!inProduct && (
            <ValueFields
              name={lineField(line, 'values')}
              product={product}
              options={product ? offeredBy(product) : []}
              values={parseValues(texts.values)}
              onChange={(values) => setValues(() => ({ [lineField(line, 'values')]: formatValues(values) }))}
            />
          )}
          <GuessedQuantities parts={parts} />
          {order && <StartsAgain line={line} texts={texts} order={order} />}
        </>
      )}
    </div>
  );
}

function SuggestedPrice({ line, cents }: Readonly<{ line: string; cents: number }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const setValues = useSetValues();
  const money = useMoney();
  const use = () => setValues(() => ({ [lineField(line, 'priceCents')]: formatPriceInput(cents, decimal) }));
  return (
    <button type="button" className="button" title={t('estimate.markup')} onClick={use}>
      {t('estimate.usePrice', { amount: money(cents) })}
    </button>
  );
}

/** How many parts a plate makes, and how many plates `quantity` takes. Both depend on the printers that are chosen. */
function PlateFacts({ choice, quantity }: Readonly<{ choice: PartChoice; quantity: number }>) {
  const { t, number } = useTranslator();
  const shop = useCatalogue();
  const perPlate = platesFor(shop, choice).map((plate) => plate.quantity);
  if (perPlate.length === 0) return null;
  const plates = perPlate.map((parts) => Math.ceil(quantity / parts));
  const range = (values: readonly number[]) =>
    [...new Set([Math.min(...values), Math.max(...values)])].map((value) => number(value)).join('–');
  return joinFacts(
    requiredBy(shop, choice).material,
    t('orderScreens.form.perPlate', { number: range(perPlate) }),
    quantity > 0 && t('orderScreens.form.plates', { number: range(plates), count: Math.max(...plates) }),
  );
}

/** The parts so far do not count for another colour or material. */
function StartsAgain({ line, texts, order }: Readonly<{ line: string; texts: LineTexts; order: Order }>) {
  const { t } = useTranslator();
  const stored = order.lines.find(({ id }) => id === storedIdOf(line));
  const hasBegun = useReplica(({ tables }) =>
    order.items.some(
      (item) =>
        item.line === stored?.id &&
        (item.allocated.length > 0 || item.jobs.some((id) => (tables.jobs.get(id)?.running ?? 0) > 0)),
    ),
  );
  const isSame =
    texts.values === formatValues(stored?.values) &&
    sameText(texts.colour.trim(), stored?.colour ?? '') &&
    sameText(texts.material.trim(), stored?.material ?? '');
  return (
    <p role="status" className="order-line-warning">
      {hasBegun && !isSame && t('orderScreens.form.startsAgain')}
    </p>
  );
}
