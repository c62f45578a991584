import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { StoreConnection, type WaitingOrder } from '#shared/contract/stores.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import {
  DEFAULT_STORE_SETTINGS,
  hostOf,
  type Store,
  STORE_KINDS,
  StoreSettings,
} from '#shared/domain/stores/schema.ts';
import { CheckboxField, CredentialField, SelectField, TextField } from '../../components/forms/fields.tsx';
import { amount, WHOLE } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { Modal } from '../../components/modal.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { AccessForm } from '../access/access-form.tsx';
import { OrderChoice } from './earlier-orders.tsx';
import { useStoreRequest } from './use-store-request.ts';

const Settings = z.object({
  leadDays: amount(StoreSettings.shape.leadDays, WHOLE, '.'),
  writeBack: z.string().transform((value) => value === 'yes'),
});
const WithConnection = Settings.extend(StoreConnection.shape);

const StoreForm = z.custom<Values>().transform((values, context) => {
  const { data, error } = (values.replace === 'yes' ? WithConnection : Settings).safeParse(values);
  for (const issue of error?.issues ?? []) context.addIssue({ ...issue });
  if (data === undefined) return z.NEVER;
  const { leadDays, writeBack, ...connection } = data;
  return { leadDays, writeBack, connection: StoreConnection.safeParse(connection).data };
});

type Tested = Readonly<{ connection: StoreConnection; orders: readonly WaitingOrder[] }>;

/** Connects or edits a store. New keys are tested first. It keeps no draft, because they are secret. */
export function StoreDialog({ store, onClose }: Readonly<{ store?: Store; onClose: () => void }>) {
  const { t, language } = useTranslator();
  const send = useStoreRequest();
  const [tested, setTested] = useState<Tested | null>(null);
  const [chosen, setChosen] = useState<string[]>([]);
  const { leadDays, writeBack } = store?.settings ?? DEFAULT_STORE_SETTINGS;
  const submit = async (change: z.output<typeof StoreForm>) => {
    const { connection } = change;
    const test = connection && (await send({ action: 'test', connection }));
    if (test?.ok === false) return test;
    if (connection && test && store === undefined && !isSameValue(connection, tested?.connection)) {
      setChosen([]);
      setTested({ connection, orders: test.orders });
      return test;
    }
    // Nobody has declined an order that was paid while the list was on screen.
    const shown = new Set(tested?.orders.map(({ ref }) => ref));
    const unseen = test?.orders.map(({ ref }) => ref).filter((ref) => !shown.has(ref)) ?? [];
    const choice = tested && { orderRefsToImport: [...chosen, ...unseen] };
    const answer = await send({ action: 'save', id: store?.id, change: { ...change, language, ...choice } });
    if (answer.ok) onClose();
    return answer;
  };
  const firstStep = tested ? 'stores.connect' : 'stores.test';
  return (
    <Modal title={store ? t('stores.edit', { name: hostOf(store) }) : t('stores.add')} onClose={onClose}>
      <AccessForm
        submit={t(store ? 'stores.save' : firstStep)}
        schema={StoreForm}
        defaults={{
          kind: store?.kind ?? 'woocommerce',
          url: store?.url ?? '',
          key: '',
          secret: '',
          replace: store === undefined ? 'yes' : '',
          leadDays: String(leadDays),
          writeBack: writeBack ? 'yes' : '',
        }}
        send={submit}
        onClose={onClose}
        staysOpen
      >
        {store ? (
          <CheckboxField name="replace" label={t('stores.fields.replace')} />
        ) : (
          <SelectField name="kind" label={t('stores.fields.kind')}>
            {STORE_KINDS.map((kind) => (
              <option key={kind} value={kind}>
                {t(`stores.kinds.${kind}`)}
              </option>
            ))}
          </SelectField>
        )}
        <ConnectionFields />
        <TextField name="leadDays" label={t('stores.fields.leadDays')} width={3} numeric />
        <CheckboxField name="writeBack" label={t('stores.fields.writeBack')} />
        {tested && <OrderChoice orders={tested.orders} chosen={chosen} onChange={setChosen} />}
      </AccessForm>
    </Modal>
  );
}

function ConnectionFields() {
  const { t } = useTranslator();
  const kind = StoreConnection.shape.kind.parse(useWatch({ name: 'kind' }));
  if (useWatch<Values>({ name: 'replace' }) !== 'yes') return null;
  const example = kind === 'shopify' ? 'example.myshopify.com' : 'shop.example.com';
  return (
    <>
      <TextField
        name="url"
        label={t('stores.fields.url')}
        placeholder={example}
        hint={t(`stores.help.${kind}`)}
      />
      <TextField name="key" label={t(`stores.fields.${kind}.key`)} width={3} />
      <CredentialField kind="deviceKey" name="secret" label={t(`stores.fields.${kind}.secret`)} width={3} />
    </>
  );
}
