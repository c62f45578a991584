/** Frees disk space by deleting the attachments and personalised files of old orders. */
import { Trash2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { MAX_CLEARED_PARTS, type OrderFiles } from '#shared/domain/orders/old-files.ts';
import { parseZonedTime } from '#shared/i18n/zoned-time.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { FormError } from '../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { useClients } from '../../store/clients.ts';
import { useSendCommand } from '../../store/commands/use-send-command.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopTimeZone } from '../../store/replica/time-zone.ts';
import { SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';

export function OrderFileSettings() {
  const { t, locale } = useTranslator();
  const [day, setDay] = useState('');
  const [isOpen, setOpen] = useState(false);
  const before = parseZonedTime(day, useShopTimeZone());
  const isValid = before !== null && before >= 0;
  return (
    <SettingsGroup title={t('personalised.oldFiles.title')}>
      <SettingsRow
        name={t('personalised.oldFiles.before')}
        description={t('personalised.oldFiles.description')}
      >
        <div className="settings-edit">
          <input
            type="date"
            lang={locale}
            aria-label={t('personalised.oldFiles.before')}
            value={day}
            onChange={({ target }) => setDay(target.value)}
          />
          <button type="button" className="button" aria-disabled={!isValid} onClick={() => setOpen(isValid)}>
            <Trash2 size={16} />
            {t('personalised.oldFiles.open')}
          </button>
        </div>
      </SettingsRow>
      {isOpen && isValid && <DeleteDialog before={before} onClose={() => setOpen(false)} />}
    </SettingsGroup>
  );
}

function DeleteDialog({ before, onClose }: Readonly<{ before: number; onClose: () => void }>) {
  const { t, fileSize } = useTranslator();
  const { request } = useClients();
  const { busy, errorMessage, send } = useSendCommand();
  const [found, setFound] = useState<OrderFiles | 'failed'>();
  useEffect(() => {
    request('orderFiles', { before }).then(setFound, () => setFound('failed'));
  }, [request, before]);
  const { parts = 0, orders = 0, files = 0, sizeBytes = 0 } = typeof found === 'object' ? found : {};
  const deleteAll = async () => {
    for (let left = Math.max(parts, orders); left > 0; left -= MAX_CLEARED_PARTS)
      if (!(await send({ type: 'settings.deleteOrderFiles', before }))) return;
    onClose();
  };
  const summary =
    files === 0
      ? t('personalised.oldFiles.none')
      : t('personalised.oldFiles.frees', { count: files, size: fileSize(sizeBytes) });
  return (
    <Modal
      title={t('personalised.oldFiles.title')}
      description={t('personalised.oldFiles.description')}
      onClose={onClose}
    >
      <p role="status">{typeof found === 'object' && summary}</p>
      <FormError message={found === 'failed' ? t('components.unreachable') : errorMessage} />
      <footer className="modal-foot">
        <CloseButton />
        {files > 0 && (
          <BusyButton kind="danger" busy={busy} onClick={() => void deleteAll()}>
            {t('personalised.oldFiles.submit')}
          </BusyButton>
        )}
      </footer>
    </Modal>
  );
}
