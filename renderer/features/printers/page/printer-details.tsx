import { Pencil } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Printer } from '#shared/domain/model.ts';
import { DRIVER_KINDS, MANIFESTS } from '#shared/drivers/manifests.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { DialogButton } from '../../../components/dialog-button.tsx';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { ExperimentalTag, RecordButton } from '../connect/experimental.tsx';
import { formatReportedNozzles } from '../live/format-live.ts';

/** A printer's specifications. */
export function PrinterDetails({ printer }: Readonly<{ printer: Printer }>) {
  const translator = useTranslator();
  const { t, number } = translator;
  const { maker, model, group, plate, slots, tags, note, materials } = printer;
  return (
    <section className="page-part" aria-labelledby="printer-facts">
      <header>
        <h2 id="printer-facts">{t('printers.page.facts')}</h2>
        {!printer.retired && (
          <DialogButton needs="printer.edit" dialog={{ form: 'printer.edit', id: printer.id }}>
            <Pencil size={15} />
            {t('components.edit')}
          </DialogButton>
        )}
      </header>
      <dl className="printer-facts">
        {printer.name !== printer.id && <Detail name={t('forms.fields.id')}>{printer.id}</Detail>}
        <Detail name={t('printers.page.maker')}>{maker}</Detail>
        <Detail name={t('printers.page.model')}>{model}</Detail>
        <ConnectionDetail printer={printer} />
        <Detail name={t('printers.page.group')}>{group}</Detail>
        <Detail name={t('printers.page.nozzles')}>{formatNozzles(translator, printer)}</Detail>
        <ReportedDetails printer={printer} />
        <Detail name={t('printers.page.plate')}>{plate}</Detail>
        <Detail name={t('printers.page.volume')}>{formatBuildVolume(translator, printer)}</Detail>
        <Detail name={t('printers.page.slots')}>{number(slots)}</Detail>
        <Detail name={t('printers.page.materials')}>
          {materials.length === 0 ? t('printers.page.anyMaterial') : materials.join(', ')}
        </Detail>
        <Detail name={t('printers.page.tags')}>{tags.join(', ')}</Detail>
        <Detail name={t('printers.page.note')}>{note}</Detail>
      </dl>
    </section>
  );
}

function ConnectionDetail({ printer: { id, connection } }: Readonly<{ printer: Printer }>) {
  const { t } = useTranslator();
  if (connection === null) return null;
  const kind = DRIVER_KINDS.find((candidate) => candidate === connection.kind);
  return (
    <Detail name={t('connect.heading')}>
      {kind ? MANIFESTS[kind].name : connection.kind}
      {connection.traits.experimental && (
        <>
          {' '}
          <ExperimentalTag />
          <div className="card-actions">
            <RecordButton id={id} />
          </div>
        </>
      )}
    </Detail>
  );
}

/** What a connected printer says about itself now, or last said. */
function ReportedDetails({
  printer: { id: printer, nozzlesUm, connection },
}: Readonly<{ printer: Printer }>) {
  const translator = useTranslator();
  const { t, fileSize } = translator;
  const live = useLive(({ statuses }) => statuses.get(printer)?.nozzles);
  const reported = live?.length ? live : (connection?.machine.nozzles ?? []);
  const nozzles = formatReportedNozzles(translator, reported);
  // Further nozzles on one side are spares in a rack.
  const fitted = reported.filter(
    ({ side }, index) => side === null || index === reported.findIndex((nozzle) => nozzle.side === side),
  );
  const differs =
    nozzlesUm.length > 0 &&
    fitted.some(({ diameterUm }) => diameterUm !== null && !nozzlesUm.includes(diameterUm));
  const storage = useLive(({ statuses }) => {
    const { state, freeBytes = null } = statuses.get(printer)?.storage ?? {};
    if (state === 'ready' && freeBytes !== null)
      return t('live.reported.free', { size: fileSize(freeBytes) });
    return state && t(`live.reported.${state}`);
  });
  return (
    <>
      {nozzles !== '' && (
        <Detail name={t('live.reported.nozzles')}>
          {nozzles}
          {differs && <p className="printer-alert">{t('live.reported.differs')}</p>}
        </Detail>
      )}
      {storage !== undefined && <Detail name={t('live.reported.storage')}>{storage}</Detail>}
    </>
  );
}

/** An entry of a description list. It is left out if its value is empty. */
function Detail({ name, children }: Readonly<{ name: string; children: ReactNode }>) {
  if (children === '') return null;
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

/** `0.4 mm, 0.6 mm`, or empty if unknown. */
function formatNozzles({ millimetres }: Translator, { nozzlesUm }: Printer): string {
  return nozzlesUm.map(millimetres).join(', ');
}

/** `250 × 210 × 220 mm`, or empty if unknown. */
function formatBuildVolume({ t, number }: Translator, { widthMm, depthMm, heightMm }: Printer): string {
  if (widthMm === null && depthMm === null && heightMm === null) return '';
  const formatSize = (mm: number | null) => (mm === null ? '?' : number(mm));
  return t('printers.page.volumeIs', {
    width: formatSize(widthMm),
    depth: formatSize(depthMm),
    height: formatSize(heightMm),
  });
}
