/** One question, with the fields that answer it. */
import { type ReactNode, useCallback } from 'react';
import { useController, useFormContext, useWatch } from 'react-hook-form';
import type { Question } from '#shared/domain/orders/questions.ts';
import { WITHHELD } from '#shared/domain/catalogue/option-schema.ts';
import type { Product } from '#shared/domain/catalogue/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { CheckboxField, Field, TextField } from '../../../components/forms/fields.tsx';
import { PickerField } from '../../../components/forms/picker-field.tsx';
import type { PickerOption } from '../../../components/forms/picker-rows.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { ifShort } from '../../../lib/if-short.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useTable } from '../../../store/replica/replica-store.ts';
import { type OpenDialog, openDialog, reopenAfterwards, useUiStore } from '../../../store/ui-store.ts';
import { useLibrary } from '../../files/parts.ts';
import { parsePurpose } from '../../products/options/option-values.ts';
import { PartTicks } from '../../products/options/part-ticks.tsx';
import { formatPart } from '../../products/options/purposes.ts';
import { partOption, printableParts, productOption, productsOnSale } from '../../today/record-pickers.tsx';
import { ColourField } from '../form/choice-fields.tsx';
import { useSetValues } from '../form/use-set-values.ts';
import { formatValue, shownSku } from '../format-order.ts';
import { optionCalled, partsToChoose, type QuestionOf } from './choices.ts';
import { appliesToParts, detailField, LEAVE_OUT, mayNameColour, type Row } from './plan.ts';

const MAX_NAMED = 3;

type LayoutProps = Readonly<{
  title: string;
  detail?: string | undefined;
  question: Question;
  children: ReactNode;
}>;

function Layout({ title, detail, question, children }: LayoutProps) {
  const { t } = useTranslator();
  const orders = useTable('orders');
  const [first = '', ...others] = distinct(question.lines.map(({ order }) => order));
  const name = orders.get(first)?.customer ?? first;
  return (
    <div role="group" aria-label={title} className="question">
      <div>
        <p className="question-title">{title}</p>
        <p className="hint">
          {joinFacts(
            detail,
            others.length > 0 ? t('orderScreens.andMore', { name, count: others.length }) : name,
          )}
        </p>
      </div>
      <div className="question-answer">{children}</div>
    </div>
  );
}

/** Opens another form, and comes back to the answers so far. */
function Detour({ to, children }: Readonly<{ to: OpenDialog; children: string }>) {
  const open = () => {
    const { dialog, draft } = useUiStore.getState();
    openDialog(to);
    if (dialog) reopenAfterwards(dialog, draft);
  };
  return (
    <button type="button" className="button" onClick={open}>
      {children}
    </button>
  );
}

function Suggestion({
  row: { field, chosen, suggested },
  label,
}: Readonly<{ row: Row; label: string | undefined }>) {
  const { t } = useTranslator();
  const setValues = useSetValues();
  const { setFocus } = useFormContext<Values>();
  if (chosen !== '' || suggested === undefined || label === undefined) return null;
  const use = () => {
    setValues(() => ({ [field]: suggested }));
    setFocus(field);
  };
  return (
    <button type="button" className="button" onClick={use}>
      {t('optionScreens.answers.suggested', { answer: label })}
    </button>
  );
}

/** A SKU that no product has. */
export function ItemQuestion({ row }: Readonly<{ row: Row<QuestionOf<'product'>> }>) {
  const translator = useTranslator();
  const { t } = translator;
  const products = useTable('products');
  const library = useLibrary();
  const { question, field, chosen, suggested } = row;
  const { sku, name } = question;
  const product = products.get(/^product\/(.*)/s.exec(chosen)?.[1]);
  const values = useCallback(
    () => [
      ...productsOnSale(products).map((id) => `product/${id}`),
      ...printableParts(library).map((id) => `part/${id}`),
      ...Object.values(LEAVE_OUT),
    ],
    [products, library],
  );
  const describe = useCallback(
    (value: string): PickerOption => {
      const id = value.slice(value.indexOf('/') + 1);
      if (value === LEAVE_OUT.once || value === LEAVE_OUT.always)
        return { value, title: t(`optionScreens.answers.${value}`) };
      if (value.startsWith('part/')) {
        const part = partOption(translator, library, id);
        return { ...part, value, title: t('optionScreens.answers.fromPart', { name: part.title }) };
      }
      const product = products.get(id);
      return product ? { ...productOption(product), value } : { value, title: t('optionScreens.choose') };
    },
    [products, library, translator, t],
  );
  return (
    <Layout title={name} detail={shownSku(question)} question={question}>
      <PickerField
        name={field}
        label={t('optionScreens.answers.whichProduct')}
        defaultValue={chosen}
        values={values}
        describe={describe}
      />
      {product && mayNameColour(question, product) && (
        <ColourField name={detailField(field, 'colour')} parts={product.parts} />
      )}
      {chosen.startsWith('part/') && (
        <TextField
          name={detailField(field, 'quantity')}
          label={t('products.fields.quantity')}
          defaultValue="1"
          numeric
        />
      )}
      {chosen === '' && (
        <div className="option-foot">
          <Suggestion row={row} label={suggested && describe(suggested).title} />
          <Detour to={{ form: 'product.create', sku }}>{t('optionScreens.answers.newProduct')}</Detour>
        </div>
      )}
    </Layout>
  );
}

function AnswerSelect({ row, label }: Readonly<{ row: Row; label: string }>) {
  const { t } = useTranslator();
  const { field, chosen, choices, suggested } = row;
  const { ref, name, onChange } = useController<Partial<Values>>({ name: field, defaultValue: chosen }).field;
  return (
    <>
      <Field name={field} label={label}>
        {(control) => (
          <select {...control} ref={ref} name={name} value={chosen} onChange={onChange}>
            <option value="">{t('optionScreens.choose')}</option>
            {choices.map(({ id, label }) => (
              <option key={id} value={id}>
                {label}
              </option>
            ))}
          </select>
        )}
      </Field>
      <Suggestion row={row} label={choices.find(({ id }) => id === suggested)?.label} />
    </>
  );
}

type ProductQuestionProps = Readonly<{ row: Row; product: Product; isNew: boolean }>;

/** An option, a value or a combination that the product does not know. */
export function ProductQuestion({ row, product, isNew }: ProductQuestionProps) {
  const { t } = useTranslator();
  const { question, field, chosen, choices, variant } = row;
  if (question.type === 'product') return null;
  if (question.type === 'combination')
    return (
      <Layout title={question.values.map(formatValue).join(', ')} question={question}>
        <p>{t('optionScreens.answers.combination')}</p>
        <div className="option-foot">
          {!isNew && (
            <Detour to={{ form: 'product.edit', id: product.id }}>
              {t('optionScreens.answers.editProduct')}
            </Detour>
          )}
          <EditOrders question={question} />
        </div>
      </Layout>
    );
  if (question.type === 'texts') {
    const { value, entries, quantity } = question;
    const isOneForEach = entries.length === quantity;
    const listed = entries.map((entry) => t('optionScreens.quoted', { value: entry }));
    return (
      <Layout title={t('optionScreens.answers.texts', { value, count: quantity })} question={question}>
        <AnswerSelect row={row} label={t('optionScreens.answers.whatToPrint')} />
        {chosen !== 'sameOnAll' && (
          <p className="hint">
            {isOneForEach
              ? listed.join(', ')
              : t('refusals.textCount', { entries: entries.length, quantity })}
          </p>
        )}
        {chosen === '' && (
          <div className="option-foot">
            <EditOrders question={question} />
          </div>
        )}
      </Layout>
    );
  }
  if (question.type === 'declined')
    return (
      <Layout title={formatValue(question)} question={question}>
        <AnswerSelect row={row} label={t('optionScreens.answers.whatToPrint')} />
      </Layout>
    );
  if (question.type === 'option') {
    const examples = question.values.slice(0, MAX_NAMED).flatMap((value) => ifShort(value, 40) || []);
    const detail = question.values.includes(WITHHELD)
      ? t('optionScreens.answers.withheld')
      : examples.join(', ');
    return (
      <Layout title={question.option} detail={detail} question={question}>
        <AnswerSelect row={row} label={t('optionScreens.kind')} />
        {product.parts.length > 1 && appliesToParts(parsePurpose(chosen).kind) && (
          <Ticks
            field={field}
            product={product}
            positions={[...product.parts.keys()]}
            label={t('optionScreens.appliesTo')}
            hint={t('optionScreens.wholeProduct')}
          />
        )}
      </Layout>
    );
  }
  const { option, kind, value } = question;
  const scope = variant ? 'once' : 'remember';
  const isOwn = choices.length === 0 || chosen === 'own';
  return (
    <Layout
      title={value === '' ? t('optionScreens.answers.missing', { option }) : formatValue(question)}
      detail={variant}
      question={question}
    >
      {choices.length > 0 && <AnswerSelect row={row} label={t('optionScreens.answers.whatToPrint')} />}
      {row.likelyPart && <SuggestedPart {...row.likelyPart} />}
      {isOwn && kind === 'quantity' && (
        <TextField name={detailField(field, 'quantity')} label={t('optionScreens.times')} numeric />
      )}
      {isOwn && kind === 'parts' && <OwnParts field={field} product={product} option={option} />}
      {value === '' && chosen.startsWith('same/') && (
        <CheckboxField name={detailField(field, scope)} label={t(`optionScreens.answers.${scope}`)} />
      )}
      {value === '' && chosen === '' && (
        <div className="option-foot">
          <EditOrders question={question} />
        </div>
      )}
    </Layout>
  );
}

function SuggestedPart({ id, values }: NonNullable<Row['likelyPart']>) {
  const { t } = useTranslator();
  const name = useLibrary().parts.get(id)?.name ?? id;
  const setValues = useSetValues();
  return (
    <button type="button" className="button" onClick={() => setValues(() => values)}>
      {t('optionScreens.answers.suggested', { answer: name })}
    </button>
  );
}

function EditOrders({ question }: Readonly<{ question: Question }>) {
  const { t } = useTranslator();
  const orders = useTable('orders');
  return distinct(question.lines.map(({ order }) => order))
    .slice(0, MAX_NAMED)
    .map((id) => (
      <Detour key={id} to={{ form: 'order.edit', id }}>
        {t('optionScreens.answers.editOrder', { name: orders.get(id)?.customer ?? id })}
      </Detour>
    ));
}

type TicksProps = Readonly<{
  field: string;
  product: Product;
  positions: readonly number[];
  label: string;
  hint?: string;
}>;

function Ticks({ field, product, positions, label, hint }: TicksProps) {
  const translator = useTranslator();
  const library = useLibrary();
  const name = detailField(field, 'parts');
  const isBlank = !useWatch<Partial<Values>>({ name });
  const parts = product.parts.flatMap((part, position) =>
    positions.includes(position)
      ? { key: String(position), label: formatPart(translator, library, part) }
      : [],
  );
  return <PartTicks name={name} label={label} parts={parts} hint={isBlank ? hint : undefined} />;
}

/** What a value prints: some of the product's parts, and perhaps one that it does not have yet. */
function OwnParts({
  field,
  product,
  option: name,
}: Readonly<{ field: string; product: Product; option: string }>) {
  const translator = useTranslator();
  const { t } = translator;
  const library = useLibrary();
  const option = optionCalled(product, name);
  const added = useWatch<Partial<Values>>({ name: detailField(field, 'part') });
  const values = useCallback(() => ['', ...printableParts(library)], [library]);
  const describe = useCallback(
    (value: string) =>
      value === '' ? { value, title: t('optionScreens.noValue') } : partOption(translator, library, value),
    [library, translator, t],
  );
  return (
    <>
      {option.parameter !== null && (
        <TextField
          name={detailField(field, 'argument')}
          label={t('optionScreens.argument', { name: option.parameter })}
        />
      )}
      <Ticks
        field={field}
        product={product}
        positions={partsToChoose(product, option).open}
        label={t('optionScreens.prints')}
      />
      <PickerField
        name={detailField(field, 'part')}
        label={t('optionScreens.answers.anotherPart')}
        values={values}
        describe={describe}
      />
      {added && (
        <TextField
          name={detailField(field, 'quantity')}
          label={t('products.fields.quantity')}
          defaultValue="1"
          numeric
        />
      )}
    </>
  );
}
