/** Asks about each product, option and value that orders wait for, once. */
import { useMemo, useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import type { QuestionShop } from '#shared/domain/orders/questions.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { PartThumbnail } from '../../files/thumbnail.tsx';
import { allOf } from '../../today/direct-start.ts';
import { useSetValues } from '../form/use-set-values.ts';
import { useOrderShop } from '../use-order-shop.ts';
import { planAnswers, type Row, suggestedValues } from './plan.ts';
import { ItemQuestion, ProductQuestion } from './question-rows.tsx';

type Planner = (values: Partial<Values>) => ReturnType<typeof planAnswers>;

/** Leaves out the orders that have arrived since it opened, so that none is changed unseen. */
function useShop(): QuestionShop {
  const shop = useOrderShop();
  const [ids] = useState(() => new Set(shop.orders.keys()));
  return useMemo(
    () => ({ ...shop, orders: new Map([...shop.orders].filter(([id]) => ids.has(id))) }),
    [shop, ids],
  );
}

/** The fields, the button and the schema all ask for the same plan. */
function remembering(plan: Planner): Planner {
  let last: Readonly<{ values: Partial<Values>; result: ReturnType<Planner> }> | undefined;
  return (values) => {
    if (!last || !isSameValue(last.values, values)) last = { values: { ...values }, result: plan(values) };
    return last.result;
  };
}

export function AnswersDialog() {
  const translator = useTranslator();
  const { t } = translator;
  const shop = useShop();
  const planFor = useMemo(
    () => remembering((values) => planAnswers(translator, shop, values)),
    [translator, shop],
  );
  const schema = z.custom<Partial<Values>>().transform((values, context) => {
    const plan = planFor(values);
    for (const issue of plan.issues) context.addIssue({ ...issue });
    return plan;
  });
  return (
    <CommandForm
      title={t('optionScreens.answers.title')}
      description={t('optionScreens.answers.intro')}
      submit={t('optionScreens.answers.save')}
      wide
      schema={schema}
      defaults={{}}
      isBlocked={(values) => planFor(values).answered === 0}
      command={({ commands }) => allOf(...commands)}
    >
      <Questions planFor={planFor} />
    </CommandForm>
  );
}

function Questions({ planFor }: Readonly<{ planFor: Planner }>) {
  const { t } = useTranslator();
  const setValues = useSetValues();
  const { items, products, hasMore, answered, cancelled } = planFor(useWatch<Values>());
  const rows: readonly Row[] = [...items, ...products.flatMap(({ rows }) => rows)];
  const suggestions = rows.map(suggestedValues).filter((suggestion) => suggestion !== undefined);
  if (rows.length === 0) return <p className="answers">{t('optionScreens.answers.none')}</p>;
  return (
    <div className="answers">
      {items.length > 0 && (
        <section aria-label={t('optionScreens.answers.items')}>
          <h3>{t('optionScreens.answers.items')}</h3>
          {items.map((row) => (
            <ItemQuestion key={row.field} row={row} />
          ))}
        </section>
      )}
      {products.map(({ product, isNew, rows }) => (
        <section key={product.id} aria-label={product.name}>
          <h3 className="order-line-name">
            <PartThumbnail part={product.parts[0]?.part} />
            {product.name}
          </h3>
          {rows.map((row) => (
            <ProductQuestion key={row.field} row={row} product={product} isNew={isNew} />
          ))}
        </section>
      ))}
      <div className="option-foot">
        <p role="status" className="hint">
          {t('optionScreens.answers.progress', { answered, count: rows.length })}{' '}
          {hasMore && t('optionScreens.answers.more')}{' '}
          {cancelled.length > 0 && (
            <span className="job-tone" data-tone="task">
              {t('optionScreens.answers.cancels', { count: cancelled.length })}
            </span>
          )}
        </p>
        {suggestions.length > 1 && (
          <button
            type="button"
            className="button"
            onClick={() =>
              setValues(() =>
                Object.fromEntries(suggestions.flatMap((suggestion) => Object.entries(suggestion))),
              )
            }
          >
            {t('optionScreens.answers.useAll', { count: suggestions.length })}
          </button>
        )}
      </div>
    </div>
  );
}
