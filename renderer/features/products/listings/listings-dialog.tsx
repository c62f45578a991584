import { FileUp, ShoppingCart } from 'lucide-react';
import { type ReactElement, useEffect, useEffectEvent, useState } from 'react';
import { ORDER_PRESETS } from '#shared/contract/import-export.ts';
import { formatStoreProblem } from '#shared/contract/stores.ts';
import { hostOf, type Store } from '#shared/domain/stores/schema.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { FormError } from '../../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useAllows } from '../../../store/access/auth-store.ts';
import { useClients } from '../../../store/clients.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useTable } from '../../../store/replica/replica-store.ts';
import { closeDialog, useUiStore } from '../../../store/ui-store.ts';
import { pickFiles } from '../../files/uploads/file-picker.tsx';
import { openImport } from '../../imports/dropped-file.ts';
import { ListingsForm } from './listings-form.tsx';
import { listingsOf, openListings } from './open-listings.ts';

export function ListingsDialog(): ReactElement {
  const listings = listingsOf(useUiStore(({ dialog }) => dialog));
  const draftId = useUiStore((state) => state.draftId);
  return listings ? <ListingsForm key={draftId} listings={listings} /> : <ChooseSource />;
}

/** The only connected store is read at once. */
function ChooseSource() {
  const translator = useTranslator();
  const { t } = translator;
  const { ask } = useClients();
  const connected = useTable('stores');
  const stores = useAllows()('settings.manage') ? [...connected.values()] : [];
  const [reading, setReading] = useState(stores.length === 1 ? stores[0] : undefined);
  const [error, setError] = useState<string | null>(null);
  const read = useEffectEvent(({ id, kind }: Store) => {
    const { dialog } = useUiStore.getState();
    void ask('stores', { action: 'listListings', id }).then((answer) => {
      if (useUiStore.getState().dialog !== dialog) return;
      setReading(undefined);
      if (!answer.ok) setError(answer.message);
      else if (kind === 'shopify' && answer.problem?.code === 'rejected') setError(t('listings.needsScope'));
      else if (answer.problem) setError(formatStoreProblem(translator, answer.problem));
      else if (answer.listings?.length) openListings(answer.listings);
      else setError(t('listings.none'));
    });
  });
  useEffect(() => {
    if (reading) read(reading);
  }, [reading]);
  const pick = () => pickFiles('.csv,.xlsx', ([file]) => file && openImport(file));
  return (
    <Modal title={t('listings.title')} description={t('listings.intro')} onClose={closeDialog}>
      <div className="listing-sources">
        {stores.map((store) => (
          <BusyButton key={store.id} busy={reading?.id === store.id} onClick={() => setReading(store)}>
            <ShoppingCart aria-hidden size={16} />
            {t('listings.read', { store: hostOf(store) })}
          </BusyButton>
        ))}
        <button type="button" className="button" data-first onClick={pick}>
          <FileUp aria-hidden size={16} />
          {t('listings.file')}
        </button>
        <ul className="hint">
          {ORDER_PRESETS.map((store) => (
            <li key={store}>{t(`listings.where.${store}`)}</li>
          ))}
        </ul>
      </div>
      <FormError message={reading ? null : error} />
      <footer className="modal-foot">
        <CloseButton />
      </footer>
    </Modal>
  );
}
