import { FolderPlus } from 'lucide-react';
import { useState } from 'react';
import type { Print } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { routeHref } from '../../shell/route.ts';
import { useClients } from '../../store/clients.ts';
import type { Answer } from '../../store/request-client.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { extentOf } from './extent.ts';
import { PrintPhoto } from './print-photo.tsx';
import { formatReason } from './format-reason.ts';

type Props = Readonly<{ print: Print }>;

/** A print's picture, printer, times and outcome. */
export function PrintFacts({ print }: Props) {
  const translator = useTranslator();
  const { t, printerName, dateAndTime, number } = translator;
  const { startedAt, endedAt, outcome, failureReason, outside, job } = print;
  const skipped = print.reading?.skippedParts ?? 0;
  const times = [startedAt, endedAt].filter((at) => at !== null).map(dateAndTime);
  const origin = [
    job !== null && outside !== null && t('usage.ofJob', { job }),
    outside !== null && t('usage.outside'),
    outside?.file,
    t('usage.title', { id: print.id }),
  ];
  return (
    <div className="print-facts print-wide">
      <PrintPhoto print={print} />
      <div>
        <p>
          <strong>
            {t(outcome === 'unknown' ? 'usage.check.outcome' : `printers.page.outcome.${outcome}`)}
          </strong>{' '}
          · {printerName(print.printer)}
        </p>
        {failureReason !== '' && <p>{formatReason(translator, print)}</p>}
        <PrintExtent print={print} />
        {skipped > 0 && <p>{t('usage.skipped', { count: skipped })}</p>}
        <p className="muted">{times.join(' – ')}</p>
        {print.energyWh !== null && (
          <p className="muted">{t('power.measured', { wattHours: number(print.energyWh) })}</p>
        )}
        <p className="muted">{joinFacts(...origin)}</p>
        {outside?.file && <AddToLibrary print={print} />}
      </div>
    </div>
  );
}

/** Says how far a failed or cancelled print got, if that is known. */
export function PrintExtent({ print }: Props) {
  const { t, grams } = useTranslator();
  const extent = extentOf(print);
  return extent && <p>{t('usage.extent', { used: grams(extent.usedMg), whole: grams(extent.wholeMg) })}</p>;
}

/** Copies the file from the printer, and then links to it. */
function AddToLibrary({ print }: Props) {
  const { t } = useTranslator();
  const { ask } = useClients();
  const [busy, setBusy] = useState(false);
  const [answer, setAnswer] = useState<Answer<{ fileId: string }> | null>(null);
  const fileId = answer?.ok ? answer.fileId : (print.fileId ?? '');
  const isInLibrary = useReplica(({ tables }) => tables.files.has(fileId));
  const save = async () => {
    setBusy(true);
    setAnswer(await ask('savePrintFile', { print: print.id }));
    setBusy(false);
  };
  return (
    <div aria-live="polite">
      {isInLibrary ? (
        <a href={routeHref('files', fileId)} onClick={closeDialog}>
          {t('usage.inLibrary')}
        </a>
      ) : (
        <Allowed needs="files.manage">
          <BusyButton busy={busy} icon={<FolderPlus size={14} />} onClick={() => void save()}>
            {t('usage.addToLibrary')}
          </BusyButton>
        </Allowed>
      )}
      {answer?.ok === false && !busy && <p className="field-error">{answer.message}</p>}
    </div>
  );
}
