import { ArrowDownToLine, ArrowUpFromLine, Box, EyeOff, History, Radio, Scale } from 'lucide-react';
import { memo } from 'react';
import type { JournalLine, LedgerLine } from '#shared/contract/journal.ts';
import { slotLabel } from '#shared/domain/machines/slot-states.ts';
import { worstSource } from '#shared/domain/prints/usage.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { Timestamp, useNow } from '../../components/time.tsx';
import { routeHref } from '../../shell/route.ts';
import { useRunCommand, useUndo } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { SpoolLabel } from '../filament/spool-label.tsx';
import { formatReason } from '../prints/format-reason.ts';
import { PrintPhoto } from '../prints/print-photo.tsx';
import { PrintFigures, PrintName, PrintOutcome } from './past-print.tsx';
import { formatPrintTime } from './selectors.ts';

const ICONS = {
  run: Box,
  load: ArrowDownToLine,
  unload: ArrowUpFromLine,
  weigh: Scale,
  use: Radio,
  gap: EyeOff,
};

/** `scope` is where a refused correction is shown. */
type Props = Readonly<{ line: JournalLine | LedgerLine; scope: string }>;

/** A row of a printer's journal, or of a spool's ledger with its effect on the weight. */
export const JournalRow = memo(function JournalRow({ line, scope }: Props) {
  const translator = useTranslator();
  const { t, grams } = translator;
  const { row, print } = line;
  const isLedger = 'balanceMg' in line;
  const Icon = ICONS[row.kind];
  const hasPicture = print !== null && (print.photoAt !== null || print.fileId !== null);
  const Title = row.kind === 'weigh' && row.isVoid ? 's' : 'span';
  return (
    <li data-kind={row.kind} data-outcome={print?.outcome}>
      {hasPicture ? <PrintPhoto print={print} /> : <Icon aria-hidden size={17} />}
      <div className="journal-text">
        <p>
          {print ? (
            <>
              <PrintName id={print.id} name={print.name || t('history.unnamed')} />
              <PrintOutcome print={print} />
            </>
          ) : (
            <Title>{formatRow(translator, line)}</Title>
          )}
          {!isLedger && row.spool !== null && (
            <a href={routeHref('filament', row.spool)}>
              <SpoolLabel id={row.spool} />
            </a>
          )}
        </p>
        <Facts line={line} />
      </div>
      {!isLedger && print && print.outcome !== 'running' && (
        <div className="journal-text journal-figures">
          <PrintFigures print={print} />
        </div>
      )}
      {isLedger && (
        <>
          <span className="journal-change">
            {line.changeMg !== 0 && `${line.changeMg > 0 ? '+' : '−'}${grams(Math.abs(line.changeMg))}`}
          </span>
          <strong className="journal-balance">
            <span className="sr-only">{t('history.journal.left')} </span>
            {grams(line.balanceMg)}
          </strong>
        </>
      )}
      <div className="journal-action">
        <Correction line={line} scope={scope} />
      </div>
    </li>
  );
});

function formatRow({ t, grams, printTime }: Translator, { row }: JournalLine): string {
  if (row.kind === 'weigh') return t('history.journal.weigh', { weight: grams(row.mg) });
  if (row.kind === 'gap') return t('history.journal.gap', { time: printTime(row.seconds * 1_000) });
  return t(row.kind === 'run' ? 'history.unnamed' : `history.journal.${row.kind}`);
}

function Facts({ line }: Pick<Props, 'line'>) {
  const translator = useTranslator();
  const { t, grams, printerName, timestamp } = translator;
  const now = useNow();
  const { row, print, weighing } = line;
  const isLedger = 'balanceMg' in line;
  const printer = useRecord('printers', print?.printer ?? row.printer);
  const figures = print?.usage.filter(({ spool }) => spool === row.spool) ?? [];
  const includedMg = isLedger && row.kind === 'run' ? row.mg + line.changeMg : 0;
  const isMove = 'slot' in row;
  const facts = [
    isMove && printer?.slots !== 1 && t('history.journal.slot', { slot: slotLabel(printer, row.slot) }),
    isMove &&
      row.recorded !== undefined &&
      row.recorded.position > row.position &&
      t('history.journal.backdated', { time: timestamp(row.recorded.at, now) }),
    weighing?.operator && t('printers.page.by', { operator: weighing.operator }),
    weighing?.note,
    row.kind === 'weigh' && row.isVoid && t('activity.undone'),
    'doubt' in row && row.doubt && t(`filament.about.${row.doubt}`),
    isLedger && figures.length > 0 && t(`history.sources.${worstSource(figures)}`),
    !isLedger && print?.duration && formatPrintTime(translator, print.duration),
    !isLedger && print?.operator && t('printers.page.by', { operator: print.operator }),
    print && formatReason(translator, print),
    includedMg > 0 &&
      'mg' in row &&
      t('history.journal.included', { included: grams(includedMg), total: grams(row.mg) }),
  ];
  return (
    <p className="muted">
      <Timestamp at={row.at} />
      {isLedger && printer && <a href={routeHref('printers', printer.id)}>{printerName(printer.id)}</a>}
      {!isLedger && print?.job && <a href={routeHref('jobs', print.job)}>{t('jobs.columns.name')}</a>}
      {facts.map((fact, n) => fact && <span key={n}>{fact}</span>)}
    </p>
  );
}

function Correction({ line: { row, print, earlierPrints }, scope }: Props) {
  const { t, timestamp } = useTranslator();
  const now = useNow();
  const run = useRunCommand();
  const undo = useUndo();
  const hasSpools = useReplica(({ tables }) => tables.spools.size > 0);
  const { activity, spool } = row;
  if (row.kind === 'weigh' && activity !== undefined)
    return (
      <Allowed needs="activity.undo">
        <button type="button" className="button" onClick={() => undo([activity], scope)}>
          {t(row.isVoid ? 'history.journal.restore' : 'activity.undo')}
        </button>
      </Allowed>
    );
  if (print && print.outcome !== 'running' && hasSpools)
    return (
      <Allowed needs="print.correct">
        <button
          type="button"
          className="button"
          onClick={() => openDialog({ form: 'print.show', id: print.id })}
        >
          {t('history.journal.move')}
        </button>
      </Allowed>
    );
  if (spool === null) return null;
  return (
    <ActionMenu
      label={t('history.journal.backdateHint')}
      trigger={t('history.journal.backdate')}
      actions={earlierPrints.map(({ id, name, endedAt }) => ({
        key: id,
        label: t('history.journal.since', { name: name || t('history.unnamed') }),
        hint: timestamp(endedAt ?? now, now),
        icon: <History size={15} />,
        needs: 'spool.backdate',
        run: () => run({ type: 'spool.backdate', id: spool, since: id }, scope),
      }))}
    />
  );
}
