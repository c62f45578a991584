import { Move } from 'lucide-react';
import { useState } from 'react';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { BusyButton } from '../../../components/busy-button.tsx';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useAskCommand } from '../../../store/commands/command-context.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { RackGrid } from './rack-grid.tsx';
import { inRackOrder } from './rack-order.ts';

const SCOPE = 'rack';

export function ArrangePrinters() {
  const { t } = useTranslator();
  const [isOpen, setIsOpen] = useState(false);
  return (
    <Allowed needs="settings.edit">
      <button type="button" className="button" onClick={() => setIsOpen(true)}>
        <Move size={15} />
        {t('printers.rack.arrange')}
      </button>
      {isOpen && <RackDialog onClose={() => setIsOpen(false)} />}
    </Allowed>
  );
}

function RackDialog({ onClose }: Readonly<{ onClose: () => void }>) {
  const { t } = useTranslator();
  const ask = useAskCommand();
  const printers = useTable('printers');
  const [placed, setPlaced] = useState(useReplica(({ tables }) => settingsOf(tables).rackOrder));
  const [busy, setBusy] = useState(false);
  const ids = inRackOrder(printers, placed).flatMap(({ id, retired }) => (retired ? [] : id));
  const save = async () => {
    setBusy(true);
    const { kind } = await ask({ type: 'settings.edit', rackOrder: [...placed] }, SCOPE);
    setBusy(false);
    if (kind === 'accepted') onClose();
  };
  return (
    <Modal wide title={t('printers.rack.title')} description={t('printers.rack.hint')} onClose={onClose}>
      <RackGrid ids={ids} onChange={setPlaced} />
      <InlineNotice scope={SCOPE} />
      <footer className="modal-foot">
        <button type="button" className="button quiet rack-reset" onClick={() => setPlaced([])}>
          {t('printers.rack.reset')}
        </button>
        <CloseButton />
        <BusyButton kind="primary" busy={busy} onClick={() => void save()}>
          {t('printers.rack.save')}
        </BusyButton>
      </footer>
    </Modal>
  );
}
