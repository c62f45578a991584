import { FileUp } from 'lucide-react';
import { useEffect } from 'react';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useHealthSummary } from '../../components/use-health-summary.ts';
import { useWindowDrop } from '../../components/use-window-drop.ts';
import { LanguageMenu } from '../../shell/language-menu.tsx';
import { useIdentity } from '../../store/access/auth-store.ts';
import { useClients } from '../../store/clients.ts';
import { useDesktopRequest } from '../../store/desktop/use-desktop-request.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopName } from '../../store/replica/replica-store.ts';
import { PersonMenu } from '../access/person-menu.tsx';
import { usePickFiles } from '../files/uploads/file-picker.tsx';
import { addFiles } from '../files/uploads/upload-context.ts';
import { UploadPanel } from '../files/uploads/upload-panel.tsx';
import { OwnPrintRow } from './own-print-row.tsx';
import { PrinterUses } from './printer-uses.tsx';
import { useOwnWork } from './use-own-work.ts';

/** All that a submitter sees, at any address: a way to send a print, and their own jobs. */
export function SubmitterPage() {
  const { t } = useTranslator();
  const shop = useShopName() || 'PrintRaft';
  const { request } = useDesktopRequest();
  const { uploader } = useClients();
  const pickFiles = usePickFiles();
  const target = { customer: useIdentity()?.name ?? '' };
  const over = useWindowDrop(true, (files) => void addFiles(uploader, files, target, ''));
  const { urgent } = useHealthSummary();
  const work = useOwnWork();
  useEffect(() => {
    document.title = shop;
  }, [shop]);
  return (
    <main className="submitter" tabIndex={-1}>
      <header>
        <h1>{shop}</h1>
        <LanguageMenu request={request} />
        <PersonMenu />
      </header>
      <ErrorAlert message={urgent ? t('submitter.unavailable') : null} />
      <div className="submitter-send" data-over={over !== undefined}>
        <button type="button" className="button primary" onClick={() => pickFiles(target)}>
          <FileUp size={18} />
          {t('submitter.send')}
        </button>
        <p className="muted">{t('submitter.hint')}</p>
      </div>
      <UploadPanel showsQueued={false} />
      <InlineNotice scope="page" />
      <h2 className="section-title">{t('submitter.jobs')}</h2>
      {work?.prints.length ? (
        <ul className="card" aria-label={t('submitter.jobs')}>
          {work.prints.map((print) => (
            <OwnPrintRow key={`${print.kind} ${print.id}`} print={print} />
          ))}
        </ul>
      ) : (
        <p className="muted">{t(work ? 'submitter.none' : 'shell.loading')}</p>
      )}
      {work !== null && work.morePrints > 0 && (
        <p className="muted">{t('submitter.more', { count: work.morePrints })}</p>
      )}
      {work !== null && <PrinterUses printers={work.printers} />}
    </main>
  );
}
