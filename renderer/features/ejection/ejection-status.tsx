import { Pencil } from 'lucide-react';
import { useId } from 'react';
import type { Obstacle } from '#shared/domain/ejection/schema.ts';
import type { Print, Printer } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { Allowed } from '../../components/allowed.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { SnippetWarning } from './snippet-warning.tsx';

/** The part of a printer's panel about clearing its own plate. Renders nothing unless the printer has opted in. */
export function EjectionStatus({ printer }: Readonly<{ printer: Printer }>) {
  const translator = useTranslator();
  const { t, number } = translator;
  const runCommand = useRunCommand();
  const titleId = useId();
  const { id, cycles, maxCycles, platesLeft, stackSize } = printer;
  const print = useRecord('prints', printer.print ?? printer.connection?.lastPrint);
  if (!printer.selfClearing || printer.retired) return null;
  const share = (part: number, whole: number) =>
    t('ejection.status.of', { part: number(part), whole: number(whole) });
  const facts = [
    [
      t(printer.print === null ? 'ejection.status.last' : 'ejection.status.print'),
      formatPrint(translator, print),
    ],
    [t('ejection.status.cycles'), share(cycles, maxCycles)],
    [t('ejection.status.plates'), stackSize === null ? null : share(platesLeft, stackSize)],
  ].filter(([, value]) => value !== null);
  return (
    <section className="page-part" aria-labelledby={titleId}>
      <header>
        <h2 id={titleId}>{t('ejection.title')}</h2>
        <DialogButton needs="printer.edit" dialog={{ form: 'printer.ejection', id }}>
          <Pencil size={15} />
          {t('components.edit')}
        </DialogButton>
      </header>
      <dl className="printer-facts">
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <SnippetWarning printer={printer} />
      {(stackSize !== null || cycles > 0) && (
        <Allowed needs="printer.refill">
          <div className="card-actions">
            <button
              type="button"
              className="button"
              onClick={() =>
                stackSize === null
                  ? runCommand({ type: 'printer.refill', id }, `printer:${id}`)
                  : openDialog({ form: 'printer.refill', id })
              }
            >
              {t(stackSize === null ? 'ejection.refill.restart' : 'ejection.refill.action')}
            </button>
          </div>
        </Allowed>
      )}
    </section>
  );
}

/** The obstacles that no setting of plate clearing removes. */
const BEYOND_SETTINGS: readonly Obstacle[] = [
  'format',
  'stackEmpty',
  'skipped',
  'interrupted',
  'unobserved',
  'alarm',
];

/** Follows the text of an obstacle, and opens the form that can remove it. */
export function EjectionLink({
  printer,
  obstacle,
}: Readonly<{ printer: string; obstacle: Obstacle | null }>) {
  const { t } = useTranslator();
  const isSelfClearing = useRecord('printers', printer)?.selfClearing;
  if (!isSelfClearing || obstacle === null || BEYOND_SETTINGS.includes(obstacle)) return null;
  return (
    <Allowed needs="printer.edit">
      {' · '}
      <button
        type="button"
        className="today-link"
        onClick={() => openDialog({ form: 'printer.ejection', id: printer })}
      >
        {t('ejection.title')}…
      </button>
    </Allowed>
  );
}

/** Null if there is nothing to add to the print's outcome. */
function formatPrint({ t }: Translator, print: Print | undefined): string | null {
  const { obstacle, cleared } = print?.attempt?.ejection ?? {};
  if (obstacle) return t('ejection.status.stays', { reason: t(`ejection.obstacles.${obstacle}`) });
  if (obstacle === null && print?.outcome === 'running') return t('ejection.status.clears');
  return cleared && print?.outcome === 'done' ? t('ejection.status.cleared') : null;
}
