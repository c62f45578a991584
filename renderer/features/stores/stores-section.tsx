import { ListChecks, Pencil, Plus, ShoppingCart, Trash2, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { z } from 'zod';
import { formatStoreProblem } from '#shared/contract/stores.ts';
import { hostOf, type Store } from '#shared/domain/stores/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { Modal } from '../../components/modal.tsx';
import { useNow } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { AccessForm } from '../access/access-form.tsx';
import { SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';
import { EarlierOrders } from './earlier-orders.tsx';
import { StoreDialog } from './store-dialog.tsx';
import { type StoreAnswer, useStoreRequest } from './use-store-request.ts';

export function StoresSection() {
  const { t } = useTranslator();
  const stores = useTable('stores');
  const [adding, setAdding] = useState(false);
  return (
    <SettingsGroup title={t('stores.title')}>
      <SettingsRow name={t('stores.name')} description={t('stores.description')}>
        <button type="button" className="button" onClick={() => setAdding(true)}>
          <Plus size={15} />
          {t('stores.add')}
        </button>
      </SettingsRow>
      <ul className="access-list" aria-label={t('stores.title')}>
        {Array.from(stores.values(), (store) => (
          <StoreRow key={store.id} store={store} />
        ))}
      </ul>
      {adding && <StoreDialog onClose={() => setAdding(false)} />}
    </SettingsGroup>
  );
}

function StoreRow({ store }: Readonly<{ store: Store }>) {
  const translator = useTranslator();
  const { t, timestamp } = translator;
  const now = useNow();
  const send = useStoreRequest();
  const { id, kind, problem, settings } = store;
  const name = hostOf(store);
  const [dialog, setDialog] = useState<'edit' | 'earlier' | 'remove' | null>(null);
  const [polled, setPolled] = useState<StoreAnswer | 'busy' | null>(null);
  const close = () => setDialog(null);
  const poll = async () => {
    setPolled('busy');
    setPolled(await send({ action: 'poll', id }));
  };
  const Icon = problem ? TriangleAlert : ShoppingCart;
  return (
    <li className="settings-row channel">
      <Icon size={16} />
      <p className="settings-text">
        <span className="settings-name">{name}</span>
        <span className="muted">
          {joinFacts(t(`stores.kinds.${kind}`), t('stores.due', { count: settings.leadDays }))}
        </span>
        {problem !== null && (
          <span className="field-error">
            {t('stores.failing', {
              time: timestamp(problem.since, now),
              reason: formatStoreProblem(translator, problem),
            })}
          </span>
        )}
        <span role="status">
          {polled !== null &&
            polled !== 'busy' &&
            (polled.ok ? !problem && t('stores.polled') : polled.message)}
        </span>
      </p>
      <BusyButton busy={polled === 'busy'} onClick={() => void poll()}>
        {t('stores.poll')}
      </BusyButton>
      <ActionMenu
        label={t('files.more', { name })}
        actions={[
          { label: t('components.edit'), icon: <Pencil size={15} />, run: () => setDialog('edit') },
          {
            label: t('stores.earlier.action'),
            icon: <ListChecks size={15} />,
            run: () => setDialog('earlier'),
          },
          {
            label: t('stores.remove.submit'),
            icon: <Trash2 size={15} />,
            danger: true,
            run: () => setDialog('remove'),
          },
        ]}
      />
      {dialog === 'edit' && <StoreDialog store={store} onClose={close} />}
      {dialog === 'earlier' && <EarlierOrders store={id} onClose={close} />}
      {dialog === 'remove' && (
        <Modal
          title={t('stores.remove.title', { name })}
          description={t('stores.remove.description')}
          onClose={close}
        >
          <AccessForm
            danger
            submit={t('stores.remove.submit')}
            schema={z.unknown()}
            send={() => send({ action: 'remove', id })}
            onClose={close}
          />
        </Modal>
      )}
    </li>
  );
}
