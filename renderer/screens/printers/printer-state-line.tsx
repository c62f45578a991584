import { TriangleAlert } from 'lucide-react';
import { Trans } from 'react-i18next';
import { StateWord } from '../../parts/state-word.tsx';
import { Since } from '../../parts/time.tsx';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { type Doing, freeSince, holdsFailure, stateOf } from '../../view/printers.ts';

/** A printer's state and how long it has been in it. */
export function PrinterStateLine({ printer }: Readonly<{ printer: Doing }>) {
  const { t } = useWords();
  const failed = useReplica(({ tables }) => holdsFailure(tables.prints, printer));
  return (
    <div className="printer-state">
      <p className="printer-does">
        <StateWord state={stateOf(printer)} />
        <SinceWhen printer={printer} />
      </p>
      {failed && (
        <p className="printer-failed">
          <TriangleAlert aria-hidden size={14} />
          {t('printers.lastFailed')}
        </p>
      )}
    </div>
  );
}

function SinceWhen({ printer }: Readonly<{ printer: Doing }>) {
  const { t } = useWords();
  const at = useReplica(({ tables }) =>
    printer.print === null
      ? freeSince(tables.prints, printer)
      : (tables.prints.get(printer.print)?.startedAt ?? null),
  );
  if (at === null || printer.retired) return null;
  return (
    <span className="printer-since">
      <Trans
        t={t}
        i18nKey={printer.print === null ? 'printers.lasting' : 'printers.elapsed'}
        components={{ since: <Since at={at} /> }}
      />
    </span>
  );
}
