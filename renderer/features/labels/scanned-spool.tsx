import { ArrowRightLeft, Scale } from 'lucide-react';
import { Allowed } from '../../components/allowed.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { closeDialog, openDialog } from '../../store/ui-store.ts';
import { formatWeightLeft } from '../filament/spool-weight.ts';
import { SpoolLabel } from '../filament/spool-label.tsx';
import { findSpool } from './codes.ts';

/** Shows the spool of a scanned code, and offers to load or weigh it. */
export function ScannedSpool({ code }: Readonly<{ code: string }>) {
  const translator = useTranslator();
  const { t, roundedWeight, printerName } = translator;
  const spool = findSpool(useTable('spools'), code);
  if (spool === undefined)
    return (
      <Modal
        title={t('labels.scan.unknown')}
        description={t('labels.scan.noMatch', { code })}
        onClose={closeDialog}
      >
        <footer className="modal-foot">
          <CloseButton />
        </footer>
      </Modal>
    );
  const { id, retired, printer, location } = spool;
  const place = printer === null ? location : printerName(printer);
  return (
    <Modal
      title={t('labels.scan.title', { id })}
      description={retired ? t('labels.scan.retired') : undefined}
      onClose={closeDialog}
    >
      <div className="scanned-spool">
        <SpoolLabel id={id} />
        <p>
          {spool.spoolman.weightUnknown
            ? t('filament.spool.unweighed')
            : t('labels.scan.left', {
                left: formatWeightLeft(translator, spool),
                total: roundedWeight(spool.totalMg),
              })}
        </p>
        {place !== '' && <p>{t('labels.scan.place', { place })}</p>}
      </div>
      <footer className="modal-foot">
        <CloseButton />
        {!retired && (
          <Allowed needs="filament.manage">
            <button type="button" className="button" onClick={() => openDialog({ form: 'spool.weigh', id })}>
              <Scale size={15} />
              {t('filament.spool.weigh')}
            </button>
            <button
              type="button"
              className="button primary"
              onClick={() => openDialog({ form: 'spool.move', id })}
            >
              <ArrowRightLeft size={15} />
              {t('labels.scan.load')}
            </button>
          </Allowed>
        )}
      </footer>
    </Modal>
  );
}
