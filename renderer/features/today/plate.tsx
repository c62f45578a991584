/** Clearing a plate: in one click if all is well, and in a dialog that takes bad parts. */
import { BrushCleaning, Minus, Plus } from 'lucide-react';
import { useState } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { z } from 'zod';
import type { SingleInput } from '#shared/domain/commands.ts';
import { isAutomatic } from '#shared/domain/machines/confirmation.ts';
import { goodPartsOn } from '#shared/domain/jobs/parts.ts';
import type { Print, Printer, Shop } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { clamp } from '#shared/lib/numbers.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { CheckboxField, ChoiceField, TextField } from '../../components/forms/fields.tsx';
import { amount, WHOLE } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { useAgenda } from '../dispatch/plan-store.ts';
import { NextStart } from '../dispatch/reasons.tsx';
import { clearCommand, isReadyAfter, printOnPlate } from '../dispatch/selectors.ts';
import { useStartsPrint } from '../dispatch/use-starts-print.ts';
import { AlreadyDone } from './already-done.tsx';
import { allOf, useDirectStart } from './direct-start.ts';
import { PrintSummary } from './print-summary.tsx';

/** Says everything that confirming the plate does. */
function clearLabel({ t }: Translator, resumes: boolean, starts: boolean): string {
  if (resumes) return t(starts ? 'schedule.plate.resumeStart' : 'schedule.plate.resume');
  return t(starts ? 'schedule.plate.start' : 'printers.actions.clear');
}

/** The parts on a plate that can be rejected. */
function partsToCheck({ jobs }: Shop, print: Print): number {
  const job = jobs.get(print.job ?? '');
  return job === undefined || job.status === 'Cancelled' ? 0 : goodPartsOn(print);
}

/** Confirms a good plate, beside a button for its details. Renders nothing if there is nothing to confirm. */
export function ClearPlate({ printer }: Readonly<{ printer: string }>) {
  const translator = useTranslator();
  const runCommand = useRunCommand();
  const command = useLivePrinter(printer, clearCommand);
  const details = useLivePrinter(printer, (live, tables) => {
    const print = printOnPlate(tables, live.printer);
    return print && (partsToCheck(tables, print) > 0 ? 'badParts' : 'details');
  });
  const busy = usePendingCommands((all) => pendingFor(all, 'printer', printer)?.type === 'printer.clear');
  const starts = useStartsPrint(printer, 'clear');
  if (!command) return null;
  return (
    <Allowed needs="printer.clear">
      <BusyButton
        busy={busy}
        icon={<BrushCleaning size={15} />}
        // By the second click of a double click, another printer's button may have moved here.
        onClick={({ detail }) => detail > 1 || runCommand(command, `printer:${printer}`)}
      >
        {clearLabel(translator, command.resume, starts)}
      </BusyButton>
      {details && (
        <button
          type="button"
          className="button task-second"
          onClick={() => openDialog({ form: 'printer.clear', id: printer, after: command.after })}
        >
          {translator.t(`tasks.plate.${details}`)}
        </button>
      )}
    </Allowed>
  );
}

const REASONS = ['warped', 'detached', 'layerShift', 'surface', 'size', 'broken', 'other'] as const;

/** @param after the print that the person saw, as `printer.clear` names it */
export function PlateDialog({ printer, after }: Readonly<{ printer: Printer; after: string | null }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const { id } = printer;
  const [print] = useState(() => printOnPlate(useReplica.getState().tables, printer));
  const current = useLivePrinter(id, clearCommand);
  const parts = useReplica(({ tables }) => (print ? partsToCheck(tables, print) : 0));
  const next = useAgenda((agenda) => agenda.next.get(id)?.job);
  const nextName = useReplica(({ tables }) => tables.jobs.get(next ?? '')?.name);
  const start = useDirectStart(id, isAutomatic(printer) ? null : next);
  const resume = current?.resume ?? false;
  return (
    <CommandForm
      title={t('tasks.plate.title', { printer: id })}
      submit={<PlateLabel printer={id} resumes={resume} canStart={start !== null} />}
      schema={z.object({
        badParts: amount(z.int().min(0).max(parts, `must be at most ${parts}`), WHOLE, decimal),
        reason: z.enum(REASONS),
        start: z.string(),
      })}
      defaults={{ badParts: '0', reason: 'other', start: '' }}
      command={({ badParts, reason, start: starts }) => {
        const reject: SingleInput = {
          type: 'job.reject',
          id: print?.job ?? '',
          print: print?.id,
          parts: badParts,
          reason: t(`parts.reasons.${reason}`),
        };
        return allOf(
          badParts > 0 && reject,
          { type: 'printer.clear', id, after, resume },
          starts === 'yes' && start,
        );
      }}
    >
      <AlreadyDone when={current?.after !== after} />
      {print && <PrintSummary print={print} />}
      {parts > 0 && <PartsFields parts={parts} />}
      <div className="task-next">
        {isAutomatic(printer) ? (
          <NextStart printer={id} />
        ) : (
          nextName && <p>{t('tasks.plate.next', { file: nextName })}</p>
        )}
      </div>
      {start && <CheckboxField name="start" label={t('tasks.plate.startNow')} />}
    </CommandForm>
  );
}

function PlateLabel({
  printer,
  resumes,
  canStart,
}: Readonly<{ printer: string; resumes: boolean; canStart: boolean }>) {
  const { badParts, start } = useWatch<Values>();
  const isReady = useLivePrinter(printer, (live, tables) => isReadyAfter('clear', live, tables));
  const startsNext = useStartsPrint(printer, 'clear');
  // Bad parts are queued again, and their plate may be the next to start.
  const startsAgain = Number(badParts) > 0 && isReady === true;
  return clearLabel(useTranslator(), resumes, startsNext || startsAgain || (canStart && start === 'yes'));
}

function PartsFields({ parts }: Readonly<{ parts: number }>) {
  const { t } = useTranslator();
  const { setValue } = useFormContext<Values>();
  const bad = clamp(Math.trunc(Number(useWatch<Values>({ name: 'badParts' }))) || 0, 0, parts);
  const step = (by: number, Icon: typeof Plus, label: string) => (
    <button
      type="button"
      className="button icon"
      aria-label={label}
      title={label}
      onClick={() =>
        setValue('badParts', String(clamp(bad + by, 0, parts)), { shouldDirty: true, shouldValidate: true })
      }
    >
      <Icon size={16} />
    </button>
  );
  return (
    <>
      <div className="task-parts">
        <TextField name="badParts" label={t('parts.bad')} numeric />
        {step(-1, Minus, t('tasks.plate.fewer'))}
        {step(1, Plus, t('tasks.plate.more'))}
        <output>{t('tasks.plate.good', { count: parts - bad })}</output>
      </div>
      {bad > 0 && (
        <ChoiceField
          name="reason"
          label={t('parts.reason')}
          choices={REASONS.map((value) => ({ value, label: t(`parts.reasons.${value}`) }))}
        />
      )}
    </>
  );
}
