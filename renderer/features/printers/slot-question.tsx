/** Asks which spool a slot holds, when the printer's report and the records leave that open. */
import { TriangleAlert } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { productName } from '../../../shared/contract/refusal-messages.ts';
import type { SingleInput } from '../../../shared/domain/commands.ts';
import type { TrayFacts } from '../../../shared/domain/printers/machine.ts';
import { likelySpools, reportedContent } from '../../../shared/domain/printers/slot-states.ts';
import { Allowed } from '../../components/allowed.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { usePendingCommands, pendingFor } from '../../store/commands/pending-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import type { SlotQuestion } from '../../../shared/attention/slots.ts';
import { formatQuestion } from './slot-selectors.ts';

type Props = Readonly<{ printer: string; question: SlotQuestion }>;

export function SlotAlert({ printer, question }: Props) {
  const translator = useTranslator();
  const text = formatQuestion(translator, question);
  return (
    <div className="slot-question" role="group" aria-label={text}>
      <p className="printer-alert">
        <TriangleAlert aria-hidden size={14} />
        {text}
      </p>
      <SlotAnswers printer={printer} question={question} />
    </div>
  );
}

export function SlotAnswers({ printer, question: { slot, tray, spool, reason } }: Props) {
  const { t, roundedWeight } = useTranslator();
  const best = useBestMatch(tray, spool);
  const isPrinting = useReplica(({ tables }) => (tables.spools.get(spool ?? '')?.printingMg ?? 0) > 0);
  const { material = null, hex = null } = reportedContent(tray) ?? {};
  const link = (id: string) => ({ type: 'spool.link', id, printer, slot }) as const;
  return (
    <Allowed needs="spool.link">
      <div className="slot-answers">
        {best && (
          <Answer printer={printer} command={link(best.spool.id)}>
            {t('printers.slots.link', {
              spool: best.spool.id,
              product: productName(best.filament),
              weight: roundedWeight(best.spool.remainingMg),
            })}
          </Answer>
        )}
        {spool !== null && reason === 'empty' && !isPrinting && (
          <Answer printer={printer} command={{ type: 'spool.move', id: spool }}>
            {t('printers.slots.unload', { spool })}
          </Answer>
        )}
        {spool !== null && reason !== 'empty' && (
          <Answer printer={printer} command={link(spool)}>
            {t('printers.slots.still', { spool })}
          </Answer>
        )}
        {material !== null && hex !== null && (
          <Answer printer={printer} command={{ type: 'printer.addSpool', id: printer, slot }}>
            {t('printers.slots.add')}
          </Answer>
        )}
        <button
          type="button"
          className="button small"
          onClick={() => openDialog({ form: 'printer.linkSpool', id: printer, slot })}
        >
          {t('printers.slots.other')}
        </button>
      </div>
    </Allowed>
  );
}

/** Leaves out spools that are in other slots, unless the tag says so. */
function useBestMatch(tray: TrayFacts | undefined, except: string | null) {
  const spools = useReplica(({ tables }) => tables.spools);
  const filaments = useReplica(({ tables }) => tables.filaments);
  return useMemo(() => {
    const candidates = [...spools.values()].flatMap((spool) => {
      const filament = filaments.get(spool.filament);
      const isFree = spool.printer === null || spool.tag === tray?.tag;
      return filament && isFree && spool.id !== except ? { spool, filament } : [];
    });
    return tray && likelySpools(tray, candidates)[0];
  }, [spools, filaments, tray, except]);
}

type AnswerProps = Readonly<{ printer: string; command: SingleInput; children: ReactNode }>;

function Answer({ printer, command, children }: AnswerProps) {
  const runCommand = useRunCommand();
  // A second click must not add a second spool.
  const busy = usePendingCommands(
    (pending) => pendingFor(pending, 'printer', printer)?.type === command.type,
  );
  return (
    <button
      type="button"
      className="button small"
      aria-disabled={busy}
      onClick={() => busy || runCommand(command, `printer:${printer}`)}
    >
      {children}
    </button>
  );
}
