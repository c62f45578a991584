import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import type { TimedEstimate } from '#shared/dispatch/answers.ts';
import { withFirmOffer } from '#shared/dispatch/quote-offer.ts';
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import { isClosed, type Order, orderFields } from '#shared/domain/orders/schema.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { formValues } from '../../../components/forms/entity-form.ts';
import { DeadlineField, TextField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { routeHref } from '../../../shell/route.ts';
import { useAllows } from '../../../store/access/auth-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { openDialog } from '../../../store/ui-store.ts';
import { isActive as isUploading } from '../../files/uploads/upload-panel.tsx';
import { PriorityField } from '../../jobs/forms/job-fields.tsx';
import { TermsFields } from '../../quotes/terms-fields.tsx';
import { CustomerField, withKnownCustomer } from '../customer-field.tsx';
import { DeliveryEstimate } from '../delivery-estimate.tsx';
import { useFieldMatches, useFieldSearch, withOlder } from '../older-orders.ts';
import { runningPrintsOf } from '../selectors.ts';
import { useEstimate } from '../use-estimate.ts';
import { useOrderShop } from '../use-order-shop.ts';
import { useProgress } from '../use-progress.ts';
import { useFormUploads } from '../../files/uploads/form-uploads.tsx';
import { AddLines } from './add-lines.tsx';
import { LineRows } from './line-rows.tsx';
import { addLines, lineForPart, linesForFile, storedLineValues, times } from './lines.ts';
import { attachmentValues } from './attachments.ts';
import { workValues } from './work.ts';
import { FormAttachments } from '../attachments.tsx';
import { useShopSetting } from '../../../store/replica/replica-store.ts';
import { createCommand, orderCommand, orderSchema } from './order-schema.ts';

type OrderFormProps = Readonly<{
  /** The order to edit. */
  order?: Order;
  /** The ids of the parts that a new order starts with, once for each copy. */
  parts?: readonly string[];
  /** The ids of the library files that it adds lines for, once for each copy. */
  files?: readonly string[];
  attachments?: readonly Attachment[];
  customer?: string;
}>;

const counted = (ids: readonly string[]) =>
  [...Map.groupBy(ids, (id) => id)].map(([id, { length }]) => ({ id, copies: length }));

/** Creates or edits a whole order. */
export function OrderForm({ order, parts = [], files = [], attachments = [], customer }: OrderFormProps) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const shop = useOrderShop();
  const id = order?.id;
  const older = useFieldMatches(({ externalId }) => externalId);
  const schema = useMemo(
    () => orderSchema(decimal, { ...shop, orders: withOlder(shop.orders, older) }, id),
    [decimal, shop, older, id],
  );
  const [firstLines] = useState(() => [
    ...counted(parts).flatMap((part) => times([lineForPart(shop, part.id)], part.copies)),
    ...counted(files).flatMap((added) => {
      const file = shop.files.get(added.id);
      return file ? times(linesForFile(shop, file), added.copies) : [];
    }),
  ]);
  const estimate = useRef<TimedEstimate | null>(null);
  const usualDays = useShopSetting('leadDays');
  const isWaiting = useFormUploads().some(isUploading);
  const isLocked = order !== undefined && isClosed(order);
  const canQuote = useAllows()('jobs.manage') && order === undefined;
  return (
    <CommandForm
      title={order ? t('orderScreens.form.edit', { id: orderNumberOf(order) }) : t('orderScreens.new')}
      submit={t(order ? 'forms.save' : 'orderScreens.form.create')}
      wide
      edits={order !== undefined}
      schema={schema}
      defaults={{
        ...formValues(orderFields, decimal, order ?? null),
        ...(customer && { customer }),
        ...storedLineValues(order?.lines ?? [], decimal),
        ...addLines({}, firstLines),
        ...workValues(order?.work ?? [], decimal),
        ...attachmentValues({ attached: attachments, detached: [] }),
      }}
      isBlocked={() => isWaiting}
      command={(body, changed) => orderCommand(withKnownCustomer(body, order?.customer), changed, order)}
      alternative={
        canQuote
          ? {
              label: t('sales.quote.save'),
              command: (body) => ({
                ...withFirmOffer(
                  createCommand(withKnownCustomer(body, undefined)),
                  estimate.current,
                  usualDays,
                ),
                quote: true,
              }),
            }
          : undefined
      }
      onSaved={(saved, _, sent) => {
        if (order === undefined) location.hash = routeHref('orders', saved);
        if (sent.type === 'order.create' && sent.quote) openDialog({ form: 'order.quote', id: saved });
      }}
    >
      <CustomerField width={3} />
      <DeadlineField name="dueAt" label={t('forms.fields.due')} width={3} />
      {!isLocked && <AddLines />}
      <EstimatedLines
        schema={schema}
        order={order}
        isLocked={isLocked}
        onEstimate={(latest) => {
          estimate.current = latest;
        }}
      >
        <FormAttachments stored={order?.attachments} />
        {order && <RunningPrintsNote order={order} />}
        <TermsFields order={order} />
        <MoreFields names={['externalId', 'priority', 'note']}>
          <ReferenceField />
          <PriorityField priority={order?.priority ?? 0} />
          <TextField name="note" label={t('forms.fields.note')} />
        </MoreFields>
      </EstimatedLines>
    </CommandForm>
  );
}

/** Looks for its text among archived orders, so that the schema can refuse one that is taken. */
function ReferenceField() {
  const { t } = useTranslator();
  useFieldSearch('externalId');
  return <TextField name="externalId" label={t('orderScreens.reference')} width={4} />;
}

function RunningPrintsNote({ order }: Readonly<{ order: Order }>) {
  const { t } = useTranslator();
  const count = runningPrintsOf(useProgress(order));
  return count > 0 && <p className="order-note hint">{t('orderScreens.form.running', { count })}</p>;
}

type EstimatedLinesProps = Readonly<{
  schema: ReturnType<typeof orderSchema>;
  order: Order | undefined;
  isLocked: boolean;
  /** Null while there is none for what the form holds now. */
  onEstimate: (estimate: TimedEstimate | null) => void;
  /** Shown between the lines and the estimate. */
  children: ReactNode;
}>;

/** The estimate does not wait for the customer's name, which changes nothing. */
function EstimatedLines({ schema, order, isLocked, onEstimate, children }: EstimatedLinesProps) {
  const values = useWatch<Values>();
  const { defaultValues = {} } = useFormContext<Values>().formState;
  const { data } = schema.safeParse({ ...values, customer: '?' });
  const changed = (field: string) => field !== 'customer' && values[field] !== defaultValues[field];
  const state = useEstimate(data && !isLocked ? orderCommand(data, changed, order) : null);
  useEffect(() => onEstimate(state?.isStale === false ? state.result : null));
  const estimated = state?.result?.estimated;
  const lines = estimated?.ok ? estimated.summary.lines : [];
  // An earlier estimate may be for other lines.
  const suggested =
    lines.length === data?.lines.length ? lines.map((line) => line.suggestedCents) : undefined;
  return (
    <>
      <LineRows order={order} isLocked={isLocked} suggestedCents={suggested} />
      {children}
      {state && <DeliveryEstimate {...state} />}
    </>
  );
}
